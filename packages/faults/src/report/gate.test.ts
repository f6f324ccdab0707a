import { expect, it } from "vitest";
import type { Acceptance } from "../config/config.ts";
import type { Result, Run } from "../finding.ts";
import { call, createConditions, createFinding, makeRun, request } from "../records.fixture.ts";
import { checkHang } from "../verdicts/timeouts.ts";
import { applyGate, getExitCode, readBaseline, reportFormat } from "./gate.ts";

it.each<[Result[], number, number]>([
  [[], 2, 2],
  [["passed"], 0, 0],
  [["noted"], 0, 0],
  [["unknown"], 2, 2],
  [["passed", "unknown"], 0, 2],
  [["unknown", "failed"], 1, 1],
])("the results %j exit with %i, or %i if strict", (results, code, strictCode) => {
  const report = applyGate(makeRun(results.map((result) => createFinding("timeout", result))), { accept: [] });
  expect([getExitCode(report, false), getExitCode(report, true)]).toEqual([code, strictCode]);
});

it("exits with 0 if the only result is a truncated response, or 2 if strict", () => {
  const [verdict] = checkHang({ request: request("truncated", 500), calls: [call(0, 500)] }, createConditions({}));
  const report = applyGate(makeRun([{ ...verdict!, id: "timeout" }]), { accept: [] });
  expect([verdict!.result, getExitCode(report, false), getExitCode(report, true)]).toEqual(["unknown", 0, 2]);
});

it.each<[Partial<Acceptance>[], number]>([
  [[{ dependency: "payments" }], 0],
  [[{ dependency: "stock" }], 1],
  [[{ dependency: "payments", request: "GET /cart" }], 1],
  [[{ check: "budget" }], 1],
  [[{ until: "2026-11-30" }, { until: "2026-12-01" }], 0],
  [[{ until: "2026-12-01" }, { until: "2026-11-30" }], 0],
  [[{ until: "2026-11-30" }, { check: "budget" }], 1],
])("a failed timeout on payments with the acceptances %j exits with %i", (entries, code) => {
  const accept = entries.map((entry): Acceptance => ({ check: "timeout", reason: "", until: "2030-01-01", ...entry }));
  const report = applyGate(makeRun([createFinding("timeout", "failed")]), { accept, baseline: new Map() });
  expect([getExitCode(report, false), report.hasBaseline]).toEqual([code, true]);
});

it.each<[Result, Run["experiments"], number]>([
  ["unknown", ["timeout"], 0],
  ["passed", ["timeout"], 1],
  ["passed", ["budget"], 0],
])("an acceptance of a check that's %s, after running %j, gives %i warnings", (result, experiments, warnings) => {
  const run = makeRun([createFinding("timeout", result)], { experiments });
  const accept = [{ check: "timeout", reason: "", until: "2030-01-01" }] as const;
  expect(applyGate(run, { accept }).warnings).toHaveLength(warnings);
});

it("rejects a baseline with a result that it doesn't know", () => {
  const text = JSON.stringify({ format: reportFormat, findings: [{ id: "timeout", result: "fail" }] });
  expect(() => readBaseline(text, "last.json")).toThrow("findings[0] has no valid id and result");
});
