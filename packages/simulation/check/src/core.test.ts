import fc from "fast-check";
import { expect, test } from "vitest";
import { Core } from "./core.ts";
import { models } from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import { processOrder, realTime } from "./ordering.ts";
import { combinePartitions } from "./partitions.ts";
import { hasOrder, precedesInProcess, precedesInRealTime } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";

const names: readonly ModelName[] = ["register", "cas-register", "kv"];

/** A core is only a proof if removing operations can't create a contradiction. */
test.each(names)("%s: removing operations never creates a contradiction", (name) => {
  const model = models[name];
  let shrunkCount = 0;
  fc.assert(
    fc.property(
      arbitrarySmallHistory(model, { maxOperations: 7, keyed: true }),
      fc.array(fc.nat(6), { maxLength: 5 }),
      (history, removed) => {
        const nonFailed = [...history.keys()].filter((index) => history[index]!.outcome !== "fail");
        for (const [ordering, precedes] of [
          [realTime, precedesInRealTime],
          [processOrder, precedesInProcess],
        ] as const) {
          if (!hasOrder(history, model, precedes)) continue;
          const core = new Core(history, nonFailed, combinePartitions(model), ordering);
          const remaining = core.pruneUnsupported(nonFailed.filter((index) => !removed.includes(index)));
          if (remaining.length > 0 && remaining.length < nonFailed.length) shrunkCount += 1;
          const operations = remaining.map((index) => history[index]!);
          expect(hasOrder(operations, model, precedes)).toBe(true);
        }
      },
    ),
    { numRuns: 2_000, seed: 7 },
  );
  expect(shrunkCount).toBeGreaterThan(500);
});
