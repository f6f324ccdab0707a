import fc from "fast-check";
import { expect, test } from "vitest";
import { findImpossibleRead } from "./impossible-read.ts";
import { checkLinearizable } from "./linearizable.ts";
import { models } from "./models/models.ts";
import { processOrder, realTime } from "./ordering.ts";
import { partitionHistory } from "./partitions.ts";
import { checkSequential } from "./sequential.ts";
import { hasOrder, precedesInProcess, precedesInRealTime } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { parseHistory } from "./testing/parse-history.ts";

test.each(["register", "cas-register", "kv"] as const)(
  "%s: only reports histories that have no legal order",
  (name) => {
    const model = models[name];
    let findings = 0;
    fc.assert(
      fc.property(arbitrarySmallHistory(model, { maxOperations: 6, keyed: name === "kv" }), (history) => {
        for (const indexes of partitionHistory(history, model)) {
          const part = indexes.map((index) => history[index]!);
          if (findImpossibleRead(history, indexes, model, realTime) !== undefined) {
            findings += 1;
            expect(hasOrder(part, model, precedesInRealTime)).toBe(false);
          }
          if (findImpossibleRead(history, indexes, model, processOrder) !== undefined) {
            expect(hasOrder(part, model, precedesInProcess)).toBe(false);
          }
        }
      }),
      { numRuns: 2_000, seed: 5 },
    );
    expect(findings).toBeGreaterThan(200);
  },
);

/** Twenty concurrent writes of ten values, so that no value has a unique source. */
const writers = Array.from({ length: 20 }, (_, process) => `${process} write ${process % 10} 1..9`).join("\n");

test("a value that nobody wrote is found among 20 overlapping writes", () => {
  const history = parseHistory(`${writers}\n20 read -> 77 10..11`);
  const expected = {
    verdict: "violated",
    contradiction: {
      operations: [20],
      says: "The read of 77 by process 20 has no source: no operation could have written 77 before it.",
    },
  };
  expect(checkLinearizable(history, models.register)).toMatchObject(expected);
  expect(checkSequential(history, models.register)).toMatchObject(expected);
});

test("a stale read is found among 20 overlapping writes", () => {
  const history = parseHistory(`${writers}\n20 read -> 3 10..11\n20 read -> 4 12..13`);
  expect(checkLinearizable(history, models.register)).toMatchObject({
    verdict: "violated",
    contradiction: { operations: [4, 20, 21] },
  });
});
