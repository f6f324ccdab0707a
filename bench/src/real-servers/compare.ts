import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import type { Metrics } from "./metrics.ts";
import { measureSeries } from "./metrics.ts";
import { scenarios, specialCases } from "./scenarios.ts";
import type { RealRun } from "./stored-runs.ts";

export const metricNames = ["goodput", "p99", "recovery", "backlog", "lag"] as const;

/** One metric of one scenario. A run that stayed down has a recovery time of Infinity. */
export interface Comparison {
  readonly scenario: string;
  readonly metric: keyof Metrics;
  readonly real: readonly number[];
  /** The simulated 5th, 50th, and 95th percentiles. */
  readonly low: number;
  readonly median: number;
  readonly high: number;
}

function simulate(graph: ServiceGraph, seed: number): Metrics {
  const { sources, queues: [queue] = [] } = simulateGraph(graph, seed, { slice: 1e6 });
  const { series, totals } = sources["users"]!;
  const metrics = measureSeries(graph, [...series.successes], [...series.failures], totals.latency.p99 / 1e6);
  return { ...metrics, ...(queue && { backlog: queue.maxBacklog, lag: queue.maxLag / 1e6 }) };
}

/** Simulates the graphs of real runs. Nothing is fitted. */
export const compare = (runs: readonly RealRun[], seeds: number): Comparison[] =>
  [...Map.groupBy(runs, ({ scenario }) => scenario)].flatMap(([scenario, real]) => {
    const simulated = Array.from({ length: seeds }, (_, seed) => simulate(scenarios[scenario]!, seed + 1));
    return metricNames
      .filter((metric) => metric in real[0]!)
      .map((metric) => {
        const read = (run: Metrics): number => run[metric] ?? Infinity;
        const at = (fraction: number): number => percentileOfUnsorted(simulated.map(read), 100 * fraction) ?? NaN;
        return { scenario, metric, real: real.map(read), low: at(0.05), median: at(0.5), high: at(0.95) };
      });
  });

/** Summarizes one metric. Errors are in seconds for recovery, and otherwise in percent of the real value. */
export function summarize(comparisons: readonly Comparison[], metric: keyof Metrics) {
  const rows = comparisons
    .filter((row) => row.metric === metric && !(row.scenario in specialCases))
    .flatMap((row) => row.real.map((value) => ({ ...row, value })));
  // A percentage of almost no goodput means nothing. Those runs count toward `sameOutcome`.
  const errors = rows
    .filter(({ value, median }) => Number.isFinite(value + median) && (metric !== "goodput" || median > 1))
    .map(({ value, median }) => Math.abs(value - median) * (metric === "recovery" ? 1 : 100 / value));
  return {
    runs: rows.length,
    inRange: rows.filter(({ low, value, high }) => low <= value && value <= high).length,
    sameOutcome: rows.filter(({ value, median }) => Number.isFinite(value) === Number.isFinite(median)).length,
    measured: errors.length,
    medianError: percentileOfUnsorted(errors, 50) ?? NaN,
    worstError: percentileOfUnsorted(errors, 100) ?? NaN,
  };
}
