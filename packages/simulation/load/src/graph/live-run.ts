import type { Microseconds } from "@fieldbook/kernel";
import type { Action } from "./action.ts";
import type { CustomBackoff } from "./clients/custom-backoff.ts";
import type { ServiceGraph } from "./declaration.ts";
import type { GraphRun } from "./graph-run.ts";
import { Run } from "./run.ts";
import type { AttemptObserver } from "./served-attempt.ts";

export interface SimulationOptions {
  /** The length of a time slice in µs. Default: a round value that gives at most 300 slices. */
  readonly slice?: Microseconds;
  /** Traces one request in this many. Default: 0, for none. */
  readonly traceEvery?: number;
  /** Replaces every declared backoff. The declared `attempts` and `budget` still apply. */
  readonly ownBackoff?: CustomBackoff;
  /** Whether to record per-instance metrics. */
  readonly perInstance?: boolean;
  /** Whether to record `GraphRun.telemetry`. Its memory grows with the number of requests in six slices. */
  readonly telemetry?: boolean;
  /** Whether to record `GraphRun.failureOrigins`. */
  readonly failureOrigins?: boolean;
  /** Called for every attempt that an instance finishes or rejects. */
  readonly onServed?: AttemptObserver;
  /** Operator actions to apply during the run. */
  readonly actions?: readonly Action[];
}

/** A run that can be paused, inspected, and acted on. */
export interface LiveRun {
  readonly now: Microseconds;
  /** @throws GraphError if the action doesn't match the graph or starts in the past. */
  act(action: Action): void;
  /** Runs up to a time, excluding events at exactly that time. */
  continueTo(until: Microseconds): void;
  /** Returns the results so far. Unfinished slices are empty, and the series fill in as the run continues. */
  look(): GraphRun;
  /** Runs to the end. */
  finish(): GraphRun;
}

/**
 * Like `startGraph`, but for a graph and actions that are already validated. A page that uses it avoids loading the
 * validation code, which is a third of the simulator.
 */
export function startCheckedGraph(graph: ServiceGraph, seed: number, options: SimulationOptions = {}): LiveRun {
  const {
    slice = roundSlice(graph.duration),
    traceEvery = 0,
    actions = [],
    ownBackoff,
    perInstance,
    telemetry,
    onServed,
  } = options;
  const warmUp = typeof graph.warmUp === "number" ? graph.warmUp : undefined;
  const run = new Run(graph, seed, {
    slice,
    traceEvery,
    actions,
    ownBackoff,
    perInstance,
    telemetry,
    onServed,
    warmUp,
    failureOrigins: options.failureOrigins,
  });
  return {
    get now() {
      return run.now;
    },
    act: (action) => run.act(action),
    continueTo: (until) => run.continueTo(until),
    look: () => run.snapshot(),
    finish: () => run.run([]),
  };
}

const maxSlices = 300;

/** Returns 1, 2, or 5 times a power of ten, in ms. */
export function roundSlice(duration: Microseconds): Microseconds {
  const minSlice = duration / maxSlices;
  for (let power = 1_000; ; power *= 10) {
    for (const factor of [1, 2, 5]) if (factor * power >= minSlice) return factor * power;
  }
}
