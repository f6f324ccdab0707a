import { expect, it } from "vitest";
import { gradeCheck } from "../grade.ts";
import { incidents } from "../incidents/index.ts";
import { findStep } from "../runbook/read-runbook.ts";

const failover = incidents.find(({ name }) => name === "failover")!;

it("lists the step that prevents each failed check", () => {
  expect(findStep(failover, failover.preventedBy!["one primary"]!).title).toBe("Fence the old primary");
});

it("grades a caller's own check, which has a step but no lesson", () => {
  const incident = { ...failover, preventedBy: { ours: failover.preventedBy!["one primary"]! } };
  const check = { name: "ours", ok: false, saw: "", consequence: "" };
  expect(gradeCheck(incident, check, true).preventedBy).toBe("Fence the old primary");
});

it("grades a caller's copy of an incident by the copy's own lessons", () => {
  const fencing = failover.lessons["one primary"]!;
  const incident = { ...failover, lessons: { ...failover.lessons, service: fencing } };
  const check = { name: "service", ok: false, saw: "", consequence: "" };
  expect(gradeCheck(failover, check, true).preventedBy).not.toBe("Fence the old primary");
  expect(gradeCheck(incident, check, true).preventedBy).toBe("Fence the old primary");
});
