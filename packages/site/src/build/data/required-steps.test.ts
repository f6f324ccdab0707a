import { parseCourse } from "@fieldbook/content";
import { expect, it } from "vitest";
import { listRequiredKeys, toFormerPlan } from "./required-steps.ts";

it("finishes a unit that has no core with its suggested drill, which wasn't enough in 0.6.0", () => {
  const steps = [{ chapter: "operate/fleet" }, { drill: "access-points-are-offline", suggested: true }];
  const units = [{ id: "production", title: "Production", goal: "Launch.", steps }];
  const plan = parseCourse(JSON.stringify({ units }), "course.yaml");
  expect([...listRequiredKeys(plan, "production")]).toEqual(["drill:access-points-are-offline"]);
  expect(listRequiredKeys(toFormerPlan(plan), "production")).toContain("chapter:operate/fleet");
});
