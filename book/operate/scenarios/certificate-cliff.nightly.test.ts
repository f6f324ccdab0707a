import { describe, expect, it } from "vitest";
import { certificateCliff } from "./certificate-cliff.scenario.ts";

const seeds = Array.from({ length: 5 }, (_, seed) => seed);
const run = (values: Readonly<Record<string, number>>, seed: number) => certificateCliff.run(values, seed);

describe("claim: certificates issued on the same day expire within an hour", () => {
  it("holds for every seed: the whole fleet is lost at once", () => {
    for (const seed of seeds) {
      const { verdicts, metrics } = run({}, seed);
      expect(verdicts["noCliff"]!.verdict).toBe("violated");
      expect(metrics).toMatchObject({ peakExpired: 100, steepestHour: 100, formula: 100 });
    }
  });

  it("control: issued over 300 days, fewer than 10% expire before renewal is fixed", () => {
    for (const seed of seeds) {
      expect(run({ issuedWithinDays: 300 }, seed).verdicts["noCliff"]!.verdict).toBe("holds");
    }
  });

  it("control: issued over 300 days and renewed 30 days ahead, none expire", () => {
    for (const seed of seeds) {
      expect(run({ issuedWithinDays: 300, leadDays: 30 }, seed).verdicts["noOutage"]!.verdict).toBe("holds");
    }
  });

  it("lead time alone is enough only when it's longer than the repair", () => {
    expect(run({ leadDays: 30 }, 1).verdicts["noOutage"]!.verdict).toBe("holds");
    expect(run({ leadDays: 30, repairDays: 31 }, 1).metrics["peakExpired"]).toBe(100);
  });
});

describe("the quantile formula", () => {
  it("matches the run, allowing for noise and the two-hour retry interval", () => {
    const cases: readonly Record<string, number>[] = [
      { issuedWithinDays: 30, repairDays: 5 },
      { issuedWithinDays: 30, repairDays: 5, failuresToNotice: 400 },
      { issuedWithinDays: 100, repairDays: 30, leadDays: 10 },
      { issuedWithinDays: 60, repairDays: 60, leadDays: 15, failuresToNotice: 100 },
    ];
    for (const values of cases) {
      for (const seed of seeds) {
        const { metrics } = run(values, seed);
        // Four standard errors of a 2,000-device proportion and of the quantile, plus 2 h out of 30 days.
        expect(Math.abs(metrics["peakExpired"]! - metrics["formula"]!), JSON.stringify(values)).toBeLessThan(5);
        expect(metrics["formula"]).toBeGreaterThan(10);
      }
    }
  });
});

it("rejects inconsistent parameters with a clear error", () => {
  expect(() => run({ lifetimeDays: 30, issuedWithinDays: 30 }, 1)).toThrow("0 plus 30 days doesn't fit in 30");
});

it("the figure starts shortly before the first renewals are due", () => {
  const chart = certificateCliff.picture({}, 1, { values: { issuedWithinDays: 300 }, name: "spread" });
  if (chart.kind !== "time-series") throw new Error("Expected a time series.");
  expect(chart.x[0]).toBe(360 * 86_400);
  expect(chart.description).toMatch(/^The failure is noticed on day 365\.0; at the peak, 100\.0%.*Spread: the failure/);
  for (const { series } of chart.panels) for (const { values } of series) expect(values.length).toBe(chart.x.length);
});
