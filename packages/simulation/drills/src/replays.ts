import type { Microseconds } from "@fieldbook/kernel";
import type { Drill } from "./drill.ts";
import type { ChartedOutcome } from "./outcomes.ts";
import { computeHandoffOutcome, withNextNight } from "./outcomes.ts";
import type { Plan } from "./progress.ts";
import { toGraphActions } from "./progress.ts";
import { Simulation } from "./simulation.ts";
import { computeEffectKey } from "./sweep.ts";

/** A computation that yields after each simulated minute, so that the caller can do something else in between. */
export type Pausable<Result> = Generator<undefined, Result>;

/** Replays a drill with one seed and no telemetry. Plans with the same effect share a run. */
export class Replays {
  readonly #drill: Drill;
  readonly #seed: number;
  /** Both are keyed by the plan's effect. */
  readonly #outcomes = new Map<string, ChartedOutcome>();
  readonly #simulations = new Map<string, Simulation>();

  /** @param cached Plans that have already been run with this seed. */
  constructor(drill: Drill, seed: number, cached: readonly (readonly [Plan, ChartedOutcome])[] = []) {
    this.#drill = drill;
    this.#seed = seed;
    for (const [plan, outcome] of cached) this.#outcomes.set(computeEffectKey(drill, plan), outcome);
  }

  /** Returns a plan's outcome at the handoff. */
  *outcomeAtHandoff(plan: Plan): Pausable<ChartedOutcome> {
    const effect = computeEffectKey(this.#drill, plan);
    if (!this.#outcomes.has(effect)) {
      this.#outcomes.set(effect, computeHandoffOutcome(this.#drill, plan, yield* this.#runTo(this.#drill.ends, plan)));
    }
    return this.#outcomes.get(effect)!;
  }

  /** Continues a plan's run through the next night. The drill must have one. */
  *nextNight(plan: Plan): Pausable<ChartedOutcome> {
    const actual = yield* this.outcomeAtHandoff(plan);
    if (actual.over === undefined || actual.nextNight !== undefined) return actual;
    return withNextNight(this.#drill, plan, actual, yield* this.#runTo(this.#drill.graph.duration, plan));
  }

  *#runTo(time: Microseconds, plan: Plan): Pausable<Simulation> {
    const effect = computeEffectKey(this.#drill, plan);
    const simulation = this.#simulations.get(effect) ?? new Simulation(this.#drill, this.#seed, false);
    // Only the next night resumes a run.
    if (this.#drill.returns !== undefined) this.#simulations.set(effect, simulation);
    const actions = toGraphActions(plan);
    while (!simulation.approach(time, actions)) yield;
    return simulation;
  }
}
