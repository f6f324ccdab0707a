import { expect, it } from "vitest";
import { resolveConfig } from "../config/resolve.ts";
import type { Verdict } from "../finding.ts";
import { createInconclusiveVerdict } from "../verdicts/conditions.ts";
import { confirm } from "./confirm.ts";

const flags = { command: ["x"], request: ["GET /"], dependency: ["API"], deadline: "3s", wait: "35s" };
const verdicts = {
  passed: { check: "timeout", result: "passed", summary: "" },
  late: { check: "timeout", result: "failed", summary: "", facts: { responseMs: 4000 } },
  hung: { check: "timeout", result: "failed", summary: "", facts: {} },
  stalled: createInconclusiveVerdict("timeout", ""),
} satisfies Record<string, Verdict>;

it.each([
  [{ deadline: "3s", wait: undefined }, 5000],
  [{ deadline: "3s", wait: "70s" }, 70_000],
  [{ deadline: undefined, wait: undefined }, 35_000],
])("with %j, a hung call is watched for %i ms", (changes, expected) => {
  expect(resolveConfig(undefined, { ...flags, ...changes }).hangWait).toBe(expected);
});

it.each<[(keyof typeof verdicts)[], string, number[]]>([
  [["passed"], "passed", []],
  [["late", "late"], "failed", [35_000]],
  [["late", "passed"], "unknown", [35_000]],
  [["hung", "hung"], "failed", [8000]],
  [["hung", "passed"], "unknown", [8000]],
  [["hung", "stalled", "hung"], "failed", [8000, 35_000]],
  [["hung", "stalled", "stalled"], "unknown", [8000, 35_000]],
  [["stalled", "passed"], "passed", [35_000]],
])("runs that end in %j are %s, after reruns that wait %j", async (runs, result, expectedWaits) => {
  const waits: number[] = [];
  const confirmed = await confirm({ verdicts: [verdicts[runs[0]!]] }, resolveConfig(undefined, flags), (config) => {
    waits.push(config.hangWait ?? config.wait);
    return Promise.resolve({ verdicts: [verdicts[runs[waits.length]!]] });
  });
  expect([confirmed.verdicts[0]!.result, waits]).toEqual([result, expectedWaits]);
});

const { hung, late, passed, stalled } = verdicts;

// To confirm a hang, the second run waits 8 s (the brief wait) instead of the full 35 s.
it.each<[string, Verdict[], Verdict[], number[]]>([
  ["a response at the end of the brief wait", [{ ...late, facts: { responseMs: 8000 } }], [passed], [35_000]],
  ["a response after it", [{ ...late, facts: { responseMs: 8001 } }], [passed], [8000]],
  ["an endless body", [{ ...hung, check: "slow-body" }], [{ ...stalled, check: "slow-body" }], [8000, 35_000]],
  ["a crash", [{ ...hung, facts: undefined }], [passed], [35_000]],
  ["an inconclusive measurement", [{ ...stalled, facts: {} }], [stalled], [35_000]],
  ["a hang and a duplicate", [hung, { ...hung, check: "late-reply" }], [passed], [35_000]],
  ["a hang, then an unknown that no stall explains", [hung], [{ ...passed, result: "unknown" }], [8000]],
  ["a hang, then an uncertain pass", [hung], [{ ...passed, rerun: true }], [8000]],
  ["a hang, then a stall in another check", [hung], [passed, { ...stalled, check: "late-reply" }], [8000]],
])("picks the reruns' waits after %s", async (_, first, alone, expectedWaits) => {
  const waits: number[] = [];
  await confirm({ verdicts: first }, resolveConfig(undefined, flags), (config) => {
    waits.push(config.hangWait ?? config.wait);
    return Promise.resolve({ verdicts: alone });
  });
  expect(waits).toEqual(expectedWaits);
});

it("reports the first run's longer wait when a brief rerun confirms it", async () => {
  const first = { verdicts: [{ ...hung, summary: "No response in 35 s." }] };
  const runAlone = () => Promise.resolve({ verdicts: [hung] });
  expect(await confirm(first, resolveConfig(undefined, flags), runAlone)).toEqual(first);
});

it("leaves a failure unknown if the service doesn't start again", async () => {
  const confirmed = await confirm({ verdicts: [hung] }, resolveConfig(undefined, flags), () =>
    Promise.resolve(undefined),
  );
  expect(confirmed.verdicts).toMatchObject([{ result: "unknown" }]);
});
