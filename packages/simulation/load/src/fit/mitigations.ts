import { readServiceGraph } from "../declare/read-service-graph.ts";
import type { DeclarationEdit } from "../declare/tree-edit.ts";
import type { ServiceGraph } from "../graph/declaration.ts";
import type { Calibrated } from "./calibrate.ts";
import type { PredictedOutcome, OutcomeOptions } from "./outcome.ts";
import { predictOutcome } from "./outcome.ts";
import { computeLatencyTail, meanWork } from "./queue-latency.ts";
import type { Level } from "./traffic.ts";

/** A proposed change to a service. */
export interface Change {
  /** The new total. */
  readonly instances?: number;
  /** The new total concurrency, if the instance count is unknown. */
  readonly servers?: number;
  /** An alternative estimate of today's total concurrency. */
  readonly serversNow?: number;
  /** The maximum ratio of retries to requests. */
  readonly retryBudget?: number;
  /** The queue limit per instance. Requests beyond it are rejected. */
  readonly queue?: number;
}

/** A mitigation and its simulated result. */
export interface Mitigation {
  readonly change: Change;
  readonly outcome: PredictedOutcome;
  readonly keepsObjective: boolean;
}

const getService = (graph: ServiceGraph) => Object.entries(graph.services)[0]!;
const getCalls = (graph: ServiceGraph) => Object.values(graph.sources)[0]!.calls;

/** Converts a change into edits to the graph file. */
function buildEdits({ graph }: Calibrated, change: Change): readonly DeclarationEdit[] {
  const [name, service] = getService(graph);
  const set = (path: string, value: string): DeclarationEdit => ({ kind: "set", path, value });
  const formatPerInstance = (servers: number): string => String(Math.max(1, Math.round(servers / service.instances)));
  const hasRetries = getCalls(graph).retry !== undefined;
  return [
    ...(change.serversNow === undefined
      ? []
      : [set(`services.${name}.concurrency`, formatPerInstance(change.serversNow))]),
    ...(change.servers === undefined ? [] : [set(`services.${name}.concurrency`, formatPerInstance(change.servers))]),
    ...(change.instances === undefined ? [] : [set(`services.${name}.instances`, String(change.instances))]),
    ...(change.queue === undefined ? [] : [set(`services.${name}.queue`, String(change.queue))]),
    ...(change.retryBudget === undefined || !hasRetries
      ? []
      : [set("sources.users.calls.retry.budget", `${change.retryBudget * 100}%`)]),
  ];
}

export const withChange = (calibrated: Calibrated, change: Change): ServiceGraph =>
  readServiceGraph(calibrated.text, "the fitted graph", buildEdits(calibrated, change));

/** Calculates the lowest concurrency that keeps the error rate within `maxErrorRate`, up to three times today's. */
function countServersNeeded(
  { servers, timeout }: Calibrated,
  levels: readonly Level[],
  factor: number,
  maxErrorRate: number,
): number {
  const requests = levels.reduce((sum, level) => sum + level.requests, 0);
  const predictFailureRate = (count: number): number =>
    levels.reduce(
      (sum, level) =>
        sum +
        (level.requests / requests) *
          computeLatencyTail(servers.work, count, level.rate * factor, servers.dealing)(timeout!),
      0,
    );
  const baseErrorRate = predictFailureRate(Infinity);
  const step = Math.max(1, Math.round(0.02 * servers.servers));
  let needed = servers.servers;
  while (predictFailureRate(needed) > Math.max(maxErrorRate, 1.05 * baseErrorRate) && needed < 3 * servers.servers)
    needed += step;
  return needed;
}

/** Allows 10% more failures than the SLO does, since results vary that much by chance. */
export const meetsObjective = ({ success }: PredictedOutcome, objective: number): boolean =>
  1 - success.mean <= 1.1 * (1 - objective);

/** Tries the usual mitigations one at a time, each on top of the proposed change. */
export function findMitigations(
  calibrated: Calibrated,
  levels: readonly Level[],
  change: Change,
  objective: number,
  options: OutcomeOptions,
): readonly Mitigation[] {
  const [, service] = getService(calibrated.graph);
  const attempt = (addition: Change): Mitigation => {
    const combined = { ...change, ...addition };
    const outcome = predictOutcome(calibrated, withChange(calibrated, combined), levels, { ...options, seeds: 2 });
    return { change: addition, outcome, keepsObjective: meetsObjective(outcome, objective) };
  };
  const mitigations: Mitigation[] = [];
  if (calibrated.attempts > 1 && change.retryBudget === undefined) mitigations.push(attempt({ retryBudget: 0.1 }));
  if (change.queue === undefined) {
    const perInstance = typeof service.concurrency === "number" ? service.concurrency : 1;
    // Size the queue so that admitted requests finish within half the client timeout.
    const queue = Math.floor((perInstance * calibrated.timeout!) / 2 / meanWork(calibrated.servers.work));
    mitigations.push(attempt({ queue: Math.max(1, queue) }));
  }
  const needed = countServersNeeded(calibrated, levels, options.factor, 1 - objective);
  const serversPerInstance = calibrated.servers.servers / service.instances;
  const scaleUp = (extra: number): Change =>
    service.instances > 1
      ? {
          instances:
            Math.max((change.instances ?? service.instances) + 1, Math.ceil(needed / serversPerInstance)) + extra,
        }
      : { servers: Math.max(calibrated.servers.servers + 1, Math.ceil(needed * (1 + extra / 10))) };
  let mitigation = attempt(scaleUp(0));
  for (let extra = 1; !mitigation.keepsObjective && extra <= 3; extra += 1) mitigation = attempt(scaleUp(extra));
  return [...mitigations, mitigation];
}
