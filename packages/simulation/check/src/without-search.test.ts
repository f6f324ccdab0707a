import fc from "fast-check";
import { expect, test } from "vitest";
import type { Operation } from "./history.ts";
import { checkLinearizable } from "./linearizable.ts";
import { models } from "./models/models.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { withDistinctWrites } from "./testing/distinct-writes.ts";
import { hasOrder, precedesInRealTime } from "./testing/naive-order.ts";
import { objectHistory } from "./testing/object-history.ts";
import { operationSets } from "./testing/operation-sets.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { decideWithoutSearch } from "./without-search.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_500);

test("registers with unique values match a brute-force search", { timeout }, () => {
  const counts = { holds: 0, violated: 0, unknown: 0 };
  fc.assert(
    fc.property(arbitrarySmallHistory(models.register, { maxOperations: 7, keyed: false }), (generated) => {
      const history = withDistinctWrites(generated);
      const result = decideWithoutSearch(history, [[...history.keys()]], models.register, true);
      counts[result?.verdict ?? "unknown"] += 1;
      if (result === undefined) return;
      const isPossible = hasOrder(history, models.register, precedesInRealTime);
      expect(result.verdict).toBe(isPossible ? "holds" : "violated");
    }),
    { numRuns: runs, seed: 9 },
  );
  // An open operation's result is unknown.
  expect(counts.unknown).toBeLessThan(runs / 4);
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 10);
});

test("unordered queues match a brute-force search", { timeout }, () => {
  const [name, operationSet] = operationSets.find(([modelName]) => modelName === "unordered-queue")!;
  const counts = { holds: 0, violated: 0, unknown: 0 };
  fc.assert(
    fc.property(objectHistory(models[name], operationSet, 14), (history) => {
      const result = decideWithoutSearch(history, [[...history.keys()]], models[name], true);
      counts[result?.verdict ?? "unknown"] += 1;
      if (result === undefined) return;
      const isPossible = hasOrder(history, models[name], precedesInRealTime);
      expect(result.verdict).toBe(isPossible ? "holds" : "violated");
    }),
    { numRuns: runs, seed: 5 },
  );
  expect(counts.unknown).toBeLessThan(runs / 10);
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 20);
});

test("a long register history needs no search, however many clients overlap", () => {
  const clients = 50;
  const history: Operation[] = [];
  for (let index = 0; index < 5_000; index += 1) {
    const called = 4 * index;
    const base = { process: index % clients, called, returned: called + 4 * clients - 5, outcome: "ok" } as const;
    const isWrite = index % 2 === 0;
    history.push({
      ...base,
      f: isWrite ? "write" : "read",
      input: isWrite ? index : null,
      output: isWrite ? null : index - 1,
    });
  }
  expect(checkLinearizable(history, models.register)).toMatchObject({ verdict: "holds", steps: 5_000 });
  history.push({ ...history[1]!, called: 30_000, returned: 30_001 });
  expect(checkLinearizable(history, models.register)).toMatchObject({
    verdict: "violated",
    contradiction: { operations: [0, 50, 5_000] },
  });
});
