import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { addValue, meanInterval, mergeMoments, emptyMoments, shareInterval } from "./statistics.ts";

it("gives Wilson's interval as published: 81 of 263 is 0.2553 to 0.3662 (Newcombe, Statistics in Medicine 17, 1998, table I)", () => {
  const { low, high } = shareInterval(81, 263);
  expect([low.toFixed(4), high.toFixed(4)]).toEqual(["0.2553", "0.3662"]);
});

it("stays within [0, 1] and rejects invalid counts", () => {
  expect(shareInterval(0, 20)).toMatchObject({ low: 0 });
  expect(shareInterval(20, 20)).toMatchObject({ high: 1 });
  for (const [count, runs] of [
    [1, 0],
    [-1, 5],
    [6, 5],
  ] as const)
    expect(() => shareInterval(count, runs)).toThrow(RangeError);
});

it("covers the true mean in at least 97% of 400 samples from a skewed distribution", () => {
  let covered = 0;
  for (let sample = 0; sample < 400; sample += 1) {
    const random = keyedRandom(sample);
    let moments = emptyMoments;
    for (let n = 0; n < 200; n += 1) moments = addValue(moments, -naturalLogarithm(1 - random.unit(1, n)));
    const { low, high } = meanInterval(moments);
    if (low <= 1 && 1 <= high) covered += 1;
  }
  expect(covered / 400).toBeGreaterThan(0.965);
  expect(covered / 400).toBeLessThan(1);
});

it("merged moments match those of the whole sample", () => {
  const values = [3, 1, 4, 1, 5, 9, 2, 6];
  const total = values.reduce(addValue, emptyMoments);
  const merged = mergeMoments(
    values.slice(0, 3).reduce(addValue, emptyMoments),
    values.slice(3).reduce(addValue, emptyMoments),
  );
  expect(merged.count).toBe(8);
  expect(merged.mean).toBeCloseTo(total.mean, 12);
  expect(merged.squares).toBeCloseTo(total.squares, 12);
  expect(mergeMoments(emptyMoments, emptyMoments)).toEqual(emptyMoments);
  expect(() => meanInterval(total)).toThrow(/at least 30 runs; got 8/);
});
