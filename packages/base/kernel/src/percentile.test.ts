import { expect, it } from "vitest";
import { percentile, percentileOfUnsorted } from "./percentile.ts";

it.each([
  [50, 99, 50],
  [100, 99, 99],
  [1_000, 99.9, 999],
  [100, 7, 7],
  [4, 50, 2],
  [5, 50, 3],
  [4, 0, 1],
  [4, 100, 4],
  [0, 50, undefined],
])("of the numbers from 1 to %i, p%d is %s", (length, percent, expected) => {
  const values = Array.from({ length }, (_, index) => index + 1);
  expect(percentile(values, percent)).toBe(expected);
  expect(percentileOfUnsorted(values.toReversed(), percent)).toBe(expected);
});

it("doesn't reorder the caller's values", () => {
  const values = Float64Array.of(3, 1, 2);
  expect(percentileOfUnsorted(values, 50)).toBe(2);
  expect([...values]).toEqual([3, 1, 2]);
});
