import { describe, expect, it } from "vitest";
import { recheck } from "./recheck.ts";
import type { CheckedHistory, Result } from "./report.ts";
import { controlSetting, randomTest } from "./report.ts";
import { scripts } from "./scripts.ts";

/** A write of 1, and then a read that returns `value`. */
const buildHistory = (value: number): CheckedHistory => ({
  model: "register",
  events: [
    { process: 0, type: "invoke", f: "write", value: 1 },
    { process: 0, type: "ok", f: "write", value: 1 },
    { process: 1, type: "invoke", f: "read", value: null },
    { process: 1, type: "ok", f: "read", value },
  ],
});
const [valid, anomalous] = [buildHistory(1), buildHistory(2)];
const withAbortedRead: CheckedHistory = {
  ...valid,
  events: valid.events.with(3, { process: 1, type: "fail", f: "read", value: null }),
};

const createResult = (changes: Partial<Result>): Result => ({
  kind: "random",
  test: randomTest,
  setting: "serializable",
  outcome: "not observed",
  detail: "",
  timeline: [],
  runs: { observed: 0, "not observed": 1, "no verdict": 0 },
  ...changes,
});
const control = createResult({ setting: controlSetting, outcome: "observed", history: anomalous });
const listProblems = (...results: readonly Result[]): readonly string[] =>
  recheck({ product: "", title: "", version: "", date: "", results });

describe("rechecking a stored report", () => {
  it.each<Partial<Result>>([
    {},
    { history: valid },
    { history: withAbortedRead },
    { outcome: "observed", history: anomalous },
    { outcome: "no verdict" },
  ])("accepts a supported result (%#)", (changes) => {
    expect(listProblems(control, createResult(changes))).toEqual([]);
  });

  it.each<[string, Partial<Result>]>([
    ['it says "observed", but the checker says "not observed"', { outcome: "observed", history: valid }],
    ['it says "not observed", but the checker says "observed"', { history: anomalous }],
    ["it has no history", { outcome: "observed" }],
    ["it has no history", { kind: "fault" }],
  ])("reports that %s (%#)", (problem, changes) => {
    expect(listProblems(control, createResult(changes))).toEqual([`${randomTest} at serializable: ${problem}`]);
  });

  it("requires a control for a clean result, but not for an anomaly", () => {
    expect(listProblems(createResult({}))).toEqual([`${randomTest} at serializable: it has no control`]);
    expect(listProblems(createResult({ outcome: "observed", history: anomalous }))).toEqual([]);
  });

  it("reports scripts that were added or changed since", () => {
    const results = scripts.map(({ name, steps }): Result => ({
      ...control,
      kind: "scripted",
      test: name,
      script: steps,
    }));
    const [first, ...rest] = results as [Result, ...Result[]];
    expect(listProblems(control, ...results)).toEqual([]);
    expect(listProblems(control, ...rest)).toEqual([`${first.test}: it has no results`]);
    expect(listProblems({ ...first, script: "old" }, ...rest)).toEqual([
      `${first.test} at ${controlSetting}: its script has changed`,
    ]);
  });
});
