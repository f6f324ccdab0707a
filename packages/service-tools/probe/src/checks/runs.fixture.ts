// Builds runs by hand, for testing the checks without a service.
import { decodeCall } from "@fieldbook/processes/traffic";
import { CallLog } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { Effect, Row } from "../data/effects.ts";
import { Normalizer } from "../data/normalizer.ts";
import type { Response, Step } from "../types.ts";
import type { Alarm } from "./alarm.ts";
import type { CleanRun } from "./runs.ts";

export const add = (...added: Row[]): Effect => ({ added, removed: [] });

export const update = (table: string, old: Row[1], changed: Row[1]): Effect => ({
  added: [[table, { ...old, ...changed }]],
  removed: [[table, old]],
});

export const both = (...effects: Effect[]): Effect => ({
  added: effects.flatMap(({ added }) => added),
  removed: effects.flatMap(({ removed }) => removed),
});

const toResponse = (given: number | Response): Response => (typeof given === "number" ? { status: given } : given);

export const createRun = (effect: Effect, ...responses: (number | Response)[]): CleanRun => ({
  effect,
  responses: responses.map(toResponse),
  calls: [],
  foregroundCalls: 0,
  held: 0,
});

export function createQuery(text: string): Call {
  const message = Buffer.from(`Q    ${text}\0`);
  message.writeInt32BE(message.length - 1, 1);
  return new CallLog().add("a", { to: "db", text, commits: 0, decoded: decodeCall("postgres", message, new Map())! });
}

export const createStep = (route: string, rest: Partial<Step> = {}): Step => {
  const [method = "", path = ""] = route.split(" ");
  return { method, path, route, port: undefined, headers: [], body: "", name: undefined, role: "write", ...rest };
};

export const createNormalizer = (ignored: string[] = [], keyColumns: Record<string, string[]> = {}): Normalizer =>
  new Normalizer(ignored, {
    issuedIds: new Set(["pi_1", "pi_2"]),
    outsideHosts: new Set(["pay.example"]),
    keyColumns: new Map(Object.entries(keyColumns)),
  });

export const summarize = (alarms: readonly Alarm[]): string[] =>
  alarms.map(({ check, detail, needsReview }) => `${needsReview ? "review" : "failed"} ${check} ${detail}`.trim());
