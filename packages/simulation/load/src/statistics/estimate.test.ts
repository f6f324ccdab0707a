import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { measureCoverage } from "../testing/coverage.ts";
import { contains, estimateMean, computeMoments } from "./estimate.ts";
import { estimateRatio } from "../testing/regenerative.ts";

/** Returns nearly normal values with mean 0 and variance 1, each the sum of twelve uniform values minus six. */
const sampleNearlyNormal = (seed: number, count: number): readonly number[] => {
  const random = keyedRandom(seed);
  return Array.from({ length: count }, (_, k) => {
    let sum = -6;
    for (let draw = 0; draw < 12; draw += 1) sum += random.unit(k, draw);
    return sum;
  });
};

describe("estimateMean", () => {
  it("returns the mean and its interval", () => {
    // Mean 3, variance 2.5; t for 4 degrees of freedom is 2.776445.
    const estimate = estimateMean([1, 2, 3, 4, 5]);
    expect(estimate.mean).toBe(3);
    expect(estimate.halfWidth).toBeCloseTo(2.776445 * Math.sqrt(2.5 / 5), 5);
    expect(contains(estimate, 4.9)).toBe(true);
    expect(contains(estimate, 5)).toBe(false);
    expect(estimateMean([1, 2, 3, 4, 5], 0.99).halfWidth).toBeCloseTo(4.604095 * Math.sqrt(0.5), 5);
  });

  it("has no interval for one value, and no mean for none", () => {
    expect(estimateMean([4])).toMatchObject({ mean: 4, halfWidth: NaN });
    expect(estimateMean([])).toMatchObject({ mean: NaN, halfWidth: NaN });
    expect(contains(estimateMean([4]), 4)).toBe(false);
  });

  it("computes the variance of large, nearly equal values accurately", () => {
    expect(computeMoments([1e9 + 4, 1e9 + 7, 1e9 + 13, 1e9 + 16]).variance).toBeCloseTo(30, 6);
  });

  it("contains the true mean at its stated rate, unless the values are biased", () => {
    const unbiased = measureCoverage(0, 400, (run) => estimateMean(sampleNearlyNormal(run, 8)));
    expect(unbiased.rate).toBeGreaterThan(0.92);
    expect(unbiased.rate).toBeLessThan(0.98);
    expect(measureCoverage(0.5, 400, (run) => estimateMean(sampleNearlyNormal(run, 8))).rate).toBeLessThan(0.85);
    expect(measureCoverage(0, 400, (run) => estimateMean(sampleNearlyNormal(run, 8), 0.8)).rate).toBeCloseTo(0.8, 1);
  });

  it("rejects non-finite values and invalid confidence levels", () => {
    expect(() => estimateMean([1, NaN, 3])).toThrow("Value 2 of 3 is NaN");
    expect(() => estimateMean([1, 2], 1)).toThrow("The confidence must be from 0.5 to 0.9998, usually 0.95; got 1.");
    expect(() => estimateMean([1, 2], 95)).toThrow("got 95");
    expect(() => measureCoverage(0, 0, () => estimateMean([1, 2]))).toThrow("; got 0");
  });
});

describe("estimateRatio", () => {
  it("weights cycles by their length", () => {
    const estimate = estimateRatio([
      { sum: 10, length: 1 },
      { sum: 10, length: 9 },
    ]);
    expect(estimate.mean).toBe(2);
  });

  it("has zero width if every cycle has the same ratio", () => {
    const cycles = [1, 2, 5].map((length) => ({ sum: 3 * length, length }));
    expect(estimateRatio(cycles).mean).toBeCloseTo(3, 14);
    expect(estimateRatio(cycles).halfWidth).toBeLessThan(1e-14);
  });

  it("contains the true value at its stated rate", () => {
    const { rate } = measureCoverage(1, 300, (run) => {
      const lengths = sampleNearlyNormal(run, 40).map((value) => 5 + value);
      const noise = sampleNearlyNormal(run + 10_000, 40);
      return estimateRatio(lengths.map((length, k) => ({ sum: length + noise[k]!, length })));
    });
    expect(rate).toBeGreaterThan(0.91);
    expect(rate).toBeLessThan(0.985);
  });

  it("rejects a single cycle and empty cycles", () => {
    expect(() => estimateRatio([{ sum: 1, length: 1 }])).toThrow("at least two cycles; got 1");
    const empty = { sum: 0, length: 0 };
    expect(() => estimateRatio([empty, empty])).toThrow("nothing was measured");
  });
});
