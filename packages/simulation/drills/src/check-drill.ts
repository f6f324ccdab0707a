import { pickVariant, listVariants } from "./attempts.ts";
import { formatClock, minute } from "./clock.ts";
import type { Drill } from "./drill.ts";
import type { DrillOutcome, Outcomes } from "./outcomes.ts";
import {
  computeImpact as impactOf,
  computeMargin,
  computeHandoffOutcome,
  getWaitingOutcome,
  wins,
} from "./outcomes.ts";
import type { Plan } from "./progress.ts";
import { computeOutcomes, buildPlan, createPlanRunner } from "./sweep.ts";

export interface PlanResult {
  readonly plan: Plan;
  /** Failed requests plus lost orders, up to the handoff. */
  readonly impact: number;
  /** Whether the service had recovered by the handoff. */
  readonly ends: boolean;
}

/** A reason that a drill is unfair, and how to fix it. */
export interface FairnessProblem {
  readonly message: string;
  readonly hint: string;
}

export interface Fairness {
  readonly waiting: PlanResult;
  /** Every plan that was tried, best first. */
  readonly results: readonly PlanResult[];
  readonly problems: readonly FairnessProblem[];
  /** For a palette drill, the names of the single actions that win each variant, and the size of its palette. */
  readonly sweeps: readonly { readonly winners: readonly string[]; readonly actions: number }[];
  readonly outcomes: Outcomes;
}

/** The largest fraction of a palette's actions that may win a drill on their own. */
const maxWinnerFraction = 0.2;

/** How long after the page each action is tried: immediately, after checking one panel, and late. */
const delays = [1, 2, 6].map((minutes) => minutes * minute);
/** How long after the page the first action of a pair is tried. */
const pairDelays = [1, 5].map((minutes) => minutes * minute);

const toPlanResult = (plan: Plan, outcome: DrillOutcome): PlanResult => ({
  plan,
  impact: impactOf(outcome),
  ends: outcome.over !== undefined,
});

/** Lists each action at several times, and each pair of actions back to back. */
function listPlans({ actions, pagedAt, ends }: Drill): readonly Plan[] {
  const single = delays.flatMap((after) => actions.map((action) => [{ at: pagedAt + after, action }]));
  const pairs = pairDelays.flatMap((after) =>
    actions.flatMap((first) =>
      actions
        .filter((second) => second !== first)
        .map((second) => [
          { at: pagedAt + after, action: first },
          { at: pagedAt + after + first.takes, action: second },
        ]),
    ),
  );
  return [[], ...single, ...pairs].filter((plan) => plan.every(({ at }) => at < ends));
}

/**
 * Tries every relevant plan for a drill and reports whether the drill is fair.
 *
 * @param onProgress Called after each plan.
 * @example
 * const { problems } = checkDrill(readDrill(yaml, "slow-search.drill.yaml"));
 */
export function checkDrill(
  drill: Drill,
  onProgress: (done: number, total: number) => void = () => undefined,
): Fairness {
  const outcomes = computeOutcomes(drill, 1, drill.palette ? onProgress : undefined);
  const variantResults = listVariants(drill).map((variant, index) => {
    const variantOutcomes = pickVariant(outcomes, index);
    return drill.palette ? checkPalette(variant, variantOutcomes) : checkCustomActions(variant, onProgress);
  });
  const { results } = variantResults[0]!;
  return {
    waiting: results[0]!,
    results: results.toSorted((a, b) => a.impact - b.impact),
    problems: variantResults.flatMap(({ problems }, index) =>
      problems.map(({ message, hint }) => ({
        message: variantResults.length > 1 ? `Variant ${index + 1}: ${message}` : message,
        hint,
      })),
    ),
    sweeps: variantResults.flatMap(({ sweeps }) => sweeps),
    outcomes,
  };
}

/** One variant's results, with waiting first in `results`. */
type VariantResult = Pick<Fairness, "results" | "problems" | "sweeps">;

function checkCustomActions(drill: Drill, onProgress: (done: number, total: number) => void): VariantResult {
  const plans = listPlans(drill);
  const run = createPlanRunner(drill, 1, computeHandoffOutcome);
  const results = plans.map((plan, index) => {
    const result = toPlanResult(plan, run(plan));
    onProgress(index + 1, plans.length);
    return result;
  });
  return {
    results,
    problems: drill.waits ? findWaitingProblems(drill, results) : findActionProblems(drill, results),
    sweeps: [],
  };
}

function checkPalette(drill: Drill, outcomes: Outcomes): VariantResult {
  const single = outcomes.single.flatMap(({ id, ...outcome }) =>
    id === undefined ? [] : { ...toPlanResult(buildPlan(drill, [id]), outcome), isWin: wins(outcome, outcomes) },
  );
  const { ids, ...best } = outcomes.response!;
  const waiting = toPlanResult([], getWaitingOutcome(outcomes));
  const results = [waiting, ...single, ...(ids.length > 1 ? [toPlanResult(buildPlan(drill, ids), best)] : [])];
  const winners = single.filter(({ isWin }) => isWin).map(getName);
  const sweeps = [{ winners, actions: single.length }];
  if (drill.waits) return { results, sweeps, problems: findWaitingProblems(drill, results) };
  const problems: FairnessProblem[] = [];
  if (!results.some(({ ends }) => ends)) {
    const hint = "Add causes to the change that's at fault, or a response that ends the fault.";
    problems.push({ message: "No action resolves the incident, and neither did the pairs that were tried.", hint });
  } else if (waiting.ends || waiting.impact < 2 * impactOf(best)) {
    problems.push(createTooMildProblem(waiting.impact, impactOf(best)));
  } else if (winners.length > maxWinnerFraction * single.length) {
    const message = `${winners.length} of ${single.length} single actions win, which is more than 20%.`;
    problems.push({
      message,
      hint: "Make the fault survive restarts, or set returns: true so that a fix has to last.",
    });
  }
  return { results, sweeps, problems };
}

const createTooMildProblem = (waiting: number, best: number): FairnessProblem => ({
  message: `Doing nothing has an impact of ${waiting}, and the best action still has an impact of ${best}.`,
  hint: "Make the incident last longer, or set waits: true if waiting is the lesson.",
});

function findActionProblems(drill: Drill, results: readonly PlanResult[]): readonly FairnessProblem[] {
  const [waiting, ...others] = results;
  const best = others.reduce((min, { impact }) => Math.min(min, impact), Infinity);
  const problems: FairnessProblem[] = [];
  if (waiting!.ends || waiting!.impact < 2 * best) problems.push(createTooMildProblem(waiting!.impact, best));
  // Single actions at their earliest time.
  const early = others.filter(({ plan }) => plan.length === 1 && plan[0]!.at === drill.pagedAt + delays[0]!);
  const mitigations = early.filter(
    ({ ends, impact }) => ends && impact < waiting!.impact - computeMargin(waiting!.impact),
  );
  if (mitigations.length === 0 && !others.some(({ ends }) => ends)) {
    problems.push({ message: "No action or pair of actions resolves the incident.", hint: "Add an action that does." });
  } else if (mitigations.length < 2) {
    const message = `Only ${mitigations.length === 0 ? "a pair of actions" : `"${getName(mitigations[0]!)}"`} resolves the incident with less impact than waiting.`;
    problems.push({ message, hint: "Add a second mitigation, so that players can find their own." });
  }
  if (early.every(({ impact }) => impact < waiting!.impact - computeMargin(waiting!.impact))) {
    problems.push({
      message: "Every action helps.",
      hint: "Add one that looks right but does no better than waiting.",
    });
  }
  return problems;
}

function findWaitingProblems(drill: Drill, results: readonly PlanResult[]): readonly FairnessProblem[] {
  const [waiting, ...others] = results;
  const problems: FairnessProblem[] = [];
  const better = others.find(({ impact }) => impact < waiting!.impact - computeMargin(waiting!.impact));
  if (better !== undefined) {
    const message = `Waiting is marked as correct and has an impact of ${waiting!.impact}, but ${describePlan(drill, better.plan)} has only ${better.impact}.`;
    problems.push({ message, hint: "Make the fix slower, or remove waits: true." });
  }
  if (!waiting!.ends)
    problems.push({ message: "The incident doesn't resolve on its own.", hint: "Make it end before the drill does." });
  if (others.every(({ impact }) => impact <= waiting!.impact + computeMargin(waiting!.impact))) {
    problems.push({
      message: "No action makes things worse.",
      hint: "Add one that looks right but causes more failures.",
    });
  }
  return problems;
}

const getName = ({ plan }: PlanResult): string => plan[0]!.action.name;

/** Formats a plan, such as "3:13 Restart orders, 3:15 Add servers". */
export const describePlan = (drill: Drill, plan: Plan): string =>
  plan.length === 0 ? "Wait" : plan.map(({ at, action }) => `${formatClock(drill, at)} ${action.name}`).join(", ");

/**
 * Counts the seeds for which waiting, the best action, and the worst action end the way they do with seed 1.
 *
 * @param fairness The results for seed 1.
 */
export function countMatchingSeeds(
  drill: Drill,
  { waiting, results }: Pick<Fairness, "waiting" | "results">,
  seeds: number,
  onProgress: (seed: number) => void = () => undefined,
): number {
  const single = results.filter(({ plan }) => plan.length === 1);
  const sampled = [waiting, ...single.slice(0, 1), ...single.slice(-1)];
  const first = sampled.map(({ ends }) => ends).join();
  let matches = 1;
  for (let seed = 2; seed <= seeds; seed += 1) {
    const run = createPlanRunner(drill, seed, computeHandoffOutcome);
    if (sampled.map(({ plan }) => run(plan).over !== undefined).join() === first) matches += 1;
    onProgress(seed);
  }
  return matches;
}
