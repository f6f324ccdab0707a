import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { findOrderFlaw } from "./certificate.ts";
import type { History } from "./history.ts";
import { checkSequential } from "./sequential.ts";
import { models } from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { hasOrder, precedesInProcess } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { parseHistory } from "./testing/parse-history.ts";

const { runs, timeout } = readFuzzSettings(process.env, 800);

const names: readonly ModelName[] = ["register", "cas-register", "kv"];

describe.each(names)("%s, against a brute-force search", (name) => {
  const model = models[name];

  test.each([false, true])("has the same verdict (several keys: %s)", { timeout }, (keyed) => {
    const counts = { holds: 0, violated: 0, unknown: 0 };
    fc.assert(
      fc.property(arbitrarySmallHistory(model, { maxOperations: 6, keyed }), (history) => {
        const verdict = checkSequential(history, model);
        counts[verdict.verdict] += 1;
        expect(verdict.verdict).toBe(hasOrder(history, model, precedesInProcess) ? "holds" : "violated");
        if (verdict.verdict === "holds")
          expect(findOrderFlaw(history, model, verdict.order, "process")).toBeUndefined();
        if (verdict.verdict === "violated") expectCore(history, verdict.contradiction.operations);
      }),
      { numRuns: runs, seed: 2 },
    );
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 6);
    expect(counts.unknown).toBe(0);
  });

  function expectCore(history: History, core: readonly number[]): void {
    const operations = core.map((index) => history[index]!);
    expect(hasOrder(operations, model, precedesInProcess), JSON.stringify(operations)).toBe(false);
  }
});

test("respects process order but not real time", () => {
  const stale = parseHistory("0 write 1 1..2\n1 read -> null 3..4");
  expect(checkSequential(stale, models.register).verdict).toBe("holds");
  const sameClient = parseHistory("0 write 1 1..2\n0 read -> null 3..4");
  expect(checkSequential(sameClient, models.register).verdict).toBe("violated");
});

/** Linearizability is local, but sequential consistency isn't. See Herlihy & Wing, ACM TOPLAS 12(3), 1990. */
test("keys that are each sequentially consistent may not be when combined", () => {
  const combined = parseHistory(`
    0 x: write 1      1..2
    0 y: read -> null 3..4
    1 y: write 1      1..2
    1 x: read -> null 3..4
  `);
  for (const key of ["x", "y"]) {
    const singleKey = combined.filter((operation) => operation.key === key);
    expect(checkSequential(singleKey, models.register).verdict).toBe("holds");
  }
  const verdict = checkSequential(combined, models.register);
  expect(verdict).toMatchObject({ verdict: "violated", contradiction: { operations: [0, 1, 2, 3] } });
});

test("two processes that each miss the other's write", () => {
  const history = parseHistory(`
    0 write 1    1..2
    1 write 2    1..2
    0 read -> 2  3..4
    1 read -> 1  3..4
  `);
  const verdict = checkSequential(history, models.register);
  expect(verdict).toMatchObject({
    verdict: "violated",
    contradiction: {
      operations: [0, 1, 2, 3],
      says:
        "The read of 2 by process 0 came after the write of 1 by process 0 in process order; " +
        "the former can only have seen the write of 2 by process 1, and the read of 1 by process 1 came after " +
        "the write of 2 by process 1 in process order.",
    },
  });
});
