import { describe, expect, it } from "vitest";
import { credentialPartition } from "./credential-partition.scenario.ts";
import { computeValidFraction } from "./valid-fraction.ts";

const seeds = Array.from({ length: 10 }, (_, seed) => seed);
const run = (values: Readonly<Record<string, number>>, seed: number) => credentialPartition.run(values, seed);

describe("the formula", () => {
  it("is piecewise linear without jitter: all until T/2, none at T", () => {
    expect([0, 0.25, 0.5, 0.75, 1, 2].map((time) => computeValidFraction(time, [0.5, 0.5]))).toEqual([
      1, 1, 1, 0.5, 0, 0,
    ]);
  });

  it("is continuous and decreasing with jitter", () => {
    const fractions = Array.from({ length: 101 }, (_, index) => computeValidFraction(index / 100, [0.3, 0.7]));
    for (let index = 1; index <= 100; index += 1) {
      expect(fractions[index]).toBeLessThanOrEqual(fractions[index - 1]!);
      expect(fractions[index - 1]! - fractions[index]!).toBeLessThan(0.021);
    }
    expect(computeValidFraction(0.3, [0.3, 0.7])).toBeCloseTo(1, 12);
    expect(fractions[100]).toBe(0);
  });
});

describe("claim: a partition shorter than half a lifetime has no impact when credentials are renewed halfway", () => {
  it("holds for every seed, allowing for the two-minute retry interval", () => {
    for (const seed of seeds) {
      expect(run({ partitionMinutes: 28 }, seed).verdicts["noImpact"]!.verdict).toBe("holds");
    }
  });

  it("control: a longer partition drops sessions for every seed", () => {
    for (const seed of seeds) {
      expect(run({ partitionMinutes: 32 }, seed).verdicts["noImpact"]!.verdict).toBe("violated");
    }
  });

  it("control: the same short partition drops sessions when credentials are renewed late", () => {
    for (const seed of seeds) {
      const { verdicts, metrics } = run({ partitionMinutes: 28, renewAt: 90 }, seed);
      expect(verdicts["noImpact"]!.verdict).toBe("violated");
      expect(metrics["firstLossMinutes"]).toBeLessThan(7);
    }
  });
});

describe("claim: sessions expire between (1 − s) T and T", () => {
  it("matches the formula within sampling noise, with and without jitter", () => {
    // Kolmogorov bound: with 2,000 devices, the largest gap exceeds 1.95 / √2,000 = 4.4% once in a thousand runs.
    const cases: readonly Record<string, number>[] = [{}, { renewAt: 80 }, { jitter: 20 }, { renewAt: 60, jitter: 40 }];
    for (const values of cases) {
      for (const seed of seeds) {
        const { metrics } = run({ ...values, partitionMinutes: 70 }, seed);
        expect(metrics["formulaGap"], JSON.stringify(values)).toBeLessThan(4.4 + 0.6);
        expect(metrics["lowestReady"]).toBe(0);
        // A credential revoked at the start of the partition stays valid this long.
        expect(metrics["allLostMinutes"]).toBeGreaterThan(58.5);
        expect(metrics["allLostMinutes"]).toBeLessThan(60.3);
      }
    }
  });
});

it("rejects renewals beyond the lifetime with a clear error", () => {
  expect(() => run({ renewAt: 80, jitter: 30 }, 1)).toThrow("Renewals would run from 50% to 110% of the lifetime");
});

it("the chart plots the formula during the partition", () => {
  const chart = credentialPartition.picture({ partitionMinutes: 70 }, 1, { values: {}, name: "shorter" });
  if (chart.kind !== "time-series") throw new Error("Expected a time series.");
  expect(chart.spans).toEqual([{ from: 1_800, to: 6_000, label: "no credentials are issued" }]);
  expect(chart.panels[0]!.series.map(({ label }) => label)).toEqual(["shorter", "formula", "ready"]);
  for (const { series } of chart.panels) for (const { values } of series) expect(values.length).toBe(chart.x.length);
  expect(chart.description).toMatch(/^The first session is lost 30\.\d min after/);
});
