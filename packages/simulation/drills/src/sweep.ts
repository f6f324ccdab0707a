import type { Microseconds } from "@fieldbook/kernel";
import { listVariants } from "./attempts.ts";
import { minute } from "./clock.ts";
import type { Drill } from "./drill.ts";
import type { ChartedOutcome, DrillOutcome, Outcomes } from "./outcomes.ts";
import { holds, computeImpact, computeMargin, computeOutcome } from "./outcomes.ts";
import type { Plan } from "./progress.ts";
import { toGraphActions } from "./progress.ts";
import { Simulation } from "./simulation.ts";

/** Returns the time at which a quick responder acts: a minute to acknowledge the page and a minute to look. */
const getDecisionTime = ({ pagedAt }: Drill): Microseconds => pagedAt + 2 * minute;

/** Returns the plan that takes these actions back to back. */
export function buildPlan(drill: Drill, ids: readonly string[]): Plan {
  let at = getDecisionTime(drill);
  return ids.map((id) => {
    const step = { at, action: drill.actions.find((action) => action.id === id)! };
    at += step.action.takes;
    return step;
  });
}

/** Returns a key that's the same for plans with the same effect, such as two that do nothing. */
export function computeEffectKey({ graph }: Drill, plan: Plan): string {
  const ended = new Map<number, Microseconds>();
  const others: unknown[] = [];
  const actions = toGraphActions(plan);
  for (const [index, action] of actions.entries()) {
    // Turning off load shedding does nothing unless something was shed before it.
    if (action.at >= graph.duration || (index === 0 && action.kind === "shed" && action.share === 0)) continue;
    if (action.kind === "end-incident") {
      ended.set(action.incident, Math.min(action.at, ended.get(action.incident) ?? Infinity));
    } else {
      // An action's index seeds its randomness.
      others.push([index, action]);
    }
  }
  const losses = plan.flatMap(({ at, action }) => (action.loses === undefined ? [] : [at, action.id]));
  return JSON.stringify([[...ended].toSorted(([a], [b]) => a - b), others, losses]);
}

/** Returns a function that runs plans with one seed. Plans with the same effect share a run. */
export function createPlanRunner(drill: Drill, seed = 1, run = computeOutcome): (plan: Plan) => ChartedOutcome {
  const outcomes = new Map<string, ChartedOutcome>();
  return (plan) => {
    const effect = computeEffectKey(drill, plan);
    if (!outcomes.has(effect)) outcomes.set(effect, run(drill, plan, new Simulation(drill, seed, false)));
    return outcomes.get(effect)!;
  };
}

interface Candidate {
  readonly ids: readonly string[];
  readonly outcome: ChartedOutcome;
}

/** How many of the best actions are tried in pairs. Each has a different verb. */
const maxPaired = 4;

/** Ranks outcomes: a lasting recovery first, then a temporary one, then none. */
const rank = (outcome: DrillOutcome): number => (holds(outcome) ? 0 : outcome.over === undefined ? 2 : 1);

/** Finds the best response. Each extra action must improve the result by more than the noise margin. */
function findBestResponse(single: readonly Candidate[], tryIds: (ids: readonly string[]) => Candidate): Candidate {
  const waiting = single.find(({ ids }) => ids.length === 0)!;
  const noise = computeMargin(computeImpact(waiting.outcome));
  const helpful = single
    .filter(({ outcome }) => computeImpact(outcome) < computeImpact(waiting.outcome) - noise)
    .flatMap(({ ids }) => ids);
  const getVerb = (id: string): string => id.split(":")[0]!;
  const top = helpful
    .filter((id) => helpful.find((other) => getVerb(other) === getVerb(id)) === id)
    .slice(0, maxPaired);
  const pairs = top.flatMap((first) => top.filter((second) => second !== first).map((next) => tryIds([first, next])));
  const computeCost = ({ ids, outcome }: Candidate): number => computeImpact(outcome) + ids.length * noise;
  return [...single, ...pairs].toSorted(
    (a, b) => rank(a.outcome) - rank(b.outcome) || computeCost(a) - computeCost(b),
  )[0]!;
}

function withoutTraffic(charted: ChartedOutcome): DrillOutcome {
  const { customers: _, ...outcome } = charted;
  return outcome;
}

function sweep(drill: Drill, seed: number, onAction: () => void): Outcomes {
  const run = createPlanRunner(drill, seed);
  const tryIds = (ids: readonly string[]): Candidate => ({ ids, outcome: run(buildPlan(drill, ids)) });
  const waiting = tryIds([]);
  const actions = drill.actions.map(({ id }) => {
    onAction();
    return tryIds([id]);
  });
  const single = [waiting, ...actions].toSorted((a, b) => computeImpact(a.outcome) - computeImpact(b.outcome));
  const best = drill.palette ? findBestResponse(single, tryIds) : single[0]!;
  return {
    decidedAt: getDecisionTime(drill),
    single: single.map(({ ids: [id], outcome }) => ({ ...(id !== undefined && { id }), ...withoutTraffic(outcome) })),
    ...(drill.palette && { response: { ids: best.ids, ...withoutTraffic(best.outcome) } }),
    best: best.outcome.customers,
    waiting: waiting.outcome.customers,
  };
}

/** Runs every action on its own in every variant and looks for the best response. */
export function computeOutcomes(drill: Drill, seed = 1, onProgress?: (done: number, total: number) => void): Outcomes {
  const total = listVariants(drill).reduce((sum, { actions }) => sum + actions.length, 0);
  let done = 0;
  const [first, ...variants] = listVariants(drill).map((variant) =>
    sweep(variant, seed, () => onProgress?.((done += 1), total)),
  );
  return { ...first!, ...(variants.length > 0 && { variants }) };
}
