import type { RunInput } from "./run-input.ts";
import type { Run, RunOptions } from "./run.ts";
import type { Body } from "../network/message.ts";
import { guarded } from "../determinism/guard.ts";
import { Simulation } from "./simulation.ts";

/**
 * Runs nodes and clients in virtual time. The same input and seed produce the same trace hash on every JavaScript
 * engine. Node code can't access the real clock, randomness, or timers during the run.
 *
 * @throws SimulationError if a handler throws or an assertion fails, or if a fault refers to an unknown endpoint or
 * ends before it starts.
 */
export const simulate = <State extends object, Requests extends Body, Replies extends Body, Config>(
  input: RunInput<State, Requests, Replies, Config>,
  seed: number,
  options: RunOptions = {},
): Run => simulateResumable(input, seed, options).run;

/** A run that can be resumed. */
export interface ResumableRun {
  readonly run: Run;
  /**
   * Continues until in-flight messages arrive, mutating the nodes in `run`. Returns undefined if there were none.
   *
   * @throws SimulationError in the same cases as `simulate`.
   */
  drain(): Run | undefined;
}

/** Like `simulate`, but lets the caller drain in-flight messages afterward. */
export function simulateResumable<State extends object, Requests extends Body, Replies extends Body, Config>(
  input: RunInput<State, Requests, Replies, Config>,
  seed: number,
  options: RunOptions,
): ResumableRun {
  const [simulation, run] = guarded(() => {
    const instance = new Simulation(input, seed, options);
    return [instance, instance.run()] as const;
  });
  return { run, drain: () => guarded(() => simulation.drain(run)) };
}
