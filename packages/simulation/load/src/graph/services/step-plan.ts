import type { KeyedRandom } from "@fieldbook/kernel";
import type { CallSite } from "../clients/call-site.ts";
import type { DurationSampler } from "../durations/duration-sampler.ts";
import type { Attempt } from "../records.ts";
import type { FieldCondition } from "../request-fields.ts";
import { matchesCondition } from "../request-fields.ts";
import { graphStreams } from "../streams.ts";

/** One step of serving a request: either work, or parallel calls of which some must respond. */
export type StepPlan = WorkPlan | CallPlan;

interface WorkPlan {
  readonly work: DurationSampler;
  readonly when: FieldCondition | undefined;
}

export interface CallPlan {
  readonly work: undefined;
  readonly when: FieldCondition | undefined;
  readonly sites: readonly CallSite[];
  readonly needed: number;
  /** Whether any of the calls is made by only a fraction of requests. */
  readonly isSampled: boolean;
  /** For a `one-of` step, the cumulative share of each call. */
  readonly thresholds?: readonly number[];
}

/** Deterministically decides which requests make a call that has a `share`. */
export class CallSampler {
  readonly #random: KeyedRandom;

  constructor(random: KeyedRandom) {
    this.#random = random;
  }

  /** @param position The call's index within its step. */
  #makesCall({ key }: Readonly<Attempt>, { share, index }: CallSite, position: number): boolean {
    return share === undefined || this.#random.unit(graphStreams.share, index, key + position) < share;
  }

  /** Returns the call that a request picks in a `one-of` step, or `undefined` if it skips the step. */
  #pick(
    { routeKey }: Readonly<Attempt>,
    sites: readonly CallSite[],
    thresholds: readonly number[],
  ): CallSite | undefined {
    const unit = this.#random.unit(graphStreams.oneOf, sites[0]!.index, routeKey);
    return sites.find((_, position) => unit < thresholds[position]!);
  }

  #makesAny(attempt: Readonly<Attempt>, { sites, thresholds }: CallPlan): boolean {
    if (thresholds !== undefined) return this.#pick(attempt, sites, thresholds) !== undefined;
    for (let position = 0; position < sites.length; position += 1)
      if (this.#makesCall(attempt, sites[position]!, position)) return true;
    return false;
  }

  sampleCalls(attempt: Readonly<Attempt>, { sites, isSampled, thresholds }: CallPlan): readonly CallSite[] {
    if (thresholds !== undefined) return [this.#pick(attempt, sites, thresholds)!];
    return isSampled ? sites.filter((site, position) => this.#makesCall(attempt, site, position)) : sites;
  }

  /** Returns the request's current step, skipping steps that don't apply to it or in which it makes no calls. */
  nextStep(attempt: Readonly<Attempt>, steps: readonly StepPlan[]): number {
    let next = attempt.step;
    for (let step = steps[next]; step !== undefined; step = steps[next]) {
      const applies = step.when === undefined || matchesCondition(attempt.fields, step.when);
      if (applies && (step.work !== undefined || !step.isSampled || this.#makesAny(attempt, step))) break;
      next += 1;
    }
    return next;
  }
}
