import { describe, expect, it } from "vitest";
import { poissonInterval, criticalValue, wilsonInterval } from "./intervals.ts";

describe("wilsonInterval", () => {
  it.each([
    [0, 10, 0, 0.2775],
    [1, 10, 0.0179, 0.4042],
    [5, 10, 0.2366, 0.7634],
    [10, 10, 0.7225, 1],
  ])("for %i out of %i is %f to %f", (hits, total, low, high) => {
    const interval = wilsonInterval(hits, total);
    expect(interval.low).toBeCloseTo(low, 4);
    expect(interval.high).toBeCloseTo(high, 4);
  });
});

describe("poissonInterval", () => {
  // Garwood's table, as printed in textbooks.
  it.each([
    [0, 0, 3.689],
    [1, 0.02532, 5.5716],
    [10, 4.795, 18.39],
    [50, 37.11, 65.92],
    [100, 81.36, 121.63],
  ])("for a count of %i is %f to %f", (count, low, high) => {
    const interval = poissonInterval(count);
    expect(interval.low / (low || 1)).toBeCloseTo(low === 0 ? 0 : 1, 3);
    expect(interval.high / high).toBeCloseTo(1, 3);
  });

  it("stays accurate for counts beyond the published tables", () => {
    const { low, high } = poissonInterval(100_000);
    // The normal approximation is accurate to 0.1% here.
    expect(low).toBeCloseTo(100_000 - 1.96 * Math.sqrt(100_000), -1);
    expect(high).toBeCloseTo(100_000 + 1.96 * Math.sqrt(100_000), -1);
  });
});

it("criticalValue is Student's t, and unbounded for fewer than five groups", () => {
  expect(criticalValue(4)).toBe(Infinity);
  expect(criticalValue(11)).toBeCloseTo(2.228, 2);
  expect(criticalValue(1001)).toBeCloseTo(1.962, 3);
});
