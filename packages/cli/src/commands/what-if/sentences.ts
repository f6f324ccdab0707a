import type { Account } from "@fieldbook/input";
import { capitalize } from "@fieldbook/kernel/internal";
import type { Change, Caveat, ModelCheck, Mitigation, WhatIf } from "@fieldbook/load";
import { durationText } from "@fieldbook/load";
import { formatCount } from "@fieldbook/assess";
import type { NumberKind } from "../../number-kinds.ts";

/** The scenario to predict. */
export interface Scenario {
  readonly name: string;
  readonly load: number;
  readonly objective: number;
  readonly change: Change;
  /** Whether the history counts attempts as well as requests. */
  readonly countsAttempts: boolean;
  readonly instances: number | undefined;
  /** How a table's request counts were read. */
  readonly numbers?: NumberKind | undefined;
  /** Whether the history says which requests failed. */
  readonly hasOutcomes: boolean;
  readonly input: readonly Account[];
  /** Everything that was ignored or assumed while reading the history. */
  readonly warnings: readonly string[];
}

/** Formats a success rate, with more digits the closer it is to 100%: 0.99932 → "99.93%". */
export function formatSuccess(fraction: number): string {
  const failed = 100 * (1 - fraction);
  if (failed < 0.00005) return "100%";
  const digits = failed >= 1 ? 1 : failed >= 0.01 ? 2 : failed >= 0.001 ? 3 : 4;
  return `${Number((100 - failed).toFixed(digits))}%`;
}

const formatRounded = (value: number): string => String(Number(value.toPrecision(3)));
export const formatRate = (rate: number): string => `${formatRounded(rate)}/s`;
/** A simulation is only good to three digits. */
const formatTime = (time: number): string => durationText(Number(time.toPrecision(3)));

const formatPercentile = (fraction: number): string => `p${Number((fraction * 100).toFixed(2))} latency`;

function formatLoad(load: number): string {
  const percent = Math.round(1_000 * (load - 1)) / 10;
  if (percent === 0) return "today's load";
  return percent > 0 ? `${percent}% more load` : `${-percent}% less load`;
}

/**
 * Formats a change, such as "2 more instances" or "a retry budget of 10%".
 *
 * @param currentInstances The current instance count.
 * @param currentServers The current total concurrency.
 */
function formatChange(
  { instances, servers, retryBudget, queue }: Change,
  currentInstances: number | undefined,
  currentServers?: number,
): string {
  const added = (instances ?? 0) - (currentInstances ?? 0);
  const texts = [
    ...(instances === undefined
      ? []
      : [
          `${Math.abs(added) === 1 ? "one" : String(Math.abs(added))} ${added < 0 ? "fewer" : "more"} instance${Math.abs(added) === 1 ? "" : "s"}`,
        ]),
    ...(servers === undefined ? [] : [`a concurrency of ${servers} instead of ${currentServers}`]),
    ...(retryBudget === undefined ? [] : [`a retry budget of ${Number((retryBudget * 100).toPrecision(6))}%`]),
    ...(queue === undefined ? [] : [`a queue limit of ${queue}${(currentInstances ?? 1) > 1 ? " per instance" : ""}`]),
  ];
  return texts.join(" and ");
}

/** Formats the scenario: "30% more load and 2 more instances". */
const formatScenario = ({ load, change, instances }: Scenario): string =>
  [formatLoad(load), formatChange(change, instances)].filter((text) => text !== "").join(" and ");

const formatError = (error: number): string => {
  const percent = Math.round(100 * Math.abs(error));
  return percent === 0 ? "accurate to within 1%" : `${percent}% too ${error < 0 ? "low" : "high"}`;
};

const formatSampling = (heldBackBy: WhatIf["recorded"]["heldBackBy"]): string =>
  heldBackBy === "10 minutes" ? "10 of every 30 minutes" : `every third ${heldBackBy}`;

/** Describes the model's accuracy on the holdout data. */
export const formatAccuracy = (check: ModelCheck, { heldBackMinutes, heldBackBy }: WhatIf["recorded"]): string => {
  const minutes = Math.round(heldBackMinutes).toLocaleString("en");
  return (
    `On the ${minutes} held-out minutes (${formatSampling(heldBackBy)}), the model predicted ${formatSuccess(check.said)} and the actual rate was ` +
    `${formatSuccess(check.was)}. At peak load, its ${formatPercentile(check.share)} was ${formatError(check.latencyError)}.`
  );
};

/** Latency that grows by less than this factor is described as barely growing. */
const minLatencyGrowth = 1.3;

/** Explains why there's no prediction, and how to get one. */
export function formatCaveat(caveat: Caveat, { recorded }: WhatIf, scenario: Scenario): string {
  switch (caveat.kind) {
    case "few-records":
      if (caveat.minutes >= caveat.needed)
        return "The history is long enough, but has too few requests at different loads. Add busier periods with --history.";
      return `The history has ${formatCount(Math.floor(caveat.minutes), "minute")} of traffic. It needs at least ${caveat.needed}, with both low and high load. Add more files with --history. A short load test isn't enough.`;
    case "steady-load":
      return `The load barely changes (${formatRate(caveat.quietest)} to ${formatRate(caveat.busiest)}), so the history doesn't show the effect of more load. Add quieter or busier periods.`;
    case "no-spread":
      return "The history doesn't show the latency distribution. It needs a histogram or two percentiles, such as p50 and p95, with at least 20 requests per minute.";
    case "wide-spread":
      return `At low load, the latency percentiles range from ${formatTime(caveat.low)} to ${formatTime(caveat.high)}, which is too wide to model. Check each latency's unit, or export fast and slow endpoints separately.`;
    case "too-large":
      return `At ${formatRate(recorded.busiest)} and ${formatTime(caveat.latency)} each, over a million requests would be in progress at once, which is too many to model. Check --numbers and each latency's unit.`;
    case "no-holdout":
      return `The model can't be validated, because the held-out periods (${formatSampling(recorded.heldBackBy)}) have no requests or no latencies. Use a history without those gaps.`;
    case "no-successes":
      return `No request succeeds in the model at the recorded peak of ${formatRate(recorded.busiest)}. Check that the errors only count failed requests, and use a period when the service was up.`;
    case "no-limit-seen":
      return (
        `Latency ${caveat.busy < minLatencyGrowth * caveat.quiet ? "barely grows" : "grows"} with load: ${formatPercentile(caveat.share)} is ${formatTime(caveat.quiet)} at ${formatRate(caveat.quietest)} and ${formatTime(caveat.busy)} at ${formatRate(caveat.busiest)}. ` +
        (caveat.busy < minLatencyGrowth * caveat.quiet
          ? "The service was never busy enough to show its capacity, or its latency depends on something else. "
          : "But it doesn't grow the way queueing would make it, so the history doesn't show the service's capacity. ") +
        `Add a load test that goes beyond ${formatRate(recorded.busiest)}, or pass the total concurrency with --servers.`
      );
    case "wrong-model":
      return "The model doesn't fit this service. It assumes one queue and one dependency, but something else is affecting latency, such as a second dependency, a few very slow requests, or a scheduled job. Unrecorded retries have the same effect, so if clients retry, pass --attempts.";
    case "no-timeout":
      return (
        "Failures don't increase with load in this history, so the client timeout can't be estimated. Pass it explicitly, such as --timeout 2s. " +
        (caveat.slow === undefined
          ? `With ${formatScenario(scenario)}, peak load would exceed the service's capacity.`
          : `Only latency can be predicted: with ${formatScenario(scenario)}, the model's ${formatPercentile(recorded.share)} at peak load goes from ${formatTime(caveat.slowBefore)} to ${formatTime(caveat.slow)} (recorded: ${formatTime(recorded.slow)}).`)
      );
  }
}

const formatMitigation = (
  { change, outcome }: Mitigation,
  currentInstances: number | undefined,
  currentServers: number,
): string => `${formatChange(change, currentInstances, currentServers)} (${formatSuccess(outcome.success.mean)})`;

const joinList = (texts: readonly string[], conjunction: string): string =>
  texts.length < 2
    ? (texts[0] ?? "")
    : `${texts.slice(0, -1).join(", ")}${texts.length > 2 ? "," : ""} ${conjunction} ${texts.at(-1)!}`;

/** Describes the predicted latency, for a history that can't support a success rate. */
export function formatLatencyPrediction({ recorded, answer }: WhatIf, scenario: Scenario): string {
  const { after, slowBefore } = answer!;
  if (after.collapses > 0 || !(after.slow.mean > 0 && slowBefore > 0))
    return `With ${formatScenario(scenario)}, peak load could exceed the service's capacity.`;
  return `Only latency can be predicted: with ${formatScenario(scenario)}, the model's ${formatPercentile(recorded.share)} at peak load goes from ${formatTime(slowBefore)} to ${formatTime(after.slow.mean)} (recorded: ${formatTime(recorded.slow)}).`;
}

/** Describes the predicted change, and the mitigations that meet the SLO. */
export function formatPrediction({ recorded, calibrated, answer }: WhatIf, scenario: Scenario): string {
  const { after, slowBefore, least: min, most: max, isWide, remedies: mitigations } = answer!;
  const { instances, objective } = scenario;
  const condition = `With ${formatScenario(scenario)}`;
  const success = after.success.mean;
  const range = formatSuccess(min) === formatSuccess(max) ? "" : ` (${formatSuccess(min)} to ${formatSuccess(max)})`;
  const verb = formatSuccess(success) === formatSuccess(recorded.success) ? "stays" : "becomes";
  const cause =
    calibrated!.attempts > 1
      ? "a brief slowdown set off a retry storm that kept it down"
      : "load near or above its capacity built up a queue until most requests timed out";
  const sentences = [
    after.collapses > 0
      ? `${condition}, the service can collapse. In ${after.collapses} of ${after.runs} simulated runs, ${cause}.`
      : isWide
        ? `${condition}, the service is too close to capacity for a precise prediction. Today's success rate of ${formatSuccess(recorded.success)} could become anything from ${formatSuccess(min)} to ${formatSuccess(max)}.`
        : `${condition}, today's success rate of ${formatSuccess(recorded.success)} ${verb} ${formatSuccess(success)}${range}.`,
  ];
  if (after.collapses === 0 && !isWide && after.slow.mean > 0 && slowBefore > 0) {
    sentences.push(
      `At peak load, the model's ${formatPercentile(recorded.share)} goes from ${formatTime(slowBefore)} to ${formatTime(after.slow.mean)} (recorded: ${formatTime(recorded.slow)}).`,
    );
  }
  const goal = Math.min(objective, recorded.success);
  const goalText = goal < objective ? `today's ${formatSuccess(goal)}` : formatSuccess(goal);
  const describeMitigations = (isMaintained: boolean): readonly string[] =>
    mitigations
      .filter(({ keepsObjective }) => keepsObjective === isMaintained)
      .map((mitigation) => formatMitigation(mitigation, instances, calibrated!.servers.servers));
  const effective = describeMitigations(true);
  const ineffective = describeMitigations(false);
  if (effective.length > 0) sentences.push(`${capitalize(joinList(effective, "or"))} would maintain ${goalText}.`);
  if (ineffective.length > 0) {
    const verbPhrase = effective.length > 0 ? "wouldn't" : `wouldn't maintain ${goalText}`;
    sentences.push(`${capitalize(joinList(ineffective, "or"))} ${verbPhrase}.`);
  }
  return sentences.join(" ");
}
