import { expect, it } from "vitest";
import type { ArmedWrite } from "../faults/fault-driver.ts";
import { NodeCondition } from "./node-condition.ts";

it("reports which parts of a torn write reached the disk", () => {
  const write = (pick: number): ArmedWrite => ({ kind: "torn-write", pick }) as ArmedWrite;
  const before = { seen: 0, charged: 0, log: [1], name: "n1" };
  const after = { seen: 1, charged: 5, log: [1, 2, 3], name: "n1" };
  const condition = new NodeCondition();
  expect(condition.stateAfterCrash(write(1), before, after)).toEqual([
    { seen: 1, charged: 0, log: [1], name: "n1" },
    "`seen` is written, `charged` is not, `log` is not",
  ]);
  expect(condition.stateAfterCrash(write(7), before, after)[1]).toBe(
    "`seen` is written, `charged` is written, `log` is partly written",
  );
});
