import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { batchMeans } from "../testing/batch-means.ts";
import { measureCoverage } from "../testing/coverage.ts";
import { estimateMean } from "./estimate.ts";

/** Returns an autoregressive series with mean 0, in which each value is `weight` times the previous one plus noise. */
function generateAutoregressive(seed: number, count: number, weight: number): readonly number[] {
  const random = keyedRandom(seed);
  const values: number[] = [];
  let value = 0;
  for (let k = 0; k < count; k += 1) {
    value = weight * value + random.unit(1, k) + random.unit(2, k) + random.unit(3, k) - 1.5;
    values.push(value);
  }
  return values;
}

describe("batchMeans", () => {
  it("splits the values into batches and drops the remainder from the start", () => {
    const result = batchMeans([99, 1, 3, 5, 7, 9, 11], 3);
    expect(result).toMatchObject({ batchSize: 2, count: 3, mean: 6 });
    // Batches 2, 6, 10: variance 16.
    expect(result.halfWidth).toBeCloseTo(4.302653 * Math.sqrt(16 / 3), 5);
    expect(result.correlation).toBe(0);
  });

  it("contains the true mean for correlated values, unlike the plain interval", () => {
    const series = Array.from({ length: 200 }, (_, run) => generateAutoregressive(run, 4_000, 0.9));
    expect(measureCoverage(0, 200, (run) => batchMeans(series[run]!)).rate).toBeGreaterThanOrEqual(0.9);
    expect(measureCoverage(0, 200, (run) => estimateMean(series[run]!)).rate).toBeLessThan(0.6);
  });

  it("reveals batches that are too short through their correlation", () => {
    expect(batchMeans(generateAutoregressive(1, 400, 0.99), 100).correlation).toBeGreaterThan(0.5);
    expect(Math.abs(batchMeans(generateAutoregressive(1, 100_000, 0.9), 100).correlation)).toBeLessThan(0.25);
    expect(batchMeans([2, 2, 2, 2], 2).correlation).toBe(0);
  });

  it("rejects fewer values than batches", () => {
    expect(() => batchMeans([1, 2, 3])).toThrow("20 batches need at least 20 values; got 3. Make the run longer.");
    expect(() => batchMeans([1, 2, 3], 1)).toThrow("at least 2; got 1");
    expect(() => batchMeans([1, 2, Infinity, 4], 2)).toThrow("Infinity");
  });
});
