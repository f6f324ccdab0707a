import { describe, expect, it } from "vitest";
import { cacheRuns } from "../../tests/cache-runs.fixture.ts";
import { retryJitter } from "./retry-jitter.scenario.ts";

const run = cacheRuns(retryJitter);
const seeds = Array.from({ length: 20 }, (_, seed) => seed);
const devices = 10_000;
const spanSeconds = 100;
const measureMetric = (jitter: string, name: string, seed: number): number =>
  run({ jitter, devices, spanSeconds }, seed).metrics[name]!;
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

describe("claim: full jitter spreads N retries to N / cap per second", () => {
  it("holds for every seed", () => {
    for (const seed of seeds) {
      expect(run({ devices, spanSeconds }, seed).verdicts["spread"]!.verdict).toBe("holds");
      expect(Math.abs(measureMetric("full", "rate", seed) / (devices / spanSeconds) - 1)).toBeLessThan(0.01);
    }
  });

  it("agrees with uniform order statistics: the k-th of N arrives at cap · k / (N + 1)", () => {
    // Standard error of the mean of 20 first arrivals: 0.01 s / √20; of 20 medians: cap / (2 √N √20).
    const first = mean(seeds.map((seed) => measureMetric("full", "firstSecond", seed)));
    expect(Math.abs(first - spanSeconds / (devices + 1))).toBeLessThan(0.001 + (4 * 0.01) / Math.sqrt(20));
    const median = mean(seeds.map((seed) => measureMetric("full", "middleSecond", seed)));
    expect(Math.abs(median - spanSeconds / 2)).toBeLessThan((4 * spanSeconds) / (2 * Math.sqrt(devices * 20)));
    const last = mean(seeds.map((seed) => measureMetric("full", "lastSecond", seed)));
    expect(Math.abs(last - (spanSeconds * devices) / (devices + 1))).toBeLessThan(0.001 + (4 * 0.01) / Math.sqrt(20));
  });

  it("control: without jitter all N arrive in one second, for every seed", () => {
    for (const seed of seeds) {
      const { verdicts, metrics } = run({ jitter: "none", devices, spanSeconds }, seed);
      expect(verdicts["spread"]!.verdict).toBe("violated");
      expect(metrics["peak"]).toBe(devices);
    }
  });

  it("half jitter arrives at twice the rate, in the second half", () => {
    expect(measureMetric("half", "firstSecond", 1)).toBeGreaterThanOrEqual(50);
    expect(measureMetric("half", "rate", 1)).toBeCloseTo((2 * devices) / spanSeconds, -1);
  });
});

it("the chart starts when backoff begins and shows one retry per device", () => {
  const chart = retryJitter.picture({ devices, spanSeconds }, 1, {
    values: { jitter: "none" },
    name: "without jitter",
  });
  if (chart.kind !== "time-series") throw new Error("Expected a time series.");
  expect(chart.x[0]).toBe(15);
  const retries = chart.panels[0]!.series.find(({ role }) => role === "run")!;
  expect(retries.values.reduce<number>((sum, value) => sum + (value ?? 0), 0)).toBe(devices);
  expect(chart.description).toContain("Without jitter: at most 10000 of 10000 retries arrive in one second");
});
