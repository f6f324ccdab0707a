import { expect, it } from "vitest";
import { generateSmallTransactions } from "../testing/small-transactions.ts";
import { checkRwRegister } from "./check-transactions.ts";

// 412 mostly concurrent transactions on two registers, so finding an order takes a search.
const hardHistory = generateSmallTransactions(4, { store: "register", maxTransactions: 1_500, maxSteps: 3 });

it("stops deterministically at the step limit and reports partial results", () => {
  const verdict = checkRwRegister(hardHistory, { initial: null, maxSteps: 1_000 });
  expect(verdict).toMatchObject({ limit: "steps", steps: 1_000, strongest: ["strong-read-committed"], weakest: [] });
  expect(verdict.levels.serializable).toBe("unknown");
  expect(checkRwRegister(hardHistory, { initial: null, maxSteps: 1_000 })).toEqual(verdict);
});

it.each([
  [true, "time"],
  ["memory", "memory"],
] as const)("stops when isOver returns %s", (isOverResult, limit) => {
  const verdict = checkRwRegister(hardHistory, { initial: null, isOver: () => isOverResult });
  expect(verdict).toMatchObject({ limit, levels: { serializable: "unknown", "read-committed": "holds" } });
});
