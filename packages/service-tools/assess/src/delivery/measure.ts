import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { Timestamp } from "../input/timestamp.ts";
import { msPerDay } from "../input/timestamp.ts";
import type { Attribution, Rule } from "./failures.ts";
import { attributeFailures, rules } from "./failures.ts";
import type { History } from "./history.ts";
import type { Interval } from "./intervals.ts";
import { poissonInterval, wilsonInterval } from "./intervals.ts";
import type { DeploymentRecord } from "./read-deployments.ts";
import type { IncidentRecord } from "./read-incidents.ts";
import type { Resolve, Timeline } from "./timeline.ts";
import { buildTimeline } from "./timeline.ts";
import type { Wait, WaitingTime } from "./waiting-time.ts";
import { estimateWaitingTime } from "./waiting-time.ts";

export interface Period {
  readonly from: Timestamp;
  /** Exclusive. */
  readonly until: Timestamp;
}

/** A proportion with its confidence interval. */
export interface Proportion extends Interval {
  readonly hits: number;
  readonly total: number;
}

/** @param total At least 1. */
const computeProportion = (hits: number, total: number): Proportion => ({
  hits,
  total,
  ...wilsonInterval(hits, total),
});

export interface Frequency extends Interval {
  readonly count: number;
  readonly days: number;
  readonly perWeek: number;
  /** The median time between deployments, in ms. Undefined if there are fewer than two. */
  readonly medianGap: number | undefined;
}

/** The five DORA metrics for one service and period. */
export interface Metrics extends Period {
  /** From the author date until the commit is live. */
  readonly leadTime: WaitingTime | undefined;
  /** The same, but from the commit date, which a rebase resets. */
  readonly leadTimeFromCommit: WaitingTime | undefined;
  readonly frequency: Frequency;
  /** From the failed deployment until recovery. */
  readonly recovery: WaitingTime | undefined;
  /** From the start of the incident until recovery. */
  readonly recoveryFromIncident: WaitingTime | undefined;
  /** The change fail rate under each rule, including the more certain rules before it. */
  readonly failed: Readonly<Record<Rule, Proportion>> | undefined;
  /** The rework rate: `named` counts explicitly marked repairs, and `repaired` counts all detected ones. */
  readonly rework: { readonly named: Proportion; readonly repaired: Proportion } | undefined;
}

export interface Service {
  readonly history: History;
  readonly records: readonly DeploymentRecord[];
  readonly incidents: readonly IncidentRecord[];
  readonly resolve: Resolve;
  /** Whether tags are used as deployments. */
  readonly fromTags: boolean;
  /** Whether a commit belongs to this service. Undefined in a monorepo without `--path`. */
  readonly belongsToService: ((commit: number) => boolean) | undefined;
  /** Whether a commit is on the deployed branch. */
  readonly onBranch: (commit: number) => boolean;
}

export interface Measured {
  readonly timeline: Timeline;
  readonly attribution: Attribution;
  /** The rules that these records have enough data to apply. */
  readonly knownRules: readonly Rule[];
  /** The rule that the headline metrics use. */
  readonly defaultRule: Rule;
  readonly overall: Metrics;
  readonly parts: readonly Metrics[];
}

function measureFrequency(times: readonly Timestamp[], { from, until }: Period): Frequency {
  const days = (until - from) / msPerDay;
  const toWeeklyRate = (count: number): number => (count * 7) / days;
  const { low, high } = poissonInterval(times.length);
  const medianGap = percentileOfUnsorted(
    times.slice(1).map((at, index) => at - times[index]!),
    50,
  );
  return {
    count: times.length,
    days,
    perWeek: toWeeklyRate(times.length),
    low: toWeeklyRate(low),
    high: toWeeklyRate(high),
    medianGap,
  };
}

function measureLeadTimes(
  { history, belongsToService, onBranch }: Service,
  { deployments, shippedBy }: Timeline,
  commitTimes: readonly Timestamp[],
  { from, until }: Period,
  end: Timestamp,
): WaitingTime | undefined {
  const first = deployments.find(({ isKnown }) => isKnown);
  if (first === undefined) return undefined;
  const start = Math.max(from, first.at);
  const waits: Wait[] = [];
  for (const [commit, startedAt] of commitTimes.entries()) {
    if (
      startedAt < start ||
      startedAt >= until ||
      history.isMerge[commit] === true ||
      belongsToService?.(commit) === false
    )
      continue;
    const deployment = shippedBy[commit]!;
    if (deployment === -1 && !onBranch(commit)) continue;
    const isFinished = deployment !== -1;
    waits.push({
      duration: Math.max(0, (isFinished ? deployments[deployment]!.at : end) - startedAt),
      isFinished,
      group: deployment,
    });
  }
  return estimateWaitingTime(waits);
}

/** @param end The end of the records. Anything unfinished by then is censored. */
function measurePeriod(
  service: Service,
  timeline: Timeline,
  { failures, repairs }: Attribution,
  period: Period,
  end: Timestamp,
  defaultRule: Rule,
): Metrics {
  const indexes = [...timeline.deployments.keys()].filter((index) => {
    const { at } = timeline.deployments[index]!;
    return at >= period.from && at < period.until;
  });
  const total = indexes.length;
  const failed = indexes.flatMap((index) => {
    const failure = failures.get(index);
    return failure === undefined ? [] : [{ ...failure, index, at: timeline.deployments[index]!.at }];
  });
  const computeFailureRate = (rule: Rule): Proportion =>
    computeProportion(failed.filter((failure) => rules.indexOf(failure.rule) <= rules.indexOf(rule)).length, total);
  const counted = failed.filter(({ rule }) => rules.indexOf(rule) <= rules.indexOf(defaultRule));
  const measureRecoveries = (
    getStart: (failure: (typeof failed)[number]) => Timestamp | undefined,
  ): WaitingTime | undefined =>
    estimateWaitingTime(
      counted.flatMap((failure) => {
        const startedAt = getStart(failure);
        if (startedAt === undefined) return [];
        const { endedAt, index } = failure;
        return [
          { duration: Math.max(0, (endedAt ?? end) - startedAt), isFinished: endedAt !== undefined, group: index },
        ];
      }),
    );
  const marks = indexes.flatMap((index) => repairs.get(index) ?? []);
  return {
    ...period,
    leadTime: measureLeadTimes(service, timeline, service.history.authoredAt, period, end),
    leadTimeFromCommit: measureLeadTimes(service, timeline, service.history.committedAt, period, end),
    frequency: measureFrequency(
      indexes.map((index) => timeline.deployments[index]!.at),
      period,
    ),
    recovery: measureRecoveries(({ at }) => at),
    recoveryFromIncident: measureRecoveries(({ noticedAt }) => noticedAt),
    failed:
      total === 0
        ? undefined
        : {
            named: computeFailureRate("named"),
            repaired: computeFailureRate("repaired"),
            near: computeFailureRate("near"),
          },
    rework:
      total === 0
        ? undefined
        : {
            named: computeProportion(marks.filter((mark) => mark === "named").length, total),
            repaired: computeProportion(marks.length, total),
          },
  };
}

/**
 * Computes the DORA metrics for one service.
 *
 * @param parts The months, quarters, or years in the period.
 * @param within How long after a deployment an incident can still be attributed to it, in ms.
 */
export function measure(service: Service, period: Period, parts: readonly Period[], within: number): Measured {
  const { history, resolve } = service;
  const { until } = period;
  const records = service.records.filter(({ at }) => at < until);
  const incidents = service.incidents
    .filter(({ at }) => at < until)
    .map((incident) => ({ ...incident, endedAt: (incident.endedAt ?? until) < until ? incident.endedAt : undefined }));
  const timeline = buildTimeline(history, records, resolve, service.fromTags);
  const attribution = attributeFailures(history, timeline, incidents, {
    resolve,
    belongsToService: service.belongsToService ?? (() => false),
    until,
    within,
  });
  // If no incident names a deployment, timing is the only evidence.
  const isNamed = [...attribution.failures.values()].some(({ rule }) => rule === "named");
  const defaultRule = isNamed || attribution.unlinked === 0 ? "repaired" : "near";
  const knownRules = rules.filter(
    (rule) => rule === "repaired" || (rule === "named" ? isNamed : attribution.unlinked > 0),
  );
  // With nothing that could reveal a failure, a rate of zero would be a guess. A commit that the repository doesn't have
  // reveals nothing.
  const hasEvidence =
    service.incidents.length + attribution.failures.size + attribution.repairs.size > 0 ||
    timeline.deployments.some(({ isKnown }) => isKnown);
  const measurePart = (part: Period): Metrics => ({
    ...measurePeriod(service, timeline, attribution, part, until, defaultRule),
    ...(!hasEvidence && { failed: undefined, rework: undefined }),
  });
  return {
    timeline,
    attribution,
    knownRules,
    defaultRule,
    overall: measurePart(period),
    parts: parts.map(measurePart),
  };
}
