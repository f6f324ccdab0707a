import { expect, test } from "vitest";
import type { AnyValues } from "../parameters.ts";
import type { TimeSeriesChart } from "../visualization.ts";
import { retryStorm } from "./retry-storm.ts";

const checkRecovery = (values: AnyValues, seed = 1): string =>
  retryStorm.run(values, seed).verdicts["recovers"]!.verdict;

function buildChart(values: AnyValues, comparison?: { values: AnyValues; name: string }): TimeSeriesChart {
  const chart = retryStorm.picture(values, 1, comparison);
  if (chart.kind !== "time-series") throw new Error(`Expected a time series; got ${chart.kind}.`);
  return chart;
}

test("the default run collapses, and its verdict gives the numbers", () => {
  const { verdicts, metrics } = retryStorm.run({}, 1);
  expect(verdicts["recovers"]).toMatchObject({ verdict: "violated" });
  expect(verdicts["recovers"]!.message).toMatch(/^goodput in the last minute is 0\.0 of \d+\.\d requests\/s offered; /);
  expect(metrics).toMatchObject({ goodput: 0, wastedShare: 100, secondsToRecover: 120 });
});

test("old links reproduce the numbers from the experiment's first engine", () => {
  const collectMetricValues = (values: AnyValues, seed: number): readonly number[] =>
    Object.values(retryStorm.run(values, seed).metrics);
  expect(collectMetricValues({}, 1)).toEqual([0, 100, 120, 3.994296577946768, 4.377862595419847]);
  expect(collectMetricValues({ policy: "budget" }, 2)).toEqual([79.71666666666667, 0, 40, 1, 1.1090225563909775]);
  expect(collectMetricValues({ policy: "budget", budget: 30, backoff: "exponential", capacity: 110 }, 3)).toEqual([
    81, 0.04113533525298231, 57, 1.000414937759336, 1.3041362530413625,
  ]);
  expect(collectMetricValues({ order: "lifo", queueBound: 200, dropsExpired: true }, 4)).toEqual([
    79.61666666666666, 0.020929259104227712, 0, 1.0002095118374188, 2.6670886075949367,
  ]);
  expect(collectMetricValues({ dropsExpired: true, workers: 100, timeoutMs: 300 }, 6)).toEqual([
    0.55, 99.46245316826845, 120, 3.9855527638190953, 4.088235294117647,
  ]);
});

test("recovers with no retries, a retry budget, a short queue, LIFO, or low load", () => {
  const cases: readonly AnyValues[] = [
    { policy: "none" },
    { policy: "budget" },
    { queueBound: 50 },
    { order: "lifo" },
    { offered: 20 },
    { retries: 0 },
    { dipSeconds: 0 },
  ];
  for (const values of cases) {
    expect(checkRecovery(values), JSON.stringify(values)).toBe("holds");
  }
});

test("every parameter changes the run, apart from the listed exceptions", () => {
  const changes: AnyValues[] = [
    { policy: "none" },
    { retries: 2 },
    { backoff: "exponential" },
    { backoffMs: 300 },
    { timeoutMs: 700 },
    { queueBound: 50 },
    { order: "lifo" },
    { dropsExpired: true },
    { offered: 70 },
    { capacity: 110 },
    { workers: 5 },
    { dipCapacity: 30 },
    { dipSeconds: 12 },
    { calmSeconds: 25 },
    { duration: 160 },
  ];
  const base = retryStorm.run({}, 1).traceHash;
  for (const change of changes) expect(retryStorm.run(change, 1).traceHash, JSON.stringify(change)).not.toBe(base);
  const withBudget = { policy: "budget" };
  const withBackoff = { backoff: "exponential" };
  for (const [fixed, change] of [
    [withBudget, { budget: 30 }],
    [withBudget, { burst: 50 }],
    [withBackoff, { backoffMaxMs: 150 }],
  ] as const) {
    const changed = retryStorm.run({ ...fixed, ...change }, 1).traceHash;
    expect(changed, JSON.stringify(change)).not.toBe(retryStorm.run(fixed, 1).traceHash);
  }
});

test("a retry budget caps peak amplification at 1 + budget, plus its burst over the window", () => {
  const { metrics } = retryStorm.run({ policy: "budget", budget: 20, burst: 1 }, 1);
  expect(metrics["peakAmplification"]).toBeGreaterThan(1.15);
  expect(metrics["peakAmplification"]).toBeLessThan(1.21);
});

test("incompatible values are rejected with a message", () => {
  expect(() => retryStorm.run({ duration: 80 }, 1)).toThrow("at least 90 s; got 80 s");
  expect(() => retryStorm.run({ dipCapacity: 120 }, 1)).toThrow("A dip can't raise capacity");
});

test("the figure shows the run, the labeled control, a per-second reference line, and the dip", () => {
  const { x, panels, spans, description } = buildChart(
    {},
    { values: { policy: "budget" }, name: "with a retry budget" },
  );
  expect(x.length).toBe(150);
  expect(panels.map((panel) => panel.title)).toEqual(["Goodput", "Attempts", "Queue"]);
  for (const { series } of panels) {
    expect(series.map(({ role }) => role)).toEqual(["control", "reference", "run"]);
    expect(series[0]!.label).toBe("with a retry budget");
    for (const { values } of series) expect(values.length).toBe(150);
  }
  expect(spans).toEqual([{ from: 20, to: 30, label: "capacity 40 of 100 requests/s" }]);
  expect(description).toContain("it doesn't recover within the run");
  expect(description).toMatch(/With a retry budget: .*it recovered \d+ s after the dip/);
  const goodput = panels[0]!.series.find(({ role }) => role === "run")!.values;
  expect(goodput.slice(-60)).toEqual(Array.from({ length: 60 }, () => 0));
});

test("without a dip or a control, there's no span or gray line", () => {
  const { panels, spans } = buildChart({ dipSeconds: 0 });
  expect(spans).toEqual([]);
  expect(panels.flatMap(({ series }) => series).some(({ role }) => role === "control")).toBe(false);
});
