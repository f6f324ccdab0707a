import type { Microseconds } from "@fieldbook/kernel";
import { checkAction } from "./check/check-action.ts";
import { validateGraph } from "./check/check-graph.ts";
import type { ServiceGraph } from "./declaration.ts";
import type { GraphRun } from "./graph-run.ts";
import type { LiveRun, SimulationOptions } from "./live-run.ts";
import { roundSlice, startCheckedGraph } from "./live-run.ts";
import { mser5 } from "../statistics/warm-up.ts";
import type { Replay } from "./replay.ts";
import { Run } from "./run.ts";
import type { AttemptObserver } from "./served-attempt.ts";

/**
 * Runs a service graph. The same graph, seed, and options give the same run on every machine.
 *
 * A request takes about two events with one service and no network, plus two to four per call, each in amortized O(1).
 * Memory grows with the number of requests in progress, not with the total.
 *
 * @param seed An integer from 0 to 2^53 − 1.
 * @throws GraphError listing every problem with the graph.
 * @throws Error if the run's totals don't balance, which means that the simulator has a bug.
 * @example
 * const run = simulateGraph(readServiceGraph(yaml, "shop.yaml"), 1);
 * run.sources["shoppers"].totals.latency.p99; // in µs
 */
export function simulateGraph(input: ServiceGraph, seed: number, options: SimulationOptions = {}): GraphRun {
  const graph = validateGraph(input);
  const {
    slice = roundSlice(graph.duration),
    traceEvery = 0,
    actions = [],
    ownBackoff,
    perInstance,
    telemetry,
    onServed,
    failureOrigins,
  } = options;
  for (const action of actions) checkAction(action, graph, actions);
  const runOptions = { slice, traceEvery, actions, ownBackoff, perInstance, telemetry, onServed, failureOrigins };
  if (graph.warmUp !== "mser-5") return new Run(graph, seed, { ...runOptions, warmUp: graph.warmUp }).run([]);
  // Run it twice. The first run finds where the steady state starts.
  const first = new Run(graph, seed, { ...runOptions, traceEvery: 0, onServed: undefined }).run([]);
  const cutoffs = Object.values(first.sources).map(({ series }) => mser5([...series.latency.mean]));
  const cutoff = cutoffs.includes(undefined)
    ? Math.floor(first.slices / 2)
    : Math.max(...cutoffs.map((value) => value ?? 0));
  const warnings = cutoffs.includes(undefined)
    ? ["MSER-5 found no steady state: the mean of the run's second half is steadier than the mean of the whole run."]
    : [];
  return new Run(graph, seed, { ...runOptions, warmUp: cutoff * slice }).run(warnings);
}

/**
 * Starts a run that can be resumed after each action. The result matches `simulateGraph` with the same `actions`.
 *
 * @throws GraphError listing every problem with the graph.
 * @example
 * const live = startGraph(graph, 1);
 * live.continueTo(seconds(60));
 * live.act({ kind: "no-retries", service: "shop", at: seconds(60), until: seconds(120) });
 */
export function startGraph(input: ServiceGraph, seed: number, options: SimulationOptions = {}): LiveRun {
  const graph = validateGraph(input);
  const actions = [...(options.actions ?? [])];
  for (const action of actions) checkAction(action, graph, actions);
  const run = startCheckedGraph(graph, seed, options);
  return {
    get now() {
      return run.now;
    },
    act(action) {
      checkAction(action, graph, actions, run.now);
      actions.push(action);
      run.act(action);
    },
    continueTo: (until) => run.continueTo(until),
    look: () => run.look(),
    finish: () => run.finish(),
  };
}

/** Runs a single-service graph with predetermined requests, without validating the graph. */
export const replayGraph = (
  graph: ServiceGraph,
  slice: Microseconds,
  replay: Replay,
  onServed?: AttemptObserver,
): GraphRun => new Run(graph, 0, { slice, traceEvery: 0, replay, onServed }).run([]);
