import type { CheckFinding, Run } from "./finding.ts";
import { buildFindingId } from "./finding.ts";
import { experimentNames } from "./catalog.ts";
import type { CallRecord, RequestOutcome, RequestRecord } from "./records.ts";
import type { Conditions } from "./verdicts/conditions.ts";

/** Returns the conditions on an idle machine, with changes. */
export const createConditions = (changes: Partial<Conditions> = {}): Conditions => ({
  wait: 35_000,
  deadline: undefined,
  callerTimeout: 2000,
  stall: 2,
  lag: 1,
  baseline: 5,
  exit: undefined,
  countable: true,
  protocol: "http",
  writes: false,
  optional: false,
  ...changes,
});

export const request = (outcome: RequestOutcome, end = 5, start = 0): RequestRecord => ({
  start,
  end,
  outcome,
  ok: outcome === 200,
});

export const call = (start: number, end?: number, changes: Partial<CallRecord> = {}): CallRecord => ({
  name: "POST /charges",
  connection: 1,
  start,
  end,
  outcome: end === undefined ? "open" : "abandoned",
  ...changes,
});

export const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** Returns each verdict's result by check. */
export const indexResultsByCheck = (verdicts: readonly { check: string; result: string }[]): Record<string, string> =>
  Object.fromEntries(verdicts.map(({ check, result }) => [check, result]));

const subject = { request: "POST /checkout", dependency: "payments", call: "POST /charges" };

export const createFinding = (
  check: CheckFinding["check"],
  result: CheckFinding["result"],
  changes: Partial<CheckFinding> = {},
): CheckFinding => ({
  id: buildFindingId(check, subject),
  ...subject,
  check,
  result,
  summary: `The ${check} check.`,
  ...changes,
});

export const makeRun = (findings: readonly CheckFinding[], changes: Partial<Run> = {}): Run => ({
  service: "shop",
  startedAt: "2026-12-01T10:00:00.000Z",
  durationMs: 50_000,
  waitMs: 35_000,
  experiments: experimentNames,
  edges: [{ ...subject, protocol: "http", times: 1 }],
  warnings: [],
  findings,
  ...changes,
});
