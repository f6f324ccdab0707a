import type { Interval } from "./intervals.ts";
import { criticalValue } from "./intervals.ts";

/** A duration that may be right-censored. */
export interface Wait {
  readonly duration: number;
  /** False if it's still ongoing, so that the true duration exceeds `duration`. */
  readonly isFinished: boolean;
  /** Waits that end together, such as the commits in one deployment, count as one independent observation. */
  readonly group: number;
}

export interface WaitingTime extends Interval {
  /** Infinity if more than half are still ongoing. */
  readonly median: number;
  /** Infinity if there's no upper bound. */
  readonly high: number;
  readonly count: number;
  readonly open: number;
}

/** One step of the survival curve. `survival` is the fraction still waiting after it. */
interface Step {
  readonly duration: number;
  readonly ended: number;
  readonly atRisk: number;
  readonly survival: number;
}

/**
 * Computes the survival curve. Kaplan and Meier, "Nonparametric Estimation from Incomplete Observations", JASA 53
 * (1958).
 */
function buildSurvivalCurve(sorted: readonly Wait[]): readonly Step[] {
  const steps: Step[] = [];
  let survival = 1;
  for (let index = 0; index < sorted.length;) {
    const { duration } = sorted[index]!;
    const atRisk = sorted.length - index;
    let ended = 0;
    for (; sorted[index]?.duration === duration; index += 1) if (sorted[index]!.isFinished) ended += 1;
    if (ended === 0) continue;
    survival *= 1 - ended / atRisk;
    steps.push({ duration, ended, atRisk, survival });
  }
  return steps;
}

/**
 * Returns the cluster-robust standard error of the survival curve at a step. Williams, "Product-Limit Survival
 * Functions with Correlated Survival Times", Lifetime Data Analysis 1 (1995).
 */
function computeStandardError(
  at: Step | undefined,
  steps: readonly Step[],
  sorted: readonly Wait[],
  groups: number,
): number {
  if (at === undefined) return 0;
  const sums = new Map<number, number>();
  let stepIndex = 0;
  let hazard = 0;
  for (const { duration, isFinished, group } of sorted) {
    for (let step = steps[stepIndex]; step !== undefined && step.duration <= Math.min(duration, at.duration);) {
      hazard += step.ended / step.atRisk ** 2;
      stepIndex += 1;
      step = steps[stepIndex];
    }
    const contribution = isFinished && duration <= at.duration ? 1 / steps[stepIndex - 1]!.atRisk : 0;
    sums.set(group, (sums.get(group) ?? 0) + contribution - hazard);
  }
  const squares = [...sums.values()].reduce((sum, value) => sum + value * value, 0);
  return at.survival * Math.sqrt((squares * groups) / Math.max(1, groups - 1));
}

/**
 * Returns the median of censored durations, with its confidence interval. Woodruff, "Confidence Intervals for Medians
 * and Other Position Measures", JASA 47 (1952).
 *
 * @returns Undefined if there are no waits.
 */
export function estimateWaitingTime(waits: readonly Wait[]): WaitingTime | undefined {
  if (waits.length === 0) return undefined;
  const sorted = waits.toSorted((a, b) => a.duration - b.duration);
  const steps = buildSurvivalCurve(sorted);
  const findDurationAt = (fraction: number): number =>
    steps.find(({ survival }) => survival <= fraction + 1e-12)?.duration ?? Infinity;
  const median = findDurationAt(0.5);
  const open = waits.filter(({ isFinished }) => !isFinished).length;
  const groups = new Set(waits.map(({ group }) => group)).size;
  // Many waits may tie at the median, so also consider the step before it.
  const next = steps.findIndex(({ duration }) => duration === median);
  const nearbySteps = next === -1 ? [steps.at(-1)] : [steps[next - 1], steps[next]];
  const error = Math.max(
    ...nearbySteps.map((step) => computeStandardError(step, steps, sorted, groups)),
    0.5 / Math.sqrt(waits.length),
  );
  const margin = Math.min(criticalValue(groups) * error, 0.5);
  // With few observations, the shortest wait is still a lower bound, but there's no upper bound.
  const low = steps.length === 0 ? sorted[0]!.duration : findDurationAt(0.5 + margin);
  const high = margin < 0.5 ? findDurationAt(0.5 - margin) : Infinity;
  return { median, low: Math.min(low, median), high, count: waits.length, open };
}
