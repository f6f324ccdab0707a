import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { DurationDistribution } from "./duration-distribution.ts";
import { createDurationSampler } from "./duration-sampler.ts";
import { meanDuration } from "./mean-duration.ts";
import { normalQuantile } from "./normal-quantile.ts";

const sample = (distribution: DurationDistribution, count = 100_000): readonly number[] => {
  const sampler = createDurationSampler(distribution, keyedRandom(11), 1, 0);
  return Array.from({ length: count }, (_, key) => sampler.draw(key));
};

const quantile = (values: readonly number[], fraction: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(fraction * values.length)]!;

describe("normalQuantile", () => {
  it.each([
    [0.5, 0],
    [0.975, 1.959963984540054],
    [0.99, 2.3263478740408408],
    [0.001, -3.090232306167813],
    [1e-9, -5.9978070150076865],
    [1e-20, -9.262340089798409],
  ])("at %s is %s", (probability, expected) => {
    expect(normalQuantile(probability)).toBeCloseTo(expected, 12);
  });

  it.each([0, 1, NaN])("rejects %s", (probability) => {
    expect(() => normalQuantile(probability)).toThrow("between 0 and 1");
  });
});

describe("samples", () => {
  const cases: readonly (readonly [string, DurationDistribution, number])[] = [
    ["constant", { kind: "constant", value: 7_000 }, 0],
    ["uniform", { kind: "uniform", min: 1_000, max: 3_000 }, 0.0833],
    ["exponential", { kind: "exponential", mean: 20_000 }, 1],
    ["erlang", { kind: "erlang", mean: 20_000, stages: 4 }, 0.25],
    // 2 Σ p m² / mean² − 1 with means 10 ms and 100 ms.
    ["hyperexponential", { kind: "hyperexponential", means: [10_000, 100_000], shares: [0.9, 0.1] }, 4.8],
    ["log-normal", { kind: "log-normal", median: 10_000, p99: 30_000 }, 0.2498],
    ["bounded pareto", { kind: "pareto", min: 1_000, shape: 1.5, max: 50_000 }, 1.7376],
    ["weibull", { kind: "weibull", scale: 10_000, shape: 2 }, 0.2732],
    ["empirical", { kind: "empirical", values: [1_000, 2_000, 6_000] }, 0.5185],
  ];

  it.each(cases)(
    "from the %s distribution have the right mean and squared coefficient of variation",
    (_, distribution, variation) => {
      const values = sample(distribution);
      const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
      const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length;
      expect(Math.abs(mean / meanDuration(distribution) - 1)).toBeLessThan(0.02);
      expect(Math.abs(variance / mean ** 2 - variation)).toBeLessThan(0.02 + variation / 10);
    },
  );

  it("from the log-normal distribution have the declared percentiles", () => {
    const values = sample({ kind: "log-normal", median: 10_000, p99: 80_000 });
    expect(Math.abs(quantile(values, 0.5) / 10_000 - 1)).toBeLessThan(0.02);
    expect(Math.abs(quantile(values, 0.99) / 80_000 - 1)).toBeLessThan(0.05);
  });

  it("from the Pareto distribution have the expected tail and never exceed the maximum", () => {
    const unbounded = sample({ kind: "pareto", min: 1_000, shape: 1.2 });
    // P(X > 100 min) = 100^−1.2
    expect(unbounded.filter((value) => value > 100_000).length / unbounded.length).toBeCloseTo(100 ** -1.2, 3);
    expect(Math.max(...sample({ kind: "pareto", min: 1_000, shape: 1.2, max: 50_000 }))).toBeLessThanOrEqual(50_000);
  });

  it("stay finite when the tail is too heavy to have a mean", () => {
    expect(meanDuration({ kind: "pareto", min: 1_000, shape: 1 })).toBe(Infinity);
    expect(sample({ kind: "pareto", min: 1_000, shape: 0.05 }, 1_000).every(Number.isSafeInteger)).toBe(true);
  });

  it("are the same for the same key, and differ between streams", () => {
    const distribution = { kind: "erlang", mean: 1_000_000, stages: 3 } as const;
    const sampler = createDurationSampler(distribution, keyedRandom(1), 1, 0);
    expect(sampler.draw(5)).toBe(createDurationSampler(distribution, keyedRandom(1), 1, 0).draw(5));
    expect(sampler.draw(5)).not.toBe(createDurationSampler(distribution, keyedRandom(1), 2, 0).draw(5));
  });
});
