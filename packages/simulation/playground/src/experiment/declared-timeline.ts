// Runs a graph as its file declares it, with every incident at its own time, as `fieldbook simulate` does.
import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { GraphRun, LiveRun, ServiceGraph } from "@fieldbook/load";
import { startCheckedGraph } from "@fieldbook/load";
import { sum } from "../numbers.ts";
import { computePeakRate } from "./normal-day.ts";
import type { Recording } from "./record-experiment.ts";
import { ExperimentError } from "./record-experiment.ts";

/** The totals of all sources in one run. */
export interface RequestCounts {
  readonly requests: number;
  readonly failed: number;
}

const maxRequests = 5_000_000;
const maxEvents = 100_000_000;
const maxSlices = 180;

export const timelineTooCostly =
  "The declared timeline is too costly to run here, so there's no verdict on it. Run it with fieldbook simulate.";

/** Closed-loop sources and jobs have no declared rate, so only a limit on events stops those. */
export function isTimelineTooCostly(graph: ServiceGraph): boolean {
  const rate = sum(Object.values(graph.sources).map(({ arrivals }) => computePeakRate(arrivals, graph) || 0));
  return (rate * graph.duration) / microsecondsPerSecond > maxRequests;
}

/** Starts the run with seed 1. Its slices are a whole number of seconds. */
export function startTimeline(graph: ServiceGraph): LiveRun {
  const slice = seconds(Math.ceil(graph.duration / seconds(maxSlices)));
  // Totals exclude the warm-up, which could hide an incident's failures.
  return startCheckedGraph({ ...graph, warmUp: 0 }, 1, { slice });
}

export function countRequests({ sources }: GraphRun): RequestCounts {
  const totals = Object.values(sources).map((source) => source.totals);
  return {
    requests: sum(totals.map(({ requests }) => requests)),
    failed: sum(totals.flatMap(({ failures }) => Object.values(failures))),
  };
}

/** Counts the requests that have no response when the run ends. */
export function countWaiting(run: GraphRun): number {
  const { requests, failed } = countRequests(run);
  return requests - failed - sum(Object.values(run.sources).map(({ totals }) => totals.successes));
}

/** A few requests are always in flight, so only a larger number is worth a sentence. */
export const describeWaiting = (waiting: number, requests: number): string =>
  waiting > 0.01 * requests ? `${formatExact(waiting)} more have no response yet.` : "";

/** Doesn't round, so that a count can be compared with the one from `fieldbook simulate`. */
export const formatExact = (count: number): string => String(count).replaceAll(/\B(?=(\d{3})+$)/g, ",");

export const describeCounts = ({ requests, failed }: RequestCounts): string =>
  `${formatExact(failed)} of ${formatExact(requests)} requests fail`;

/**
 * Records the whole timeline, with the call totals at the start and after each slice.
 *
 * @throws ExperimentError if it's too costly.
 */
export function recordTimeline(graph: ServiceGraph): Pick<Recording, "run" | "calls"> {
  if (isTimelineTooCostly(graph)) throw new ExperimentError(timelineTooCostly);
  const live = startTimeline(graph);
  const start = live.look();
  const calls = [start.calls];
  while (calls.length < start.slices) {
    live.continueTo(calls.length * start.slice);
    const snapshot = live.look();
    if (snapshot.handledEvents > maxEvents) throw new ExperimentError(timelineTooCostly);
    calls.push(snapshot.calls);
  }
  const run = live.finish();
  return { run, calls: [...calls, run.calls] };
}
