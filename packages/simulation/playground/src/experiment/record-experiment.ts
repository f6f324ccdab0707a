import { seconds, UserError } from "@fieldbook/kernel";
import { formatPercent } from "@fieldbook/kernel/internal";
import type { CallRecord, GraphRun, ServiceGraph } from "@fieldbook/load";
import { formatCount, formatNumber, ratio, sum, sumOver } from "../numbers.ts";
import { listUserSources } from "../topology.ts";
import type { Fault } from "./fault.ts";
import { timeline } from "./fault.ts";
import { listFaults } from "./faults.ts";
import { startNormalDay, computeTotalRate } from "./normal-day.ts";
import type { Backlog, FaultOutcome, Period } from "./outcome.ts";
import { maxRecoverySeconds, measureOutcome } from "./outcome.ts";

/** A graph that an experiment can't run. The message says what to change. */
export class ExperimentError extends UserError {
  override readonly name = "ExperimentError";
}

export interface Verdict {
  readonly kind: "healthy" | "overloaded" | "unaffected" | "recovers" | "slow-recovery" | "stays-down";
  /** For example, "It stays down." */
  readonly headline: string;
  readonly detail: string;
}

/** One complete experiment, recorded second by second. */
export interface Recording {
  /** Has one time slice per second. */
  readonly run: GraphRun;
  /** Cumulative call totals at each second, from 0 to `timeline.end`. */
  readonly calls: readonly (readonly CallRecord[])[];
  readonly faults: readonly Fault[];
  readonly outcome: FaultOutcome;
  readonly verdict: Verdict;
}

const maxRate = 20_000;
const maxEvents = 30_000_000;
const tooBig = "This graph is too big to record. Divide its rates and instances by 10, or use fieldbook simulate.";

export const noUsers = "All sources are background jobs. Add a source with a steady request rate.";

export const getPeriod = (faults: readonly Fault[], now: number): Period => ({
  ...timeline,
  recoveryStart: faults.every(({ kind }) => kind === "cache-flush") ? timeline.faultStart : timeline.faultEnd,
  now,
  isFaultFree: faults.some(({ kind }) => kind === "none"),
});

/**
 * Runs one experiment. With one fault and the default seed, it's the same run that the weak-spot search reports on.
 *
 * @param graph A validated graph, as returned by `readServiceGraph`.
 * @param faultIds IDs from `listFaults`, or none for a normal day. IDs that no longer apply after an edit are ignored.
 * @throws ExperimentError if the graph has no users or is too big.
 * @example
 * recordExperiment(graph, ["slow:database"]).verdict.headline; // "It stays down."
 */
export function recordExperiment(graph: ServiceGraph, faultIds: readonly string[], seed = 1): Recording {
  const users = listUserSources(graph);
  if (users.length === 0) throw new ExperimentError(noUsers);
  if (computeTotalRate(graph) > maxRate) throw new ExperimentError(tooBig);
  const faults = listFaults(graph).filter(({ id }) => faultIds.includes(id));
  const live = startNormalDay(graph, { faults, seed });
  let run = live.look();
  const calls = [run.calls];
  while (calls.length <= timeline.end) {
    live.continueTo(seconds(calls.length));
    run = live.look();
    if (run.handledEvents > maxEvents) throw new ExperimentError(tooBig);
    calls.push(run.calls);
  }
  const outcome = measureOutcome(run, users, getPeriod(faults, timeline.end));
  const verdict = faults.length === 0 ? buildNormalDayVerdict(run, users, outcome) : buildFaultVerdict(outcome);
  return {
    run,
    calls,
    faults,
    outcome,
    verdict: verdict.kind === "unaffected" ? noteSlowness(run, users, verdict) : verdict,
  };
}

/** With long timeouts and retries, users can wait for seconds without a single request failing. */
function noteSlowness({ sources }: GraphRun, users: readonly string[], verdict: Verdict): Verdict {
  const peaks = users.map((name) => {
    const medians = Array.from(sources[name]!.series.latency.p50, (latency) => latency || 0);
    const peak = Math.max(...medians);
    return peak > seconds(1) + 5 * Math.max(...medians.slice(0, timeline.faultStart)) ? peak : 0;
  });
  const peak = Math.max(...peaks) / seconds(1);
  if (peak === 0) return verdict;
  return {
    ...verdict,
    headline: "Requests succeed, but slowly.",
    detail: `The median latency reaches ${formatNumber(peak)} s. ${verdict.detail}`,
  };
}

function describeFinalGoodput({ offered, goodput }: FaultOutcome): string {
  const formatRate = (series: readonly number[]): string => formatCount(sum(series.slice(-20)) / 20);
  return `${formatRate(goodput)} of ${formatRate(offered)} requests per second are succeeding.`;
}

const buildOverloadedVerdict = (errorRate: number): Verdict => ({
  kind: "overloaded",
  headline: "It fails even with no faults.",
  detail: `${formatPercent(errorRate)} of requests fail.`,
});

function buildNormalDayVerdict(run: GraphRun, users: readonly string[], outcome: FaultOutcome): Verdict {
  const failed = sum(users.map((name) => sumOver(run.sources[name]!.series.failures, 0, timeline.end)));
  if (failed > 0.01 * sum(outcome.offered) || outcome.recoverySeconds === Infinity) {
    return buildOverloadedVerdict(ratio(failed, sum(outcome.offered)));
  }
  if (outcome.backlog?.drainSeconds === Infinity) {
    const headline = `${outcome.backlog.consumer} falls behind even with no faults.`;
    return { kind: "overloaded", headline, detail: describeBacklog(outcome.backlog) };
  }
  const detail = `${failed === 0 ? "All" : "Nearly all"} requests succeed.`;
  return { kind: "healthy", headline: "A normal day.", detail };
}

export function describeBacklog({ peak, peakLagSeconds, drainSeconds }: Backlog): string {
  const end =
    drainSeconds === Infinity ? "and isn't cleared within two minutes" : `and clears ${drainSeconds} s after the fault`;
  return `The backlog reaches ${formatCount(peak)} messages and ${peakLagSeconds} s of lag, ${end}.`;
}

/** Summarizes a fault's impact on users and on message queues. */
export function buildFaultVerdict(outcome: FaultOutcome): Verdict {
  const verdict = describeUserImpact(outcome);
  const { backlog } = outcome;
  if (backlog === undefined) return verdict;
  const detail = `${verdict.detail} ${describeBacklog(backlog)}`;
  if (verdict.kind !== "unaffected") return { ...verdict, detail };
  const kind = backlog.drainSeconds === Infinity ? "slow-recovery" : "recovers";
  return { kind, headline: `Requests succeed, but ${backlog.consumer} falls behind.`, detail };
}

function describeUserImpact(outcome: FaultOutcome): Verdict {
  const { failed, requests, recoverySeconds, isDraining } = outcome;
  if (outcome.isFaultFree) return buildOverloadedVerdict(ratio(failed, requests));
  if (recoverySeconds === Infinity) {
    const detail = `Two minutes after the fault, ${describeFinalGoodput(outcome)}`;
    return isDraining
      ? { kind: "slow-recovery", headline: "It takes minutes to recover.", detail }
      : { kind: "stays-down", headline: "It stays down.", detail };
  }
  const detail = failed === 1 ? "1 request fails." : `${formatCount(failed)} requests fail.`;
  if (recoverySeconds > maxRecoverySeconds) {
    return { kind: "slow-recovery", headline: `It takes ${recoverySeconds} seconds to recover.`, detail };
  }
  const errorRate = Math.min(1, ratio(failed, requests));
  if (errorRate < 0.01) return { kind: "unaffected", headline: "Users barely notice.", detail };
  return {
    kind: "recovers",
    headline: `${formatPercent(errorRate)} of requests fail during the fault.`,
    detail: recoverySeconds < 2 ? "It recovers immediately." : `It recovers after ${recoverySeconds} seconds.`,
  };
}
