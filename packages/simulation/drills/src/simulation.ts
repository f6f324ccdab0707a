import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { Action, GraphRun, LiveRun } from "@fieldbook/load";
import { startCheckedGraph } from "@fieldbook/load";
import { minute } from "./clock.ts";
import type { Drill } from "./drill.ts";
import { telemetryOptions } from "./telemetry/telemetry.ts";

/** The interval of every time series. */
export const slice = seconds(10);

const isSame = (a: Action | undefined, b: Action): boolean => JSON.stringify(a) === JSON.stringify(b);

/** A drill's simulation. When called again with the same earlier actions, it only runs the new minutes. */
export class Simulation {
  readonly #drill: Drill;
  readonly #seed: number;
  readonly #recordsTelemetry: boolean;
  #run: LiveRun | undefined;
  #applied: readonly Action[] = [];

  /** @param recordsTelemetry Pass false to skip telemetry, which is faster. */
  constructor(drill: Drill, seed = 1, recordsTelemetry = true) {
    this.#recordsTelemetry = recordsTelemetry;
    this.#drill = drill;
    this.#seed = seed;
  }

  /** Returns the run up to `time`. The result is only valid until the next call. */
  runTo(time: Microseconds, actions: readonly Action[]): GraphRun {
    const run = this.#runFor(time, actions);
    run.continueTo(time);
    return run.look();
  }

  /** Runs at most one minute toward `time` and returns whether it got there. */
  approach(time: Microseconds, actions: readonly Action[]): boolean {
    const run = this.#runFor(time, actions);
    const next = Math.min(time, run.now + minute);
    run.continueTo(next);
    return next === time;
  }

  /** Returns the time that the current run can resume from, or 0 if it has to restart. */
  resumeTime(time: Microseconds, actions: readonly Action[]): Microseconds {
    const run = this.#run;
    const applied = this.#applied;
    const canResume =
      run !== undefined &&
      run.now <= time &&
      applied.every((action, index) => isSame(actions[index], action)) &&
      actions.slice(applied.length).every(({ at }) => at >= run.now);
    return canResume ? run.now : 0;
  }

  #runFor(time: Microseconds, actions: readonly Action[]): LiveRun {
    const run = this.resumeTime(time, actions) > 0 ? this.#run : undefined;
    const applied = this.#applied;
    this.#applied = actions;
    if (run !== undefined) {
      for (const action of actions.slice(applied.length)) run.act(action);
      return run;
    }
    const options = this.#recordsTelemetry ? telemetryOptions : {};
    this.#run = startCheckedGraph(this.#drill.graph, this.#seed, { slice, ...options, actions });
    return this.#run;
  }
}

/**
 * The current simulation plus two that run ahead: one by a minute, and one through the action that the player is
 * considering. A run can't rewind, so the current one stays put in case the player chooses something else.
 */
export class SpeculativeSimulation {
  /** The current simulation first, then the others, most recently prepared first. */
  #simulations: readonly Simulation[];

  constructor(drill: Drill) {
    this.#simulations = [new Simulation(drill), new Simulation(drill), new Simulation(drill)];
  }

  runTo(time: Microseconds, actions: readonly Action[]): GraphRun {
    const current = findNearest(this.#simulations, time, actions) ?? this.#simulations[0]!;
    this.#simulations = [current, ...this.#simulations.filter((simulation) => simulation !== current)];
    return current.runTo(time, actions);
  }

  /** Runs at most one minute ahead and returns whether it reached `time`. */
  prepare(time: Microseconds, actions: readonly Action[]): boolean {
    const [current, ...others] = this.#simulations;
    const ahead = findNearest(others, time, actions) ?? others.at(-1)!;
    this.#simulations = [current!, ahead, ...others.filter((simulation) => simulation !== ahead)];
    return ahead.approach(time, actions);
  }
}

/** Returns the simulation closest to `time`, or `undefined` if all of them would have to restart. */
function findNearest(
  simulations: readonly Simulation[],
  time: Microseconds,
  actions: readonly Action[],
): Simulation | undefined {
  const from = simulations.map((simulation) => simulation.resumeTime(time, actions));
  const latest = Math.max(...from);
  return latest === 0 ? undefined : simulations[from.indexOf(latest)];
}
