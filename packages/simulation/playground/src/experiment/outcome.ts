import type { GraphRun, Series, SourceRecord } from "@fieldbook/load";
import { rankBy, ratio, sum, sumOver } from "../numbers.ts";

/** A system that's still failing this many seconds after a fault has a weak spot. */
export const maxRecoverySeconds = 15;

/** The seconds of a run that an outcome covers. */
export interface Period {
  readonly faultStart: number;
  readonly faultEnd: number;
  /** When recovery can begin. That's `faultEnd`, except for an instantaneous fault such as a cache flush. */
  readonly recoveryStart: number;
  readonly now: number;
  /** Whether there's no fault, in which case the usual errors are what's being measured. */
  readonly isFaultFree?: boolean;
}

export interface Impact {
  /** Requests sent during the fault. */
  readonly requests: number;
  /** Failed requests from the start of the fault until recovery, beyond the baseline error rate. */
  readonly failed: number;
  /** Seconds from the end of the fault until requests succeed again. Infinity (`null` in JSON) if they never did. */
  readonly recoverySeconds: number;
}

/** A message queue that fell behind during a fault. */
export interface Backlog {
  readonly path: string;
  readonly consumer: string;
  /** In messages. */
  readonly peak: number;
  readonly peakLagSeconds: number;
  /** Seconds from the end of the fault until it caught up. Infinity (`null` in JSON) if it never did. */
  readonly drainSeconds: number;
}

/** A fault's impact on users, in total and by source. */
export interface FaultOutcome extends Impact {
  readonly sources: readonly (Impact & { readonly name: string })[];
  /** Whether queues were still shrinking when the run ended. */
  readonly isDraining: boolean;
  readonly isFaultFree: boolean;
  /** The message queue that fell furthest behind, if any did. */
  readonly backlog?: Backlog;
  /** Requests sent in each second of the run. */
  readonly offered: readonly number[];
  /** Successful responses in each second of the run. */
  readonly goodput: readonly number[];
}

/** A higher error rate before the fault isn't treated as normal. */
export const maxBaselineErrorRate = 0.05;

function computeImpact({ series }: SourceRecord, period: Period): Impact {
  const { faultStart, faultEnd, recoveryStart, now } = period;
  const { requests, successes, failures } = series;
  if (period.isFaultFree === true) {
    const sumDuringFault = (counts: Series): number => sumOver(counts, faultStart, faultEnd);
    return { requests: sumDuringFault(requests), failed: sumDuringFault(failures), recoverySeconds: 0 };
  }
  const before = sumOver(requests, 0, faultStart);
  const baselineErrorRate = Math.min(maxBaselineErrorRate, ratio(sumOver(failures, 0, faultStart), before));
  // A quiet source needs a longer window to show anything.
  const window = Math.min(maxRecoverySeconds, Math.max(5, Math.ceil(ratio(10 * faultStart, before))));
  const isFailing = (second: number): boolean => {
    const sent = sumOver(requests, second, second + window);
    // Closed-loop users stop sending while they wait, so compare with the usual rate too.
    const expected = Math.max(sent, (before / faultStart) * window);
    return (
      sumOver(failures, second, second + window) > (baselineErrorRate + 0.05) * sent + 2 ||
      sumOver(successes, second, second + window) < expected / 2 - 5
    );
  };
  let lastFailing = now - window;
  while (lastFailing >= recoveryStart && !isFailing(lastFailing)) lastFailing -= 1;
  const isRecovered = lastFailing < now - window && now - window >= recoveryStart;
  const recoverySeconds = isRecovered ? lastFailing + 1 - recoveryStart : Infinity;
  // Counting only until recovery gives the same result whether or not the run stops early.
  const until = Math.min(now, Math.max(faultEnd, recoveryStart + recoverySeconds) + window);
  const failed = sumOver(failures, faultStart, until) - baselineErrorRate * sumOver(requests, faultStart, until);
  return {
    requests: sumOver(requests, faultStart, faultEnd),
    failed: Math.max(0, Math.round(failed)),
    recoverySeconds,
  };
}

/** Returns the mean number of queued requests across all services. */
export const computeMeanQueueLength = ({ services }: GraphRun, from: number, to: number): number =>
  sum(Object.values(services).map(({ use }) => sumOver(use.waiting, from, to))) / (to - from);

function findBacklog({ queues = [] }: GraphRun, { faultStart, recoveryStart, now }: Period): Backlog | undefined {
  const backlogs = queues.flatMap(({ path, to, published, maxBacklog, maxLag, series }): Backlog[] => {
    // Two seconds' worth of messages is within the noise of a healthy queue.
    const usual = Math.max(...series.backlog.subarray(0, faultStart)) + (2 * published) / now + 10;
    const end = series.backlog.subarray(0, now).findLastIndex((backlog) => backlog > usual) + 1;
    const drainSeconds = end === now ? Infinity : Math.max(0, end - recoveryStart);
    return end === 0
      ? []
      : [{ path, consumer: to, peak: maxBacklog, peakLagSeconds: Math.ceil(maxLag / 1e6), drainSeconds }];
  });
  return rankBy(backlogs, ({ drainSeconds, peakLagSeconds }) => Math.min(1e6, drainSeconds) + peakLagSeconds)[0];
}

/** Measures a fault's impact on the given sources. */
export function measureOutcome(run: GraphRun, users: readonly string[], period: Period): FaultOutcome {
  const { now, recoveryStart } = period;
  const sources = users.map((name) => ({ name, ...computeImpact(run.sources[name]!, period) }));
  const countPerSecond = (key: "requests" | "successes"): number[] =>
    Array.from({ length: now }, (_, second) => sum(users.map((name) => run.sources[name]!.series[key][second]!)));
  const backlog = findBacklog(run, period);
  const midway = Math.floor((recoveryStart + now) / 2);
  return {
    requests: sum(sources.map(({ requests }) => requests)),
    failed: sum(sources.map(({ failed }) => failed)),
    recoverySeconds: Math.max(0, ...sources.map(({ recoverySeconds }) => recoverySeconds)),
    sources,
    isDraining: computeMeanQueueLength(run, now - 5, now) < 0.85 * computeMeanQueueLength(run, midway - 5, midway),
    isFaultFree: period.isFaultFree === true,
    ...(backlog && { backlog }),
    offered: countPerSecond("requests"),
    goodput: countPerSecond("successes"),
  };
}
