import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { mser5 } from "./warm-up.ts";

/** Returns zero-mean noise plus a bias that shrinks by `decay` with each value. */
const generateDecayingSeries = (seed: number, count: number, bias: number, decay: number): readonly number[] => {
  const random = keyedRandom(seed);
  let remainingBias = bias;
  return Array.from({ length: count }, (_, k) => {
    remainingBias *= decay;
    return remainingBias + random.unit(1, k) + random.unit(2, k) - 1;
  });
};

/** A brute-force reference: the minimum squared standard error over all cuts that leave at least five means. */
function bruteForceMser5(values: readonly number[]): number {
  const means = Array.from({ length: Math.floor(values.length / 5) }, (_, batch) => {
    const part = values.slice(5 * batch, 5 * batch + 5);
    return part.reduce((sum, value) => sum + value, 0) / 5;
  });
  const statistics = means.slice(0, -4).map((_, cut) => {
    const rest = means.slice(cut);
    const mean = rest.reduce((sum, value) => sum + value, 0) / rest.length;
    return rest.reduce((sum, value) => sum + (value - mean) ** 2, 0) / rest.length ** 2;
  });
  return 5 * statistics.indexOf(Math.min(...statistics));
}

describe("mser5", () => {
  it("truncates the bias and little else", () => {
    const values = [...Array.from({ length: 50 }, () => 10), ...generateDecayingSeries(1, 450, 0, 0)];
    expect(mser5(values)).toBeGreaterThanOrEqual(50);
    expect(mser5(values)).toBeLessThanOrEqual(60);
  });

  it("agrees with the definition", () => {
    for (let seed = 0; seed < 20; seed += 1) {
      const values = generateDecayingSeries(seed, 1_003, 5, 0.97);
      expect(mser5(values)).toBe(bruteForceMser5(values));
      expect(mser5(values)).toBeLessThan(400);
    }
  });

  it("removes the bias from the mean", () => {
    const values = generateDecayingSeries(7, 1_000, 20, 0.98);
    const mean = (from: number): number =>
      values.slice(from).reduce((sum, value) => sum + value, 0) / (values.length - from);
    expect(mean(0)).toBeGreaterThan(0.5);
    expect(Math.abs(mean(mser5(values)!))).toBeLessThan(0.15);
  });

  it("keeps its precision when the mean is large", () => {
    const values = generateDecayingSeries(3, 500, 5, 0.97);
    // Adding a power of two causes little rounding in these values.
    expect(mser5(values.map((value) => value + 2 ** 30))).toBe(mser5(values));
  });

  it("finds no steady state if the values keep growing", () => {
    expect(mser5(Array.from({ length: 200 }, (_, k) => k * k))).toBeUndefined();
  });

  it("skips missing values, and doesn't truncate a short series", () => {
    const values = [...Array.from({ length: 10 }, () => NaN), ...Array.from({ length: 40 }, () => 9)];
    expect(mser5([...values, ...generateDecayingSeries(1, 300, 0, 0)])).toBeGreaterThanOrEqual(50);
    expect(mser5([5, 1, 1, 1, 1, 1, 1])).toBe(0);
    expect(mser5([])).toBe(0);
  });
});
