import fc from "fast-check";
import { expect, test } from "vitest";
import { computeSubsetSums } from "./counters.ts";

function enumerateSubsetSums(numbers: readonly number[]): ReadonlySet<number> {
  const sums = [0];
  for (const number of numbers) sums.push(...sums.map((sum) => sum + number));
  return new Set(sums);
}

test("finds the sum of every subset", () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: -7, max: 7 }), { maxLength: 9 }), (numbers) => {
      expect(computeSubsetSums(numbers)).toEqual(enumerateSubsetSums(numbers));
    }),
    { seed: 1, numRuns: 200 },
  );
});
