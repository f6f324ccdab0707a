import { describe, expect, it } from "vitest";
import { counterObjective } from "./counter-objective.ts";
import { createCounters } from "./counters.fixture.ts";
import { evaluateRanges } from "../promql/ranges.ts";
import { absent } from "../promql/time-series.ts";
import type { PrometheusRelease } from "./increase.ts";
import { budgetMinutes, budgetOf, burnRate } from "./objective.ts";
import type { Objective } from "./objective.ts";
import { counterNames, evaluateCase } from "./prometheus-cases.fixture.ts";
import { countsOf } from "./records.ts";
import { workbookAlerts } from "./service-objective.ts";

const objective: Objective = { name: "shop", target: 0.999, days: 30 };

describe("an error budget", () => {
  it("is the number of failures the target allows", () => {
    expect(budgetOf(objective, { total: 1_000_000, bad: 250 })).toMatchObject({ used: 250, isMet: true });
    expect(budgetOf(objective, { total: 1_000_000, bad: 250 }).left).toBeCloseTo(0.75, 9);
    expect(budgetOf(objective, { total: 1_000_000, bad: 1_500 }).left).toBeCloseTo(-0.5, 9);
    expect(budgetMinutes(objective)).toBeCloseTo(43.2, 9);
    expect(burnRate(objective, { total: 1_000, bad: 10 })).toBeCloseTo(10, 9);
  });

  it.each([
    [{ ...objective, target: 1 }, "target"],
    [{ ...objective, days: 0 }, "days"],
    [{ ...objective, name: "my shop" }, "name"],
  ])("rejects %j and names the invalid field", (invalid, field) => {
    expect(() => counterObjective(invalid, counterNames)).toThrow(field);
  });
});

describe("counter samples", () => {
  it("handle a reset and a failed scrape", () => {
    expect(countsOf({ total: [0, 10, 20, 5, 15], bad: [0, 0, NaN, 0, 1] })).toEqual({ total: 35, bad: 1 });
  });
});

describe("the SRE Workbook's alerts", () => {
  const listFactors = (days: number): readonly number[] =>
    workbookAlerts("shop", 0.999, days).flatMap(({ conditions }) => conditions.map(({ factor }) => factor));

  it("use its burn rates for 30 days, and scale them for other windows", () => {
    expect(listFactors(30)).toEqual([14.4, 6, 3, 1]);
    // 2% of a 7-day budget in one hour.
    expect(listFactors(7)[0]).toBeCloseTo(3.36, 9);
  });

  it("fire when the closed form predicts, and stop when the short window clears", () => {
    const errorRate = 0.1;
    const samples = createCounters(600, 1_000, (minute) => (minute > 200 && minute <= 300 ? errorRate : 0));
    const getFiringSpan = (release: PrometheusRelease): readonly number[] => {
      const { firing } = evaluateCase({ name: "an outage", samples }, release)[0]!;
      return [firing.indexOf(true), firing.lastIndexOf(true)];
    };
    const { long, short, above } = workbookAlerts("shop", 0.999, 30)[0]!.conditions[0]!;
    const first = 200 + Math.ceil((long * above) / errorRate);
    const last = 300 + Math.floor(short * (1 - above / errorRate));
    expect(getFiringSpan("2.0")).toEqual([first, last]);
    expect(getFiringSpan("2.51")).toEqual([first, last]);
    // Prometheus 3 excludes the first minute's increase from a window.
    expect(getFiringSpan("3.0")).toEqual([first, last - 1]);
  });
});

/** Evaluates `computeIncrease` at a given minute, for a counter with one sample per minute. */
function computeIncrease(
  samples: readonly number[],
  at: number,
  window: number,
  release: PrometheusRelease = "3.0",
): number {
  const times = Float64Array.from(samples.keys(), (index) => index * 60_000);
  const series = { labels: {}, times, values: Float64Array.from(samples) };
  const grid = { start: at * 60_000, step: 60_000, count: 1 };
  return evaluateRanges("increase", series, grid, { range: window * 60_000, offset: 0 }, release)[0]!;
}

describe("increase", () => {
  it("is exact if samples fill the window, and extrapolates otherwise", () => {
    const samples = [100, 110, 120, 130, 140, 150];
    expect(computeIncrease(samples, 5, 5)).toBe(50);
    expect(computeIncrease(samples, 3, 2)).toBe(20);
    // Through 2.55, the sample at the start counts. Since 3.0, the rest is extrapolated by a minute.
    expect(computeIncrease([100, 110, 110], 2, 2, "2.51")).toBe(10);
    expect(computeIncrease([100, 110, 110], 2, 2)).toBe(0);
    expect(computeIncrease(samples, 0, 5)).toBe(absent);
  });

  it("doesn't extrapolate below a counter value of 0", () => {
    expect(computeIncrease([0, 10, 20], 2, 60)).toBe(20);
    // It would have been 0 a minute before the first sample. Through 2.50 that whole minute counts, and later only
    // half.
    expect(computeIncrease([10, 20, 30], 2, 60, "2.0")).toBe(30);
    expect(computeIncrease([10, 20, 30], 2, 60, "2.51")).toBe(25);
    expect(computeIncrease([10, 20, 30], 2, 60)).toBe(25);
  });
});
