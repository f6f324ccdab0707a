import { describe, expect, it } from "vitest";
import { lintAlerts } from "../released/alert-lint.ts";
import { detectionMinutes, evaluateAlerts, resetMinutes, standardAlerts } from "../released/burn-alerts.ts";
import { createCounters } from "./counters.fixture.ts";
import { evaluateRanges } from "../promql/ranges.ts";
import { absent } from "../promql/time-series.ts";
import type { PrometheusRelease, RangeStart } from "./increase.ts";
import { budgetMinutes, budgetOf, burnRate } from "./objective.ts";
import type { Objective } from "./objective.ts";
import { countsOf } from "./records.ts";

const objective: Objective = { name: "shop", target: 0.999, days: 30 };
const alerts = standardAlerts(objective);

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
    expect(() => standardAlerts(invalid)).toThrow(field);
  });
});

describe("counter samples", () => {
  it("handle a reset and a failed scrape", () => {
    expect(countsOf({ total: [0, 10, 20, 5, 15], bad: [0, 0, NaN, 0, 1] })).toEqual({ total: 35, bad: 1 });
  });
});

describe("standard alerts", () => {
  it("use the SRE Workbook's burn rates for 30 days, and scale them for other windows", () => {
    expect(alerts.map(({ factor }) => Math.round(factor * 100) / 100)).toEqual([14.4, 6, 3, 1]);
    // 2% of a 7-day budget in one hour.
    expect(standardAlerts({ ...objective, days: 7 })[0]!.factor).toBeCloseTo(3.36, 9);
  });

  it.each([
    [1, [0.864, 2.16, 4.32, 4.32]],
    [0.1, [8.64, 21.6, 43.2, 43.2]],
    [0.02, [43.2, 108, 216, 216]],
    [0.01, [undefined, 216, 432, 432]],
    [0.003, [undefined, undefined, undefined, 1_440]],
  ])("detect an error rate of %s within %j minutes", (errorRate, expected) => {
    const times = alerts.map((alert) => detectionMinutes(objective, alert, errorRate));
    times.forEach((time, index) => {
      if (expected[index] === undefined) expect(time).toBeUndefined();
      else expect(time).toBeCloseTo(expected[index], 6);
    });
  });

  it("fire when the closed form predicts, and stop when the short window clears", () => {
    const samples = createCounters(600, 1_000, (minute) => (minute > 200 && minute <= 300 ? 0.1 : 0));
    const getFiringSpan = (release?: "2.51" | "3.0"): readonly number[] => {
      const { firing } = evaluateAlerts(objective, alerts, samples, release)[0]!;
      return [firing.indexOf(true), firing.lastIndexOf(true)];
    };
    const first = 200 + Math.ceil(detectionMinutes(objective, alerts[0]!, 0.1)!);
    const last = 300 + Math.floor(resetMinutes(objective, alerts[0]!, 0.1));
    expect(getFiringSpan()).toEqual([first, last]);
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

  it("accepts the older release names", () => {
    const samples = createCounters(200, 1_000, (minute) => (minute > 100 ? 0.1 : 0));
    const evaluateFiring = (release: PrometheusRelease | RangeStart): readonly boolean[] =>
      evaluateAlerts(objective, alerts, samples, release)[0]!.firing;
    expect(evaluateFiring("closed")).toEqual(evaluateFiring("2.0"));
    expect(evaluateFiring("open")).toEqual(evaluateFiring("3.0"));
  });
});

describe("lintAlerts", () => {
  it("accepts the standard alerts if there's enough traffic", () => {
    expect(lintAlerts(objective, alerts, 10_000)).toEqual([]);
  });

  it("reports alerts that can never fire", () => {
    const [finding] = lintAlerts({ ...objective, target: 0.9 }, alerts, 10_000);
    expect(finding).toMatchObject({ alert: "PageQuick", kind: "never-fires" });
    expect(finding!.mend).toContain("below 10");
  });

  it("reports traffic so low that one failure pages, and the minimum traffic needed", () => {
    const findings = lintAlerts(objective, alerts, 60).filter(({ kind }) => kind === "one-failure-pages");
    expect(findings.map(({ alert }) => alert)).toEqual(["PageQuick"]);
    expect(findings[0]!.mend).toContain("70 requests per hour");
    expect(lintAlerts(objective, alerts, 70)).toEqual([]);
  });

  it("reports a burn rate meant for a different period", () => {
    // The 30-day burn rate of 14.4, applied to a year.
    const findings = lintAlerts({ ...objective, days: 365 }, alerts, 10_000);
    expect(findings.map(({ alert, kind }) => `${alert} ${kind}`)).toEqual(
      ["PageQuick budget-share", "PageSlow budget-share"].slice(0, findings.length),
    );
    expect(findings[0]!.says).toContain("0.2%");
  });

  it("reports an alert with no short window", () => {
    const [finding] = lintAlerts(objective, [{ ...alerts[0]!, short: 60 }], 10_000);
    expect(finding!.kind).toBe("no-short-window");
  });
});
