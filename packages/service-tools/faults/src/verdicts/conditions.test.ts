import { expect, it } from "vitest";
import type { Result, Verdict } from "../finding.ts";
import { createConditions, indexResultsByCheck } from "../records.fixture.ts";
import { combineRuns, discardIfStalled, discardIfStarved } from "./conditions.ts";

const createVerdict = (result: Result, changes: Partial<Verdict> = {}): Verdict => ({
  check: "timeout",
  result,
  summary: "",
  ...changes,
});

it.each<[Result, number, Result, true?]>([
  ["passed", 100, "passed"],
  ["passed", 101, "unknown", true],
  ["failed", 101, "unknown", true],
  ["unknown", 101, "unknown"],
])("%s after a stall of %i ms, with a limit of 100 ms, is %s", (result, stall, expected, rerun) => {
  const verdict = discardIfStalled(createVerdict(result), createConditions({ stall }), 100);
  expect([verdict.result, verdict.rerun]).toEqual([expected, rerun]);
});

it.each<[Result, Partial<Verdict>, number, Result]>([
  ["failed", {}, 0.2, "failed"],
  ["failed", {}, 0.21, "unknown"],
  ["failed", { check: "lost-reply", rerun: true }, 0.5, "failed"],
  ["noted", {}, 0.5, "noted"],
  ["noted", { rerun: true }, 0.5, "unknown"],
  ["passed", { check: "budget", facts: { callsPerRequest: 1 } }, 0.5, "passed"],
  ["passed", { check: "budget", facts: { callsPerRequest: 1.01 } }, 0.5, "unknown"],
])("%s with %j and a CPU wait of %f is %s", (result, changes, cpuWait, expected) => {
  expect(discardIfStarved(createVerdict(result, changes), cpuWait).result).toBe(expected);
});

const [passed, failed, unknown] = [createVerdict("passed"), createVerdict("failed"), createVerdict("unknown")];
const uncertainPass = createVerdict("passed", { rerun: true });
const duplicate = createVerdict("failed", { check: "late-reply" });

it.each<[string, Verdict[], Verdict[], object]>([
  ["a pass and no rerun", [passed], [], { timeout: "passed" }],
  ["a pass and then a note", [passed], [createVerdict("noted")], { timeout: "noted" }],
  ["an uncertain pass and then a failure", [uncertainPass], [failed], { timeout: "failed" }],
  ["an uncertain pass and then an unknown", [uncertainPass], [unknown], { timeout: "unknown" }],
  ["an unknown and then a failure", [unknown], [failed], { timeout: "failed" }],
  [
    "a failure that only the rerun reached",
    [unknown],
    [passed, duplicate],
    { timeout: "passed", "late-reply": "failed" },
  ],
  ["a failure next to a pass", [passed, duplicate], [passed, duplicate], { timeout: "passed", "late-reply": "failed" }],
  [
    "a failure that the rerun didn't reach",
    [passed, duplicate],
    [passed],
    { timeout: "passed", "late-reply": "unknown" },
  ],
])("combines %s", (_, first, alone, results) => {
  expect(indexResultsByCheck(combineRuns(first, alone))).toEqual(results);
});
