import { expect, it } from "vitest";
import { gradeCheck } from "./grade.ts";
import { failover } from "./incidents/failover.ts";

it("gives the title of the step that prevents a failure, not its ID", () => {
  const check = { name: "one primary", ok: false, saw: "", consequence: "" };
  expect(gradeCheck(failover, check, true).preventedBy).toBe("Fence the old primary");
});
