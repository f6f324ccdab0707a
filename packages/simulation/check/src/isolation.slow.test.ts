import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { History, Operation, Value } from "./history.ts";
import { checkIsolation, isolations } from "./isolation.ts";
import type { Isolation } from "./isolation.ts";
import { checkLinearizable } from "./linearizable.ts";
import { illegal } from "./model.ts";
import type { SequentialModel } from "./model.ts";
import { checkSequential } from "./sequential.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { parseTransactions } from "./testing/parse-transactions.ts";
import { applySteps } from "./transaction.ts";
import type { State, Step, Transaction } from "./transaction.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_000);

const listAllowedLevels = (transactions: readonly Transaction[]): readonly Isolation[] =>
  isolations.filter((level) => checkIsolation(transactions, level).verdict === "holds");

describe("the levels that allow a phenomenon", () => {
  test.each([
    ["a stale read", "0 w(x)1 1..2\n1 r(x)– 3..4", isolations.slice(1)],
    [
      "write skew",
      "0 r(y)– w(x)1 1..4\n1 r(x)– w(y)1 2..3",
      ["snapshot isolation", "read committed", "read uncommitted"],
    ],
    ["a phantom", "0 c(x)0 c(x)1 1..4\n1 w(x1)1 2..3", ["repeatable read", "read committed", "read uncommitted"]],
    ["a lost update", "0 r(x)– w(x)1 1..4\n1 r(x)– w(x)2 2..3", ["read committed", "read uncommitted"]],
    ["a non-repeatable read", "0 r(x)– r(x)1 1..4\n1 w(x)1 2..3", ["read committed", "read uncommitted"]],
    ["a read of an aborted write", "0 w(x)1 1..4 aborted\n1 r(x)1 2..3", ["read uncommitted"]],
    ["an intermediate read", "0 w(x)1 w(x)2 1..4\n1 r(x)1 2..3", ["read uncommitted"]],
    [
      "interleaved writes",
      "0 w(x)1 w(y)1 1..2\n1 w(x)2 w(y)2 1..2\n2 r(x)1 r(y)2 3..4\n3 r(x)1 r(y)2 5..6\n3 r(x)1 r(y)2 7..8",
      ["read committed", "read uncommitted"],
    ],
    ["a thin-air read", "0 r(x)7 1..2", []],
  ] as const)("%s", (_, diagram, levels) => {
    expect(listAllowedLevels(parseTransactions(diagram))).toEqual(levels);
  });
});

test("a transaction sees its own writes", () => {
  expect(listAllowedLevels(parseTransactions("0 w(x)1 r(x)1 c(x)1 1..2"))).toEqual(isolations);
  expect(listAllowedLevels(parseTransactions("0 w(x)1 r(x)– 1..2"))).toEqual([]);
});

test("has no verdict for too many transactions", () => {
  const many = Array.from({ length: 12 }, (_, index) => `${index} r(x)9 r(y)– w(z)1 1..2`);
  const reads = ["0 r(x)– 1..2", ...many.map((line) => line.replace("r(x)9 ", "")), "12 r(a)9 1..2"];
  expect(checkIsolation(parseTransactions(reads.join("\n")), "serializable").verdict).toBe("unknown");
});

/** Treats a whole transaction as one operation. */
const model: SequentialModel<State> = {
  initial: new Map(),
  step(state, { input }) {
    const steps = (input as readonly (readonly [Step["f"], string, Value])[]).map(([f, key, value]) => ({
      f,
      key,
      value,
    }));
    return applySteps(state, { process: 0, called: 0, returned: 0, steps }, [...steps.keys()]) ?? illegal;
  },
  stateKey: (state) => JSON.stringify(["x", "y"].map((key) => state.get(key) ?? null)),
};

const asHistory = (transactions: readonly Transaction[]): History =>
  transactions
    .map(({ steps, called, returned }, process): Operation => {
      const input = steps.map(({ f, key, value }) => [f, key, value]);
      return { process, f: "transaction", input, output: true, called, returned, outcome: "ok" };
    })
    .toSorted((a, b) => a.called - b.called);

const smallTransactions = fc.array(
  fc
    .record({
      from: fc.integer({ min: 0, max: 9 }),
      length: fc.integer({ min: 0, max: 5 }),
      steps: fc.array(
        fc.record({
          f: fc.constantFrom("read", "read", "write", "count"),
          key: fc.constantFrom("x", "y"),
          value: fc.integer({ min: 0, max: 2 }),
        }),
        { minLength: 1, maxLength: 3 },
      ),
    })
    .map(({ from, length, steps }, process = 0): Transaction => {
      const observedSteps = steps.map((step) =>
        step.f === "read" && step.value === 0 ? { ...step, value: null } : step,
      );
      return { process, called: from, returned: from + length, steps: observedSteps };
    }),
  { minLength: 1, maxLength: 4 },
);

test("agrees with the checkers, and each level allows what a stronger one allows", { timeout }, () => {
  const counts = Object.fromEntries(isolations.map((level) => [level, 0]));
  const weaker: Readonly<Record<Isolation, readonly Isolation[]>> = {
    "strict serializable": ["serializable"],
    serializable: ["snapshot isolation", "repeatable read"],
    "snapshot isolation": ["read committed"],
    "repeatable read": ["read committed"],
    "read committed": ["read uncommitted"],
    "read uncommitted": [],
  };
  fc.assert(
    fc.property(smallTransactions, (transactions) => {
      const allowed = listAllowedLevels(transactions);
      const history = asHistory(transactions);
      expect(allowed.includes("strict serializable")).toBe(checkLinearizable(history, model).verdict === "holds");
      expect(allowed.includes("serializable")).toBe(checkSequential(history, model).verdict === "holds");
      for (const level of allowed) {
        counts[level]! += 1;
        expect(allowed).toEqual(expect.arrayContaining([...weaker[level]]));
      }
    }),
    { seed: 1995, numRuns: runs },
  );
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(runs / 20);
});
