import { expect, it } from "vitest";
import { combineVerdicts, gradeCheck } from "./grade.ts";
import type { Verdict } from "./grade.ts";
import { failover } from "./incidents/failover.ts";

it("gives the title of the step that prevents a failure, not its ID", () => {
  const check = { name: "one primary", ok: false, saw: "", consequence: "" };
  expect(gradeCheck(failover, check, true).preventedBy).toBe("Fence the old primary");
});

it.each([
  [true, "passed"],
  [false, "failed"],
  [undefined, "unknown"],
])("grades the result %s as %s", (ok, verdict) => {
  expect(gradeCheck(failover, { name: "one primary", ok, saw: "", consequence: "" }, true).verdict).toBe(verdict);
});

it.each<[Verdict[], Verdict]>([
  [["passed"], "passed"],
  [["passed", "passed"], "passed"],
  [["passed", "unknown"], "unknown"],
  [["passed", "unknown", "failed"], "failed"],
  [[], "unknown"],
])("combines %j into %s", (verdicts, expected) => {
  expect(combineVerdicts(verdicts.map((verdict) => ({ verdict })))).toBe(expected);
});
