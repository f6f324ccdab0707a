import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { GraphRun } from "@fieldbook/load";
import { minute } from "./clock.ts";
import { slice } from "./simulation.ts";
import type { Drill } from "./drill.ts";
import type { Prediction, Status } from "./moves.ts";

/**
 * Customer traffic in 10-second slices from the start of the simulation. In a device drill, `came` is the fleet size
 * and `served` is the number of devices online.
 */
export interface Traffic {
  /** Stored drill outcomes use this key. */
  readonly came: readonly number[];
  readonly served: readonly number[];
}

function sum(values: ArrayLike<number>, from: Microseconds, to: Microseconds): number {
  let total = 0;
  for (let index = Math.max(0, Math.round(from / slice)); index < Math.round(to / slice); index += 1)
    total += values[index] ?? 0;
  return total;
}

/** Reports whether the customers are devices that each have to reconnect once. */
export const isDeviceDrill = ({ graph, customers }: Drill): boolean =>
  graph.sources[customers]!.arrivals.kind === "job";

export function getCustomerTraffic(drill: Drill, run: GraphRun, until: Microseconds): Traffic {
  const { requests, successes, failures } = run.sources[drill.customers]!.series;
  const end = Math.round(until / slice);
  const served = Array.from(successes).slice(0, end);
  const { arrivals, calls } = drill.graph.sources[drill.customers]!;
  if (arrivals.kind !== "job") {
    // Count a request when it ends, or one that's in flight at the end of a window would look like a failure. Without
    // a timeout it may never end, so count it when it arrives.
    const hasTimeout = calls.timeout !== undefined;
    return {
      came: served.map((count, index) => (hasTimeout ? count + failures[index]! : requests[index]!)),
      served,
    };
  }
  const total = arrivals.requests;
  let connected = 0;
  let sent = 0;
  return {
    came: served.map(() => total),
    served: served.map((count, index) => {
      connected += count;
      sent += requests[index]!;
      // Every request beyond the first per device comes from a lost session.
      return index * slice < arrivals.startsAt ? total : connected - Math.max(0, sent - total);
    }),
  };
}

/** Counts failed requests. In a device drill, it counts device-minutes offline. */
export function countFailedRequests(drill: Drill, run: GraphRun, until: Microseconds, from: Microseconds = 0): number {
  if (!isDeviceDrill(drill)) {
    return sum(run.sources[drill.customers]!.series.failures, from, until);
  }
  const { came: offered, served } = getCustomerTraffic(drill, run, until);
  return Math.round((sum(offered, from, until) - sum(served, from, until)) / (minute / slice));
}

/** Returns the success rate (0 to 1) over a period, or 1 if there were no requests. */
export function computeSuccessRate({ came: offered, served }: Traffic, from: Microseconds, to: Microseconds): number {
  const total = sum(offered, from, to);
  return total === 0 ? 1 : Math.min(1, sum(served, from, to) / total);
}

/** Customers notice a success rate below this. */
export const healthyRate = 0.97;
const window = seconds(30);

/** Classifies a change in the success rate the way a prediction does. */
export function classifyResult(before: number, after: number): Prediction | "worse" {
  if (after >= healthyRate) return before >= healthyRate ? "none" : "all";
  // The rate of a partial outage varies by a few points from minute to minute.
  if (before >= healthyRate || after < before - 0.1) return "worse";
  return after > before + 0.1 ? "some" : "none";
}

/**
 * Returns when the service recovered and stayed healthy until the handoff, or `undefined` if it didn't. If it was
 * healthy throughout, returns the time of the page.
 */
export function findRecoveryTime(
  { pagedAt, ends }: Pick<Drill, "pagedAt" | "ends">,
  customers: Traffic,
): Microseconds | undefined {
  for (let to = ends; to > pagedAt; to -= window) {
    if (computeSuccessRate(customers, to - window, to) < healthyRate) return to === ends ? undefined : to;
  }
  return pagedAt;
}

/**
 * The success rate that separates a partial outage from a major one. It isn't 0.2, because the shop without its cache
 * hovers right around that value and would flip every minute.
 */
export const majorOutageRate = 0.225;

/** Returns the accurate status page state for a success rate. */
export function toStatus(rate: number): Status {
  if (rate >= healthyRate) return 0;
  return rate > majorOutageRate ? 1 : 2;
}
