import { seconds } from "@fieldbook/kernel";
import type { GraphRun, Incident, LatencySummary, LiveRun, ServiceGraph } from "@fieldbook/load";
import type { Fault } from "../experiment/fault.ts";
import { mapValues, startNormalDay } from "../experiment/normal-day.ts";
import { rankBy, ratio, sum, sumOver } from "../numbers.ts";
import { listUserSources } from "../topology.ts";
import type { CallStats } from "./call-stats.ts";
import { computeCallStats } from "./call-stats.ts";
import type { Usage } from "./usage.ts";
import { computeUsage } from "./usage.ts";

/** A fault-free run at a multiple of today's load. */
export interface SteadyJob {
  readonly kind: "steady";
  readonly graph: ServiceGraph;
  readonly load: number;
  /** Seconds to measure after the warm-up. */
  readonly duration: number;
  /** Default: 1. */
  readonly seed?: number;
  /** Multiplies the load by this for `surgeSeconds` of every 20 seconds. */
  readonly surge?: number;
  /** Stops as soon as the error rate is above this. */
  readonly stopAbove?: number;
}

export interface SteadyResult {
  /** Requests per second. */
  readonly rate: number;
  readonly errorRate: number;
  /** Whether a message queue's backlog grew by more than 3% of its messages. */
  readonly isFallingBehind: boolean;
  /** By user source. In `loss`, a degraded response counts as half a failure. */
  readonly sources: readonly { readonly rate: number; readonly loss: number; readonly latency: LatencySummary }[];
  readonly usage: readonly Usage[];
  readonly latency: Readonly<Record<string, LatencySummary>>;
  readonly calls: Readonly<Record<string, CallStats>>;
  /** The call where most failures start, and their most common reason. */
  readonly worstCall: string;
}

/** Advances a run to a second and returns its results so far. */
export type Advance = (live: LiveRun, second: number) => GraphRun;

export const advanceTo: Advance = (live, second) => {
  live.continueTo(seconds(second));
  return live.look();
};

const warmUp = 10;

export const surgeSeconds = 5;

function buildSurges({ graph, duration, surge: factor }: SteadyJob): Fault[] {
  if (factor === undefined) return [];
  const starts = Array.from({ length: Math.floor(duration / 20) }, (_, index) => warmUp + 20 * index);
  const incidents = listUserSources(graph).flatMap((source) =>
    starts.map((at): Incident => ({
      kind: "traffic",
      source,
      factor,
      at: seconds(at),
      until: seconds(at + surgeSeconds),
    })),
  );
  return [{ id: "surges", kind: "traffic", target: "", label: "Surges", incidents }];
}

export function runSteady(job: SteadyJob, advance: Advance): SteadyResult {
  const { graph, load, duration, seed = 1, stopAbove = 1 } = job;
  const live = startNormalDay(graph, { faults: buildSurges(job), seed, load, isFixedSize: true });
  const users = listUserSources(graph);
  for (let now = 1; ; now += 1) {
    // Reading the results takes time, and an early stop saves little late in a run.
    if (now > warmUp && now < warmUp + duration && now % 5 !== 0) continue;
    const run = advance(live, now);
    const from = now > warmUp + 2 ? warmUp : 0;
    const records = users.map((name) => run.sources[name]!);
    const requests = sum(records.map(({ series }) => sumOver(series.requests, from, now)));
    const errorRate = ratio(sum(records.map(({ series }) => sumOver(series.failures, from, now))), requests);
    if (now < warmUp + duration && !(now >= 5 && requests >= 1_000 && errorRate > stopAbove)) continue;
    return {
      rate: requests / (now - from),
      errorRate,
      isFallingBehind: (run.queues ?? []).some(
        ({ backlog, published, series }) => backlog - series.backlog[from]! > 0.03 * published + 10,
      ),
      sources: records.map(({ totals, series }) => ({
        rate: totals.requests / now,
        loss: ratio(sumOver(series.failures, 0, now) + totals.degraded / 2, totals.requests),
        latency: totals.latency,
      })),
      usage: computeUsage(run, from, now),
      latency: mapValues(run.services, ({ totals }) => totals.latency),
      calls: computeCallStats(run.calls),
      worstCall: describeWorstCall(run),
    };
  }
}

function describeWorstCall({ calls }: GraphRun): string {
  const [worst] = rankBy(calls.toReversed(), ({ failures }) => sum(Object.values(failures)) - failures.dependency);
  const [reason] = rankBy(Object.entries(worst!.failures), ([, count]) => count);
  return `${worst!.from} → ${worst!.to} (${reason![0]})`;
}
