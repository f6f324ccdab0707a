import { formatPercent } from "@fieldbook/kernel/internal";
import { grouped } from "@fieldbook/check";
import type { Microseconds } from "@fieldbook/kernel";
import { formatClock, minute } from "./clock.ts";
import { getRateName } from "./debrief-text.ts";
import type { Drill, PlayerAction } from "./drill.ts";
import type { ChartedOutcome } from "./outcomes.ts";
import { computeImpact } from "./outcomes.ts";
import type { Plan } from "./progress.ts";
import type { Pausable } from "./replays.ts";
import { Replays } from "./replays.ts";
import { slice } from "./simulation.ts";
import { findExpiryTime } from "./timeline.ts";
import { computeSuccessRate } from "./traffic.ts";

/** An action, scored by replaying the drill without it. */
export interface ScoredStep {
  readonly at: string;
  readonly time: Microseconds;
  readonly name: string;
  readonly done: string;
  /** Failures that the action prevented. Negative if it caused more. */
  readonly saved: number;
  /** The impact in the replay without it. */
  readonly impactWithout: number;
  /** An escalation that only asks a question is "not scored", because a replay can't measure what the player learned. */
  readonly effect: "helped" | "worsened" | "no effect" | "not scored";
  readonly verdict:
    | "Ended the outage"
    | "Prevented the outage"
    | "Prevented a repeat"
    | "Helped"
    | "Not enough"
    | "No effect"
    | "Made it worse"
    | "Got information"
    | "No reply in time";
  readonly takes: Microseconds;
  /** A short summary of the replay. */
  readonly because: string;
}

export interface Scores {
  readonly steps: readonly ScoredStep[];
  /** Time from the page to the first action that helped, or `undefined` if none did. */
  readonly timeToMitigate?: Microseconds;
}

/** The run with an action, and the replay that it's compared with. */
interface Comparison {
  readonly actual: ChartedOutcome;
  readonly without: ChartedOutcome;
  /** Whether the replay also leaves out every later action. */
  readonly isTruncated: boolean;
}

const computeAvoidedImpact = ({ actual, without }: Comparison): number =>
  computeImpact(without) - computeImpact(actual);

/** Reports whether the two runs differ, in the same direction as their totals, within a minute of the action's effect. */
function isImmediate({ at, action }: Plan[number], comparison: Comparison, noise: number): boolean {
  const countServed = ({ customers }: ChartedOutcome): number =>
    customers.served.slice(at / slice, (at + action.ready + minute) / slice).reduce((sum, count) => sum + count, 0);
  const gained = countServed(comparison.actual) - countServed(comparison.without);
  return Math.sign(computeAvoidedImpact(comparison)) * gained >= noise / 2;
}

/** Replays a drill once for each action, leaving that action out. */
export function* scoreSteps(
  drill: Drill,
  steps: Plan,
  actual: ChartedOutcome,
  waiting: ChartedOutcome,
): Pausable<Scores> {
  const replays = new Replays(drill, 1, [
    [[], waiting],
    [steps, actual],
  ]);
  // The smallest difference that isn't noise.
  const noise = Math.max(50, computeImpact(waiting) / 100);
  const comparisons = yield* compareSteps(replays, steps, noise);
  const otherSeeds = [2, 3].map((seed) => new Replays(drill, seed));
  const effects: ScoredStep["effect"][] = [];
  for (const [index, comparison] of comparisons.entries()) {
    effects.push(yield* classifyStep(steps, index, comparison, otherSeeds, noise));
  }
  const decisive = comparisons.findLastIndex(
    ({ without }, index) =>
      actual.over !== undefined && effects[index] === "helped" && (without.over ?? Infinity) >= actual.over + minute,
  );
  const scored: ScoredStep[] = [];
  for (const [index, { at, action }] of steps.entries()) {
    const comparison = comparisons[index]!;
    const effect = effects[index]!;
    const step: ScoredStep = {
      at: formatClock(drill, at),
      time: at,
      name: action.name,
      done: action.done,
      saved: computeAvoidedImpact(comparison),
      impactWithout: computeImpact(comparison.without),
      effect,
      takes: action.takes,
      ...(scoreWithoutReplay(drill, steps[index]!) ?? {
        verdict: getVerdict(drill, effect, actual, index === decisive),
        because: describeStep(drill, steps, index, comparison) + describeTotal(drill, comparison, effect, noise),
      }),
    };
    const mayPreventRepeat = effect === "no effect" && actual.nextNight !== undefined && actual.relapses !== true;
    const without = mayPreventRepeat ? yield* replays.nextNight(steps.toSpliced(index, 1)) : undefined;
    scored.push(without?.relapses === true ? creditNextNight(drill, step, actual, without) : step);
  }
  const mitigation = scored[effects.indexOf("helped")];
  return { steps: scored, ...(mitigation !== undefined && { timeToMitigate: mitigation.time - drill.pagedAt }) };
}

/** Pairs the player's run with a replay for each action. */
function* compareSteps(replays: Replays, steps: Plan, noise: number): Pausable<readonly Comparison[]> {
  const actual = yield* replays.outcomeAtHandoff(steps);
  const waiting = computeImpact(yield* replays.outcomeAtHandoff([]));
  const comparisons: Comparison[] = [];
  for (const index of steps.keys()) {
    comparisons.push({
      actual,
      without: yield* replays.outcomeAtHandoff(steps.toSpliced(index, 1)),
      isTruncated: false,
    });
  }
  if (
    comparisons.some((comparison) => computeAvoidedImpact(comparison) >= noise) ||
    waiting - computeImpact(actual) < noise
  )
    return comparisons;
  // Two fixes can each cover for the other. The credit then goes to the one that came first.
  let first = 0;
  while (waiting - computeImpact(yield* replays.outcomeAtHandoff(steps.slice(0, first + 1))) < noise) first += 1;
  const truncated = { actual, without: yield* replays.outcomeAtHandoff(steps.slice(0, first)), isTruncated: true };
  return computeAvoidedImpact(truncated) >= noise ? comparisons.with(first, truncated) : comparisons;
}

function* classifyStep(
  steps: Plan,
  index: number,
  comparison: Comparison,
  otherSeeds: readonly Replays[],
  noise: number,
): Pausable<ScoredStep["effect"]> {
  if (isQuestionOnly(steps[index]!.action)) return "not scored";
  const prevented = computeAvoidedImpact(comparison);
  if (Math.abs(prevented) < noise) return "no effect";
  // Near a tipping point, any disturbance can change the outcome by chance. An effect that shows up only later has to
  // reproduce with other seeds.
  const isCertain = comparison.isTruncated || isImmediate(steps[index]!, comparison, noise);
  for (const replays of isCertain ? [] : otherSeeds) {
    const difference =
      computeImpact(yield* replays.outcomeAtHandoff(steps.toSpliced(index, 1))) -
      computeImpact(yield* replays.outcomeAtHandoff(steps));
    if (Math.sign(prevented) * difference < noise) return "no effect";
  }
  return prevented > 0 ? "helped" : "worsened";
}

/** Credits an action that changed nothing tonight, because the next night goes much worse without it. */
function creditNextNight(drill: Drill, step: ScoredStep, actual: ChartedOutcome, without: ChartedOutcome): ScoredStep {
  const next = `Without it, the next night has ${grouped(without.nextNight!)} ${drill.lost} instead of ${grouped(actual.nextNight!)}.`;
  return { ...step, effect: "helped", verdict: "Prevented a repeat", because: `${step.because} ${next}` };
}

const isQuestionOnly = ({ opens, does }: PlayerAction): boolean => opens !== undefined && does.length === 0;

/** Returns the verdict for an action that didn't touch production, or `undefined` for any other. */
function scoreWithoutReplay(
  drill: Drill,
  { at, action }: Plan[number],
): Pick<ScoredStep, "verdict" | "because"> | undefined {
  if (action.noOp !== undefined) return { verdict: "No effect", because: `${action.noOp} Nothing changed.` };
  if (!isQuestionOnly(action)) return undefined;
  const ready = at + action.ready;
  if (ready >= drill.ends) return { verdict: "No reply in time", because: "You handed off before they replied." };
  const because = `They replied at ${formatClock(drill, ready)}. Escalating isn't scored, because its value is in what you decide next.`;
  return { verdict: "Got information", because };
}

function getVerdict(
  { pagedAt }: Drill,
  effect: ScoredStep["effect"],
  { over: recoveryTime }: ChartedOutcome,
  isDecisive: boolean,
): ScoredStep["verdict"] {
  if (effect !== "helped") return effect === "worsened" ? "Made it worse" : "No effect";
  if (recoveryTime === undefined) return "Not enough";
  if (!isDecisive) return "Helped";
  return recoveryTime === pagedAt ? "Prevented the outage" : "Ended the outage";
}

/** Describes what happened to customers around an action. */
function describeStep(drill: Drill, steps: Plan, index: number, { actual, without, isTruncated }: Comparison): string {
  const { at, action } = steps[index]!;
  const ready = at + action.ready;
  const name = getRateName(drill);
  const measureSuccessRate = ({ customers }: ChartedOutcome, from: Microseconds, to = from + minute): number =>
    computeSuccessRate(customers, from, Math.min(to, drill.ends));
  const formatRate = (...period: Parameters<typeof measureSuccessRate>): string =>
    formatPercent(1 - measureSuccessRate(...period));
  const replay = isTruncated ? "without it or your later actions" : "without it";
  const expiry = findExpiryTime(steps, index) ?? Infinity;
  const isRelapse =
    expiry + 2 * minute <= drill.ends &&
    measureSuccessRate(actual, expiry + minute) < measureSuccessRate(actual, expiry - minute) - 0.1;
  return [
    measureSuccessRate(actual, at, ready) < measureSuccessRate(without, at, ready) - 0.1 &&
      `While it ran, ${name} was ${formatRate(actual, at, ready)} instead of ${formatRate(without, at, ready)}.`,
    ready + minute > drill.ends
      ? "It took effect too late to measure before the handoff."
      : `In the minute after it took effect at ${formatClock(drill, ready)}, ${name} was ${formatRate(actual, ready)}, compared with ${formatRate(without, ready)} in a replay ${replay}.`,
    expiry < drill.ends &&
      `It expired at ${formatClock(drill, expiry)}${isRelapse ? `, and ${name} rose from ${formatRate(actual, expiry - minute)} to ${formatRate(actual, expiry + minute)}` : ""}.`,
  ]
    .filter((sentence) => sentence !== false)
    .join(" ");
}

/** Describes an action's total impact, starting with a space. */
function describeTotal(drill: Drill, comparison: Comparison, effect: ScoredStep["effect"], noise: number): string {
  const { actual, without } = comparison;
  const lost = actual.ordersLost - without.ordersLost;
  const orders = lost > 0 ? ` It lost ${grouped(lost)} committed orders.` : "";
  if (effect === "no effect") {
    return Math.abs(computeAvoidedImpact(comparison)) < noise
      ? ` It made no measurable difference to tonight's total.${orders}`
      : ` The difference in totals is just noise: it doesn't reproduce with other random traffic.${orders}`;
  }
  const failed = actual.turnedAway - without.turnedAway;
  return ` In total, it ${failed < 0 ? "prevented" : "added"} ${grouped(Math.abs(failed))} ${drill.lost}.${orders}`;
}
