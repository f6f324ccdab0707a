import type { Fault } from "../experiment/fault.ts";
import { maxRecoverySeconds } from "../experiment/outcome.ts";
import { rankBy, ratio, sum } from "../numbers.ts";
import type { Depth, FaultResult } from "./fault-run.ts";
import type { Limiter } from "./limiters.ts";
import type { Baseline } from "./probe.ts";
import type { Task, Version } from "./task.ts";
import { requestFaultRun } from "./task.ts";
import { isLookup, listCallSites } from "../topology.ts";

export interface Context extends Baseline {
  /** The saturation point as a multiple of today's load. */
  readonly maxLoad: number;
  readonly limiter?: Limiter;
  readonly window: number;
  /** The depth of the initial screening runs. */
  readonly screening: Depth;
}

/** A fault's result, compared with the failures that no design could avoid. */
export interface Assessment extends FaultResult {
  readonly fault: Fault;
  readonly isWeak: boolean;
  /** Whether it's weak because requests fail, rather than only because a message queue falls behind. */
  readonly failsUsers: boolean;
  /** The source with the highest rate of avoidable failures, or the slowest to recover. */
  readonly worstSource: string;
  readonly isSlowToRecover: boolean;
  /** Whether it's weak or close to it, so that a shortened run isn't enough to decide. */
  readonly isSuspect: boolean;
  /** Failed requests that a better design could have prevented. */
  readonly avoidable: number;
  /** Whether some source doesn't depend on the faulty service for most of its requests. */
  readonly isPartialDependency: boolean;
}

/** Reports whether a fault removes capacity that redundancy is supposed to cover. */
export const testsRedundancy = ({ version }: Baseline, { kind, target }: Fault): boolean =>
  kind === "zone-down" ||
  (kind === "instance-down" &&
    version.graph.services[target]!.instances > (version.graph.services[target]!.shards ?? 1));

/** Returns the fraction of each source's requests that would fail under this fault in any design of this size. */
function* estimateUnavoidableLoss(context: Context, fault: Fault): Task<number[]> {
  const { version, normal, maxLoad, limiter, window, screening } = context;
  const repeatPerSource = (loss: number): number[] => normal.sources.map(() => loss);
  const { kind, target: service, incidents } = fault;
  const first = incidents[0]!;
  if (["none", "burst", "job", "cache-flush"].includes(kind) || testsRedundancy(context, fault))
    return repeatPerSource(0);
  // Capacity that a limiter leaves idle counts as available.
  if (first.kind === "traffic") return repeatPerSource(Math.max(0, 1 - (limiter?.load ?? maxLoad) / first.factor));
  if (kind === "incident") return repeatPerSource(1);
  // Requests are supposed to succeed without a cache.
  const inbound = listCallSites(version.graph).filter(({ call }) => call.to === service);
  if (inbound.every((site) => isLookup(site) && site.call.optional === true)) return repeatPerSource(0);
  // Measure it with the service failing fast, which can't tie up its callers.
  const period = { service, at: first.at, until: first.until };
  const outage: Fault = {
    ...fault,
    id: `outage:${service}`,
    kind: "instance-down",
    incidents: [
      { kind: "down", ...period },
      { kind: "no-retries", ...period },
    ],
  };
  const { outcome } = yield* requestFaultRun(version, { fault: outage, seed: 1, depth: screening, window });
  const affectedFraction =
    kind === "instance-errors" || kind === "instance-down"
      ? Math.min(1, 1.5 / version.graph.services[service]!.instances)
      : 1;
  return outcome.sources.map(({ failed, requests }) => affectedFraction * Math.min(1, ratio(failed, requests)));
}

export function* assess(context: Context, version: Version, fault: Fault, depth: Depth, seed = 1): Task<Assessment> {
  const result = yield* requestFaultRun(version, { fault, seed, depth, window: context.window });
  const { sources, recoverySeconds, backlog } = result.outcome;
  const isNegligible = sources.every(({ failed, requests }) => failed <= 0.02 * requests);
  const floors = isNegligible ? sources.map(() => 0) : yield* estimateUnavoidableLoss(context, fault);
  const exceeds = (margin: number, slack: number): boolean =>
    sources.some(({ failed, requests }, index) => failed > (1.1 * floors[index]! + margin) * requests + slack);
  const isSlowToRecover = recoverySeconds > maxRecoverySeconds;
  const failsUsers = isSlowToRecover || (fault.kind === "none" ? exceeds(0.01, 0) : exceeds(0.05, 3));
  const [worst] = rankBy(
    [...sources.entries()],
    ([index, source]) =>
      (source.recoverySeconds > maxRecoverySeconds ? 1e6 : 0) +
      ratio(source.failed - 3, source.requests) -
      1.1 * floors[index]!,
  );
  return {
    ...result,
    fault,
    isSlowToRecover,
    failsUsers,
    worstSource: worst![1].name,
    isWeak: failsUsers || backlog?.drainSeconds === Infinity,
    isSuspect: backlog?.drainSeconds === Infinity || recoverySeconds > maxRecoverySeconds / 2 || exceeds(0.025, 0),
    avoidable: sum(sources.map(({ failed, requests }, index) => Math.max(0, failed - floors[index]! * requests))),
    isPartialDependency: Math.min(...floors) < 0.9,
  };
}

/** Screens a fault and reruns it at full length if the result is weak or borderline. */
export function* examine(context: Context, version: Version, fault: Fault): Task<Assessment> {
  const screened = yield* assess(context, version, fault, context.screening);
  if (!screened.isSuspect || context.screening === "full") return screened;
  return yield* assess(context, version, fault, "trial");
}
