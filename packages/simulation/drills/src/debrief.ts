import { formatClock, minute } from "./clock.ts";
import { describeBest, describeFixDurability, formatHeadline } from "./debrief-text.ts";
import type { Answer, Drill, Explanation } from "./drill.ts";
import type { ChartedOutcome, Outcomes, SingleOutcome } from "./outcomes.ts";
import { computeImpact, computeMargin, computeOutcome, getWaitingOutcome, wins } from "./outcomes.ts";
import type { Progress } from "./progress.ts";
import { toGraphActions } from "./progress.ts";
import type { Simulation } from "./simulation.ts";
import { listScalingEvents } from "./telemetry/telemetry.ts";
import type { TimelineEntry } from "./timeline.ts";
import { buildTimeline } from "./timeline.ts";
import type { Traffic } from "./traffic.ts";
import { computeSuccessRate, toStatus } from "./traffic.ts";

/** An outcome with its action's name, such as "Restart orders" or "Wait". */
export interface NamedOutcome extends SingleOutcome {
  readonly name: string;
  readonly wins: boolean;
}

/** The result of a drill, except for each action's score, which needs replays. */
export interface Debrief {
  readonly actual: ChartedOutcome;
  readonly won: boolean;
  /** The result in one or two sentences. */
  readonly headline: string;
  /** Whether the fix will hold, in a sentence or two. */
  readonly lasting: string;
  readonly timeline: readonly TimelineEntry[];
  /** The best response found two minutes after the page: one action, two actions, or waiting. */
  readonly best: NamedOutcome;
  readonly bestAt: string;
  readonly bestSummary: string;
  readonly waiting: NamedOutcome;
  /** Traffic with the best response and with no action. */
  readonly traffic: { readonly best: Traffic; readonly waiting: Traffic };
  /** The outcome of each action on its own, best first. */
  readonly single: readonly NamedOutcome[];
  /** Minutes after the page during which the status page didn't match what customers saw. */
  readonly inaccurateStatusMinutes: number;
  /** In the drill's currency. */
  readonly lostRevenue: number;
  readonly answer: Answer;
  readonly correctAnswer: Answer;
  readonly explanation: Explanation;
}

const getActionName = ({ actions }: Drill, id: string | undefined): string =>
  actions.find((action) => action.id === id)?.name ?? "Wait";

/** Returns the outcome of each action on its own, best first. */
export const listSingleOutcomes = (drill: Drill, outcomes: Outcomes): readonly NamedOutcome[] =>
  outcomes.single.map((outcome) => ({
    ...outcome,
    name: getActionName(drill, outcome.id),
    wins: wins(outcome, outcomes),
  }));

/** Picks up to ten outcomes for a table: each verb's best if it beats waiting, then waiting, then the worst. */
export function selectNotableOutcomes(drill: Drill, stored: Outcomes): readonly NamedOutcome[] {
  const singles = listSingleOutcomes(drill, stored);
  if (!drill.palette) return singles;
  const waiting = computeImpact(getWaitingOutcome(stored));
  const getVerb = ({ id }: NamedOutcome): string | undefined => id?.split(":")[0];
  const keepFirstPerVerb = (outcomes: readonly NamedOutcome[]): readonly NamedOutcome[] =>
    outcomes.filter((outcome) => outcomes.find((other) => getVerb(other) === getVerb(outcome)) === outcome);
  const better = keepFirstPerVerb(
    singles.filter((outcome) => computeImpact(outcome) < waiting - computeMargin(waiting)),
  );
  const worse = keepFirstPerVerb(
    singles.filter((outcome) => computeImpact(outcome) > waiting + computeMargin(waiting)).toReversed(),
  );
  return [...better.slice(0, 6), singles.find(({ id }) => id === undefined)!, ...worse.slice(0, 3).toReversed()];
}

function findBestOutcome(drill: Drill, outcomes: Outcomes): NamedOutcome {
  if (outcomes.response === undefined) return listSingleOutcomes(drill, outcomes)[0]!;
  const { ids, ...outcome } = outcomes.response;
  const [id, second] = ids;
  const followUp =
    second === undefined ? "" : `, then ${getActionName(drill, second).replace(/^./, (c) => c.toLowerCase())}`;
  return {
    ...outcome,
    ...(id !== undefined && { id }),
    name: getActionName(drill, id) + followUp,
    wins: wins(outcome, outcomes),
  };
}

/** Summarizes a finished drill. Pass the `simulation` that ran it, so that it can be continued. */
export function buildDebrief(
  drill: Drill,
  progress: Progress,
  outcomes: Outcomes,
  simulation: Pick<Simulation, "runTo">,
): Debrief {
  const single = listSingleOutcomes(drill, outcomes);
  const { steps, answer = 0 } = progress;
  const scaling = listScalingEvents(simulation.runTo(drill.ends, toGraphActions(steps)));
  const actual = computeOutcome(drill, steps, simulation);
  const best = findBestOutcome(drill, outcomes);
  const bestAt = formatClock(drill, outcomes.decidedAt);
  const waiting = single.find(({ id }) => id === undefined)!;
  const start = steps[0]?.at ?? Infinity;
  const earlierStart = start < outcomes.decidedAt ? formatClock(drill, start) : undefined;
  const won = wins(actual, outcomes);
  const { question, debrief } = drill;
  return {
    actual,
    won,
    headline: formatHeadline(drill, { actual, waiting, won }),
    lasting: describeFixDurability(drill, steps, actual),
    timeline: buildTimeline(drill, steps, actual.customers, scaling),
    best,
    bestAt,
    bestSummary: describeBest(drill, { actual, best, bestAt, waiting, earlierStart }),
    waiting,
    traffic: { best: outcomes.best, waiting: outcomes.waiting },
    single,
    inaccurateStatusMinutes: countInaccurateStatusMinutes(drill, progress, actual),
    lostRevenue: computeImpact(actual) * drill.worth,
    answer: question.answers[answer]!,
    correctAnswer: question.answers.find(({ isCorrect }) => isCorrect)!,
    explanation: debrief,
  };
}

/** Counts the minutes in which the status page didn't match the success rate. */
function countInaccurateStatusMinutes(
  { pagedAt, ends }: Drill,
  { statusUpdates }: Progress,
  { customers }: ChartedOutcome,
): number {
  let count = 0;
  for (let from = pagedAt; from < ends; from += minute) {
    const posted = statusUpdates.findLast(({ at }) => at <= from)?.status ?? 0;
    if (posted !== toStatus(computeSuccessRate(customers, from, from + minute))) count += 1;
  }
  return count;
}
