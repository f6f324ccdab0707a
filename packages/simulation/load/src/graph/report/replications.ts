import type { ServiceGraph } from "../declaration.ts";
import type { GraphRun } from "../graph-run.ts";
import { simulateGraph } from "../simulate-graph.ts";
import type { KeyFigure } from "./key-figures.ts";
import { keyFigures, getPreferredDirection } from "./key-figures.ts";
import type { Estimate } from "../../statistics/estimate.ts";
import { estimateMean } from "../../statistics/estimate.ts";

/** A headline metric across independent runs. `value` is the mean. */
export interface ReplicatedFigure extends KeyFigure {
  /** The number of runs that had a value. */
  readonly runs: number;
  /** The half-width of the mean's 95% confidence interval (Student's t). NaN for fewer than two runs. */
  readonly halfWidth: number;
  /** The value for each seed, or NaN if that run had nothing to measure. */
  readonly values: readonly number[];
}

export interface Replications {
  /** The complete run for the first seed. */
  readonly first: GraphRun;
  readonly figures: readonly ReplicatedFigure[];
  /** The distinct warnings from all runs. */
  readonly warnings: readonly string[];
}

/**
 * Runs a graph with consecutive seeds from `first` and returns each headline metric with a 95% confidence interval.
 * The runs are independent, so the intervals only assume that the metrics are roughly normal.
 *
 * @param runs At least 1.
 * @throws GraphError listing every problem with the graph.
 */
export function replicateGraph(graph: ServiceGraph, first: number, runs: number): Replications {
  const run = simulateGraph(graph, first);
  const warnings = new Set(run.warnings);
  const metricsByRun = [keyFigures(run)];
  for (let next = 1; next < runs; next += 1) {
    const nextRun = simulateGraph(graph, first + next);
    for (const warning of nextRun.warnings) warnings.add(warning);
    metricsByRun.push(keyFigures(nextRun));
  }
  const metrics = metricsByRun[0]!.map((metric): ReplicatedFigure => {
    const values = metricsByRun.map(
      (runMetrics) => runMetrics.find((candidate) => isSame(candidate, metric))?.value ?? NaN,
    );
    const { mean, halfWidth, count } = estimateMean(values.filter((value) => Number.isFinite(value)));
    return { ...metric, value: mean, runs: count, halfWidth, values };
  });
  return { first: run, figures: metrics, warnings: [...warnings] };
}

const isSame = (a: KeyFigure, b: KeyFigure): boolean => a.about === b.about && a.id === b.id;

/** One metric with and without a change, over the same seeds. */
export interface ReplicatedChange {
  readonly control: ReplicatedFigure;
  readonly figure: ReplicatedFigure;
  /** Paired by seed. Both sides get the same requests, so shared noise cancels out. */
  readonly difference: Estimate;
}

/** Returns the metrics whose confidence interval for the difference excludes 0. */
export function replicatedChanges(
  metrics: readonly ReplicatedFigure[],
  control: readonly ReplicatedFigure[],
): readonly ReplicatedChange[] {
  return metrics.flatMap((metric) => {
    const baseline = control.find((candidate) => isSame(candidate, metric));
    if (baseline === undefined || (baseline.runs === 0 && metric.runs === 0)) return [];
    const differences = metric.values.map((value, run) => value - baseline.values[run]!);
    const difference = estimateMean(differences.filter((value) => Number.isFinite(value)));
    const isSignificant = difference.mean !== 0 && !(Math.abs(difference.mean) <= difference.halfWidth);
    if (!isSignificant) return [];
    const better = getPreferredDirection(metric, difference.mean, metrics, control);
    return [{ control: baseline, figure: { ...metric, better }, difference }];
  });
}
