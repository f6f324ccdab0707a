import type { Microseconds } from "@fieldbook/kernel";
import type { GraphRun } from "@fieldbook/load";
import { Simulation, slice } from "./simulation.ts";
import type { Plan } from "./progress.ts";
import { toGraphActions } from "./progress.ts";
import type { Traffic } from "./traffic.ts";
import { getCustomerTraffic, findRecoveryTime, countFailedRequests } from "./traffic.ts";
import type { Drill } from "./drill.ts";

/** The result of a drill at the handoff. These field names are stored in `*.drill.json`. */
export interface DrillOutcome {
  /** Failed requests. */
  readonly turnedAway: number;
  /** Committed orders that were lost. */
  readonly ordersLost: number;
  /** When the service recovered, or `undefined` if it didn't. */
  readonly over?: Microseconds;
  /** Failed requests when the faults recurred the next night. */
  readonly nextNight?: number;
  /** Set if the service didn't recover on its own the next night. */
  readonly relapses?: true;
}

/** An outcome with the traffic needed to chart it. */
export interface ChartedOutcome extends DrillOutcome {
  readonly customers: Traffic;
}

/** The outcome of one action, taken right after checking one panel. */
export interface SingleOutcome extends DrillOutcome {
  /** The action's ID, or `undefined` for waiting. */
  readonly id?: string;
}

/** The outcome of each action on its own. It's the same for every player, so it's computed at build time. */
export interface Outcomes {
  readonly decidedAt: Microseconds;
  /** Sorted best first. */
  readonly single: readonly SingleOutcome[];
  /** The best response that was found, as action IDs run back to back. Default: the first of `single`. */
  readonly response?: DrillOutcome & { readonly ids: readonly string[] };
  /** Traffic after the best response and after waiting. */
  readonly best: Traffic;
  readonly waiting: Traffic;
  /** The outcomes of the drill's other variants. */
  readonly variants?: readonly Outcomes[];
}

/** Returns failed requests plus lost orders. */
export const computeImpact = ({ turnedAway, ordersLost }: DrillOutcome): number => turnedAway + ordersLost;

/** Differences in impact smaller than this are noise. */
export const computeMargin = (total: number): number => Math.max(50, total / 50);

/** Reports whether the service was healthy at the handoff, and survived the next night if the drill has one. */
export const holds = ({ over: recoveryTime, relapses }: DrillOutcome): boolean =>
  recoveryTime !== undefined && relapses === undefined;

export const getWaitingOutcome = ({ single }: Outcomes): DrillOutcome => single.find(({ id }) => id === undefined)!;

/**
 * Reports whether an outcome wins: the recovery holds, and it prevents at least half as much impact as the best
 * response. If waiting is the best response, it only has to be no worse.
 */
export function wins(outcome: DrillOutcome, outcomes: Outcomes): boolean {
  const waiting = computeImpact(getWaitingOutcome(outcomes));
  const best = computeImpact(outcomes.response ?? outcomes.single[0]!);
  const hasLastingRecovery = outcomes.single.some(holds) ? holds(outcome) : outcome.over !== undefined;
  return hasLastingRecovery && computeImpact(outcome) <= Math.max((waiting + best) / 2, best + computeMargin(best));
}

/** Runs a drill to the handoff, continuing `simulation` if it has already started. */
export function computeHandoffOutcome(
  drill: Drill,
  steps: Plan,
  simulation: Pick<Simulation, "runTo"> = new Simulation(drill, 1, false),
): ChartedOutcome {
  const run = simulation.runTo(drill.ends, toGraphActions(steps));
  const customers = getCustomerTraffic(drill, run, drill.ends);
  const recoveryTime = findRecoveryTime(drill, customers);
  return {
    turnedAway: countFailedRequests(drill, run, drill.ends),
    ordersLost: Math.round(steps.reduce((sum, step) => sum + countLostOrders(step, drill, run), 0)),
    ...(recoveryTime !== undefined && { over: recoveryTime }),
    customers,
  };
}

/** Like `computeHandoffOutcome`, but also runs the next night if the drill has one and the service has recovered. */
export function computeOutcome(
  drill: Drill,
  steps: Plan,
  simulation: Pick<Simulation, "runTo"> = new Simulation(drill, 1, false),
): ChartedOutcome {
  return withNextNight(drill, steps, computeHandoffOutcome(drill, steps, simulation), simulation);
}

/** Adds the next night to an outcome, if the drill has one and the service has recovered. */
export function withNextNight(
  drill: Drill,
  steps: Plan,
  actual: ChartedOutcome,
  simulation: Pick<Simulation, "runTo">,
): ChartedOutcome {
  const { returns, graph } = drill;
  if (returns === undefined || actual.over === undefined) return actual;
  const run = simulation.runTo(graph.duration, toGraphActions(steps));
  const recoveryTime = findRecoveryTime(
    { pagedAt: returns, ends: graph.duration },
    getCustomerTraffic(drill, run, graph.duration),
  );
  const nextNight = countFailedRequests(drill, run, graph.duration, returns);
  return { ...actual, nextNight, ...(recoveryTime === undefined && { relapses: true }) };
}

/** Estimates the orders lost in the window before the action took effect, at the last nonzero success rate. */
function countLostOrders({ at, action }: Plan[number], drill: Drill, run: GraphRun): number {
  if (action.loses === undefined) return 0;
  const { served } = getCustomerTraffic(drill, run, at + (action.does[0]?.at ?? 0));
  const last = served.findLast((count) => count > 0) ?? 0;
  return (last * action.loses) / slice;
}
