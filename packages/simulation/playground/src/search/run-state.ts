import type { GraphRun, RequestsRecord, ServiceGraph } from "@fieldbook/load";
import type { FaultOutcome, Period } from "../experiment/outcome.ts";
import { maxRecoverySeconds, computeMeanQueueLength } from "../experiment/outcome.ts";
import { sum, sumOver } from "../numbers.ts";
import { listCallSites } from "../topology.ts";
import { computeUsage } from "./usage.ts";

/** Returns the number of requests in progress at the given second. */
const countPendingAt = ({ series }: RequestsRecord, at: number): number =>
  sumOver(series.requests, 0, at) - sumOver(series.successes, 0, at) - sumOver(series.failures, 0, at);

/** Reports whether users are served again and no backlog is left that could still fail. */
export function isBackToNormal(run: GraphRun, outcome: FaultOutcome, { faultStart, now }: Period): boolean {
  const isDrained = ({ name }: { readonly name: string }): boolean =>
    countPendingAt(run.sources[name]!, now) <= 3 * countPendingAt(run.sources[name]!, faultStart) + 10;
  return (
    outcome.recoverySeconds < Infinity &&
    outcome.backlog?.drainSeconds !== Infinity &&
    outcome.sources.every(isDrained) &&
    computeMeanQueueLength(run, now - 2, now) <= 3 * computeMeanQueueLength(run, faultStart >> 1, faultStart) + 10
  );
}

/** Reports whether it's too late to recover in time, and the backlog isn't shrinking either. */
export function isStuck(run: GraphRun, outcome: FaultOutcome, { recoveryStart, now }: Period): boolean {
  if (outcome.recoverySeconds < Infinity || now < recoveryStart + maxRecoverySeconds + 5) return false;
  const isDown = outcome.sources.some(({ name }) => {
    const { requests, successes } = run.sources[name]!.series;
    return sumOver(successes, now - 10, now) < 0.5 * sumOver(requests, now - 10, now);
  });
  const queued = computeMeanQueueLength(run, now - 5, now);
  return isDown && queued > 10 && queued >= 0.98 * computeMeanQueueLength(run, now - 15, now - 10);
}

/**
 * Reports whether the system has settled under a fault, so that the fault's remaining seconds would only repeat the last
 * ones. It compares the last two windows, and returns false if anything could still build up or tip over.
 */
export function hasSettled(graph: ServiceGraph, run: GraphRun, period: Period, window: number): boolean {
  const { faultStart, faultEnd, now } = period;
  const middle = now - window;
  const start = middle - window;
  if (start < faultStart) return false;
  const windowsLeft = (faultEnd - now) / window;
  const earlier = computeUsage(run, start, middle);
  const servicesSettled = computeUsage(run, middle, now).every(({ utilization, queued }, index) => {
    const before = earlier[index]!;
    if (queued > 1.1 * before.queued + 1) return false;
    const projected = utilization + Math.max(0, utilization - before.utilization) * windowsLeft;
    return projected < 0.8 || Math.min(utilization, before.utilization) > 0.95;
  });
  const sourcesSettled = Object.values(run.sources).every((source) => {
    const { requests, failures } = source.series;
    const sent = sumOver(requests, middle, now);
    const failed = sumOver(failures, middle, now);
    return (
      countPendingAt(source, now) - countPendingAt(source, middle) <= 0.02 * sent + 5 &&
      failed - sumOver(failures, start, middle) <= 0.02 * sent + 3 * Math.sqrt(failed)
    );
  });
  // A cache that isn't being refilled keeps getting colder.
  const cachesSettled = listCallSites(graph).every(({ call }) => {
    if (call.cache === undefined) return true;
    const { series } = run.services[call.to]!;
    const baseline = sumOver(series.successes, 0, faultStart) / faultStart;
    return sumOver(series.successes, middle, now) / window >= 0.7 * baseline;
  });
  const backlogsSettled = (run.queues ?? []).every(
    ({ series: { backlog } }) => backlog[now - 1]! <= backlog[start]! + 10,
  );
  return backlogsSettled && servicesSettled && sourcesSettled && cachesSettled;
}

/** Lists the services that a fault congested, and the paths of the calls that it slowed down or failed. */
export function findDisturbances(before: GraphRun, run: GraphRun, { faultStart, faultEnd, now }: Period): string[] {
  const baseline = computeUsage(run, 0, faultStart);
  const congested = baseline.filter(({ name, queued }) =>
    run.services[name]!.use.waiting.subarray(faultStart, now).some((waiting) => waiting > 3 * queued + 1),
  );
  const during = computeUsage(run, faultStart, faultEnd);
  const isBusier = (service: string): boolean => {
    const index = baseline.findIndex(({ name }) => name === service);
    return during[index]!.utilization > 1.3 * baseline[index]!.utilization || congested.includes(baseline[index]!);
  };
  const countProblems = ({ failures, retries }: GraphRun["calls"][number]): number =>
    sum(Object.values(failures)) + retries;
  const calls = run.calls.filter(
    (call, index) =>
      countProblems(call) > (2 * countProblems(before.calls[index]!) * now) / faultStart + 3 || isBusier(call.to),
  );
  return [...congested.map(({ name }) => name), ...calls.map(({ path }) => path)];
}
