import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { ServiceGraph } from "@fieldbook/load";

/** The numbers that are compared for one run. Times are in the graph's seconds. */
export interface Metrics {
  /** Successes per second, from the first fault to the end. */
  readonly goodput: number;
  /** Over the whole run's successes. */
  readonly p99: number;
  /** From the first fault to the end of the last 5 s in which over 20% of requests failed. Null if it stayed down. */
  readonly recovery: number | null;
  /** The peaks of a message queue, if there is one. */
  readonly backlog?: number;
  readonly lag?: number;
}

/** A request's scheduled start and its end in seconds, and whether it succeeded. */
export type Request = readonly [start: number, end: number, isOk: boolean];

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
export const round = (value: number): number => Number(value.toFixed(3));

/** Computes the metrics from the successes and failures in each second. */
export function measureSeries(
  graph: ServiceGraph,
  good: readonly number[],
  bad: readonly number[],
  p99: number,
): Metrics {
  const start = Math.round(graph.incidents![0]!.at / 1e6);
  let last = start;
  for (let end = start + 1; end <= good.length; end += 1) {
    if (4 * sum(bad.slice(end - 5, end)) > sum(good.slice(end - 5, end))) last = end;
  }
  const goodput = round(sum(good.slice(start)) / (good.length - start));
  return { goodput, p99: round(p99), recovery: last > good.length - 5 ? null : last - start };
}

export function measureRequests(graph: ServiceGraph, requests: readonly Request[]): Metrics {
  const good = Array.from({ length: graph.duration / 1e6 }, () => 0);
  const bad = [...good];
  for (const [, end, isOk] of requests) (isOk ? good : bad)[Math.floor(end)]! += 1;
  const latencies = requests.filter(([, , isOk]) => isOk).map(([start, end]) => end - start);
  return measureSeries(graph, good, bad, percentileOfUnsorted(latencies, 99) ?? NaN);
}
