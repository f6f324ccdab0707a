import { pluralize } from "@fieldbook/kernel/internal";
import { groupBy, microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import { isTimelineTooCostly, timelineTooCostly } from "../experiment/declared-timeline.ts";
import type { Fault } from "../experiment/fault.ts";
import { listFaults, noFault } from "../experiment/faults.ts";
import { computeTotalRate } from "../experiment/normal-day.ts";
import { maxBaselineErrorRate } from "../experiment/outcome.ts";
import { noUsers } from "../experiment/record-experiment.ts";
import { rankBy, ratio } from "../numbers.ts";
import { listUserSources } from "../topology.ts";
import type { Assessment, Context } from "./assess.ts";
import { assess, examine, testsRedundancy } from "./assess.ts";
import { findCapacity } from "./capacity.ts";
import {
  hasPoison,
  listHeadroomNotes,
  listInitialNotes,
  listMaskingNotes,
  summarize,
  listUntestedRisks,
} from "./caveats.ts";
import { checkFixes, checkTimeline, describeTimeline } from "./check-timeline.ts";
import type { Diagnosis } from "./diagnose.ts";
import { confirm, explainTolerated, findCause, isOnlyLateTimeouts, scoreSeverity } from "./diagnose.ts";
import type { Depth } from "./fault-run.ts";
import { findFixes } from "./find-fixes.ts";
import { getSampleDuration } from "./probe.ts";
import type { Report } from "./report.ts";
import type { Task, Version } from "./task.ts";
import { all, both, requestSteadyRun } from "./task.ts";
import { findRisks } from "./risks.ts";

/** Adds results to the report. `fallback` finishes the report if the budget runs out before the next update. */
export type Update = (changes: Partial<Report>, fallback?: Partial<Report>) => void;

function formatOverloadAdvice(graph: ServiceGraph, maxLoad: number): string {
  if (hasPoison(graph)) {
    return "Its poison requests crash instances, which may be the cause. Remove `poison` to test the rest.";
  }
  return maxLoad === 0 ? "Fix that first." : "Add capacity or lower the load.";
}

const findSinglePoints = (context: Context, results: readonly Assessment[]): string[] =>
  results
    .filter(({ fault }) => fault.kind === "instance-down" && !testsRedundancy(context, fault))
    .filter(({ outcome }) => outcome.sources.some(({ failed, requests }) => failed > 0.01 * requests))
    .map(({ fault }) => fault.target);

/** Runs the whole search: capacity, faults, fixes, and then the declared timeline. */
export function* investigate(
  version: Version,
  screening: Depth,
  faultIds: readonly string[] | undefined,
  update: Update,
): Task<void> {
  const { graph } = version;
  const known = listFaults(graph);
  const missing = faultIds?.find((id) => ![...known, noFault].some((fault) => fault.id === id));
  if (missing !== undefined) return update({ status: "unsupported", summary: `This graph has no fault "${missing}".` });
  if (listUserSources(graph).length === 0) return update({ status: "unsupported", summary: noUsers });
  const declaredRate = computeTotalRate(graph);
  const duration = getSampleDuration(declaredRate || 1_000);
  const [normal, quiet] = yield* both(
    requestSteadyRun(version, { load: 1, duration }),
    requestSteadyRun(version, { load: 0.25, duration }),
  );
  const rate = declaredRate || normal.rate;
  update({ rate });
  if (quiet.sources.some(({ latency }) => latency.p50 > seconds(5))) {
    return update({
      status: "unsupported",
      summary: "Requests take more than 5 s, which is too long for a 30 s fault.",
    });
  }
  if (normal.rate < 1 && normal.errorRate === 0) {
    const summary = "There's less than 1 request per second, which is too few to measure a 30 s fault. Raise the rate.";
    return update({ status: "unsupported", summary });
  }
  const baseline = {
    version,
    rate,
    normal,
    baselineErrorRate: Math.min(maxBaselineErrorRate, normal.errorRate, quiet.errorRate),
  };
  const { load: maxLoad, capacity, limiter } = yield* findCapacity(baseline);
  if (maxLoad < 1) {
    return update({
      capacity,
      status: "overloaded",
      summary: `It fails even with no faults, so none were injected. ${formatOverloadAdvice(graph, maxLoad)}`,
    });
  }
  const windows = normal.sources.map((source) =>
    Math.max(100 / source.rate, (2 * source.latency.p99 || 0) / microsecondsPerSecond),
  );
  const context = { ...baseline, maxLoad, limiter, screening, window: Math.ceil(Math.max(2, ...windows)) };
  const faults = known.filter(({ id }) => faultIds?.includes(id) ?? true);
  update({ capacity, summary: `Trying ${pluralize(faults.length, "fault")}` });
  yield* searchFaults(context, faults, faultIds !== undefined, update);
}

function* searchFaults(context: Context, faults: readonly Fault[], isPartial: boolean, update: Update): Task<void> {
  const { version, normal, maxLoad } = context;
  const { graph } = version;
  const results = yield* all([
    ...faults.map((fault) => examine(context, version, fault)),
    ...(normal.errorRate > 0.01 ? [assess(context, version, noFault, "trial")] : []),
  ]);
  const diagnoses = yield* diagnose(context, results, isPartial, update);
  const weakSpots = diagnoses.map(({ spot }) => spot);
  const singlePointsOfFailure = findSinglePoints(context, results);
  const risks = findRisks(graph, results, diagnoses);
  update({
    risks,
    weakSpots: [...weakSpots],
    singlePointsOfFailure,
    summary: `Testing fixes for ${pluralize(diagnoses.length, "weak spot")}`,
  });
  yield* all(
    diagnoses.map(function* (diagnosis, index) {
      weakSpots[index] = yield* findFixes(context, diagnosis, results);
      update({ weakSpots: [...weakSpots] });
    }),
  );
  const summary = summarize(faults.length, {
    weakSpots,
    risks,
    singlePointsOfFailure,
    untested: listUntestedRisks(graph),
  });
  const notes = [
    ...listMaskingNotes(weakSpots, isPartial),
    ...(weakSpots.length === 0 ? listHeadroomNotes(maxLoad) : []),
    ...listInitialNotes(graph),
  ];
  update({ weakSpots, notes });
  const needsTimeline = isPartial ? faults.some(({ kind }) => kind === "incident") : Boolean(graph.incidents?.length);
  if (!needsTimeline) return update({ status: "complete", summary });
  const skipped = { status: "complete", isTimelineSkipped: true, summary: `${summary} ${timelineTooCostly}` } as const;
  if (isTimelineTooCostly(graph)) return update(skipped);
  update({ summary: "Running your declared timeline" }, skipped);
  const timeline = yield* checkTimeline(version);
  update({ timeline });
  const checked = yield* all(weakSpots.map((spot) => checkFixes(spot, timeline)));
  update({ weakSpots: checked, status: "complete", summary: `${summary} ${describeTimeline(timeline)}` });
}

function* diagnose(
  context: Context,
  results: readonly Assessment[],
  isPartial: boolean,
  update: Update,
): Task<Diagnosis[]> {
  const weak = results.filter((result) => result.isWeak && !isOnlyLateTimeouts(context, result));
  const groups = groupBy(weak, (result) => findCause(context, result).signature);
  const diagnoses = (yield* all([...groups.values()].map((group) => confirm(context, group)))).filter(
    (diagnosis) => diagnosis !== undefined,
  );
  const explained = new Set(diagnoses.flatMap(({ spot }) => spot.faults.map(({ id }) => id)));
  const tolerated = results
    .filter(({ fault }) => fault.kind !== "none" && !explained.has(fault.id))
    .map((result) => ({
      fault: result.fault,
      errorRate: Math.min(1, ratio(result.outcome.failed, result.outcome.requests)),
      ...(isPartial && { cause: explainTolerated(context, result) }),
    }));
  update({ tolerated: rankBy(tolerated, ({ errorRate }) => errorRate) });
  return rankBy(diagnoses, ({ spot, worst }) => (spot.kind === "slow-recovery" ? 2e12 : 0) + scoreSeverity(worst));
}
