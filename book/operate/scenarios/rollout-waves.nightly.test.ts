import { describe, expect, it } from "vitest";
import type { AnyValues } from "@fieldbook/lab";
import { rolloutWaves } from "./rollout-waves.scenario.ts";

const fewSeeds = Array.from({ length: 10 }, (_, seed) => seed);
const manySeeds = Array.from({ length: 400 }, (_, seed) => seed);
const run = (values: AnyValues, seed: number) => rolloutWaves.run(values, seed);

/** A fleet that consists of just the first wave, to keep the test fast. */
const oneWave = { devices: 299, pace: "at-once", waveMinutes: 1, detectionMinutes: 0, soakMinutes: 0, haltAt: 0 };

describe("claim: a first wave of 299 catches a 1% defect in 95% of rollouts", () => {
  it("agrees with 1 − (1 − p)^n for several n", () => {
    for (const wave of [100, 299, 500]) {
      const caught = manySeeds.filter(
        (seed) => run({ ...oneWave, devices: wave, firstWave: wave }, seed).verdicts["caught"]!.verdict === "holds",
      ).length;
      const expected = 1 - 0.99 ** wave;
      const error = Math.sqrt((expected * (1 - expected)) / manySeeds.length);
      expect(Math.abs(caught / manySeeds.length - expected), String(wave)).toBeLessThan(4 * error);
    }
    expect(1 - 0.99 ** 299).toBeGreaterThan(0.95);
    expect(1 - 0.99 ** 298).toBeLessThan(0.95);
  });

  it("control: a first wave of 20 misses it four times out of five", () => {
    const values = { devices: 100, firstWave: 20, detectionMinutes: 0, soakMinutes: 0, waveMinutes: 1, haltAt: 0 };
    const missed = manySeeds.filter((seed) => run(values, seed).verdicts["caught"]!.verdict === "violated").length;
    const expected = 0.99 ** 20;
    const error = Math.sqrt((expected * (1 - expected)) / manySeeds.length);
    expect(Math.abs(missed / manySeeds.length - expected)).toBeLessThan(4 * error);
  });
});

describe("claim: gated waves confine bad firmware to the first wave", () => {
  it("holds for every seed when the defect is too common for the first wave to miss", () => {
    for (const seed of fewSeeds) {
      const { verdicts, metrics } = run({ defectPercent: 10 }, seed);
      expect(verdicts["contained"]!.verdict).toBe("holds");
      expect(metrics["exposed"]).toBeLessThanOrEqual(299);
    }
  });

  it("control: an ungated all-at-once rollout reaches the whole fleet for every seed", () => {
    for (const seed of fewSeeds) {
      const { verdicts, metrics } = run({ defectPercent: 10, pace: "at-once", haltAt: 0 }, seed);
      expect(verdicts["contained"]!.verdict).toBe("violated");
      expect(metrics["exposed"]).toBe(5_000);
      expect(Math.abs(metrics["ill"]! / 500 - 1)).toBeLessThan(0.2);
    }
  });
});

describe("claim: impact is rollout rate × detection time", () => {
  it("holds when every device is faulty: the firmware spreads at devices / wave duration until the first report", () => {
    for (const [waveMinutes, detectionMinutes] of [
      [60, 10],
      [60, 30],
      [120, 30],
    ] as const) {
      for (const seed of fewSeeds) {
        const values = { pace: "at-once", defectPercent: 100, waveMinutes, detectionMinutes };
        const expected = (5_000 * detectionMinutes) / waveMinutes;
        expect(Math.abs(run(values, seed).metrics["exposed"]! / expected - 1)).toBeLessThan(0.12);
      }
    }
  });

  it("a faulty device that rolls itself back is down only until then", () => {
    const { metrics } = run({ defectPercent: 10, fallBackMinutes: 5 }, 1);
    expect(metrics["illHours"]).toBeCloseTo((metrics["ill"]! * 5) / 60, 6);
  });
});

it("rejects inconsistent parameters with a clear error", () => {
  expect(() => run({ devices: 200 }, 1)).toThrow("A first wave of 299 is larger than the fleet of 200 devices");
});

it("the figure shows faulty devices alongside the control", () => {
  const control = { values: { pace: "at-once", haltAt: 0, defectPercent: 10 }, name: "at once" };
  const chart = rolloutWaves.picture({ defectPercent: 10 }, 1, control);
  if (chart.kind !== "time-series") throw new Error("Expected a time series.");
  expect(chart.panels.map(({ title }) => title)).toEqual(["Faulty", "Updates", "Ready"]);
  for (const { series } of chart.panels) for (const { values } of series) expect(values.length).toBe(chart.x.length);
  expect(chart.description).toContain("At once: 5000 of 5000 devices got the new firmware");
});
