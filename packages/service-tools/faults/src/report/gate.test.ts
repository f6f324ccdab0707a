import { toExitCode } from "@fieldbook/kernel/verdict";
import type { ToolVerdict } from "@fieldbook/kernel/verdict";
import { expect, it } from "vitest";
import type { Acceptance } from "../config/config.ts";
import type { Result, Run } from "../finding.ts";
import { call, createConditions, createFinding, makeRun, request } from "../records.fixture.ts";
import { checkHang } from "../verdicts/timeouts.ts";
import { applyGate, getVerdict, readBaseline, reportFormat } from "./gate.ts";

it.each<[Result[], ToolVerdict]>([
  [[], "unknown"],
  [["passed"], "passed"],
  [["noted"], "passed"],
  [["unknown"], "unknown"],
  [["passed", "unknown"], "unknown"],
  [["unknown", "failed"], "failed"],
])("the results %j have the verdict %s", (results, verdict) => {
  const report = applyGate(makeRun(results.map((result) => createFinding("timeout", result))), { accept: [] });
  expect(getVerdict(report)).toBe(verdict);
});

it("has no verdict if the only result is a truncated response", () => {
  const [verdict] = checkHang({ request: request("truncated", 500), calls: [call(0, 500)] }, createConditions({}));
  expect(getVerdict(applyGate(makeRun([{ ...verdict!, id: "timeout" }]), { accept: [] }))).toBe("unknown");
});

it.each<[Partial<Acceptance>, ToolVerdict]>([
  [{}, "passed"],
  [{ check: "budget" }, "unknown"],
  [{ until: "2026-11-30" }, "unknown"],
])("an unknown timeout with the acceptance %j has the verdict %s", (entry, verdict) => {
  const accept = [{ check: "timeout", reason: "", until: "2030-01-01", ...entry }] as const;
  expect(getVerdict(applyGate(makeRun([createFinding("timeout", "unknown")]), { accept }))).toBe(verdict);
});

it.each<[Result, ToolVerdict]>([
  ["failed", "passed"],
  ["unknown", "unknown"],
  ["passed", "unknown"],
])("an unknown result that was %s in the baseline has the verdict %s", (previous, verdict) => {
  const finding = createFinding("timeout", "unknown");
  const baseline = new Map([[finding.id, previous]]);
  expect(getVerdict(applyGate(makeRun([finding]), { accept: [], baseline }))).toBe(verdict);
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
  expect([toExitCode(getVerdict(report)), report.hasBaseline]).toEqual([code, true]);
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
