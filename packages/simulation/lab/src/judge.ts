import type { Tally } from "./campaign.ts";
import type { AgreesExpectation, DiffersExpectation, Expectation } from "./claim.ts";
import type { AnyExperiment } from "./experiment.ts";
import { unitSuffix, metricText, formatMetricValues } from "./metric-text.ts";
import type { Interval } from "./statistics.ts";
import { meanInterval, minRunsForInterval, shareInterval } from "./statistics.ts";

/** Whether an expectation was met, with a summary and confidence interval. */
export interface ExpectationResult {
  readonly met: boolean;
  /** The observed result, whether or not it met the expectation: "violated in 101 of 2,000 runs (4.1% to 6.1%)". */
  readonly message: string;
  /** The 95% interval of a property's violation rate, or the 99% interval of a metric's mean. */
  readonly interval: Interval;
  /** The first seed that violates the property, or 1. */
  readonly shownSeed: number;
}

/** Returns the properties that each run must check for an expectation. */
export const wantedProperties = (expectation: Expectation): readonly string[] =>
  "property" in expectation ? [expectation.property] : [];

/**
 * Checks an expectation against its campaign's tally. An unknown verdict never counts as "holds".
 *
 * @throws RangeError if the tally and the expectation cover different seeds.
 */
export function judge(experiment: AnyExperiment, expectation: Expectation, tally: Tally): ExpectationResult {
  if (tally.firstSeed !== 1 || tally.runs !== expectation.seeds) {
    throw new RangeError(`The expectation covers seeds 1 to ${count(expectation.seeds)}; the tally doesn't.`);
  }
  if (expectation.kind === "agrees" || expectation.kind === "differs")
    return checkMetric(experiment, expectation, tally);
  const description = describeProperty(tally, expectation.property);
  const property = tally.properties[expectation.property]!;
  const met = expectation.kind === "holds" ? property.holds === tally.runs : property.violated >= expectation.atLeast;
  return {
    met,
    message: description,
    interval: shareInterval(property.violated, tally.runs),
    shownSeed: property.violatedSeeds[0] ?? property.unknownSeeds[0] ?? tally.firstSeed,
  };
}

/** Summarizes a property's verdicts, including any unknown ones: "violated in 101 of 2,000 runs (4.1% to 6.1%)". */
function describeProperty(tally: Tally, property: string): string {
  const counts = tally.properties[property];
  if (counts === undefined) throw new RangeError(`The tally has no results for "${property}".`);
  const unknown = counts.unknown === 0 ? "" : `; unknown in ${count(counts.unknown)}`;
  const runs = count(tally.runs);
  if (counts.violated === 0) {
    const passed = counts.unknown === 0 ? `held in all ${runs} runs` : `held in ${count(counts.holds)} of ${runs} runs`;
    const { high } = shareInterval(0, tally.runs);
    return `${passed} (violated in at most ${toPercentDigits(high)}% of runs, 95% confidence)${unknown}`;
  }
  const { low, high } = shareInterval(counts.violated, tally.runs);
  const all = counts.violated === tally.runs ? "all" : `${count(counts.violated)} of`;
  return `violated in ${all} ${runs} runs (${toPercentDigits(low)}% to ${toPercentDigits(high)}%)${unknown}`;
}

function checkMetric(
  experiment: AnyExperiment,
  expectation: AgreesExpectation | DiffersExpectation,
  tally: Tally,
): ExpectationResult {
  const { metric, value } = expectation;
  const interval = meanInterval(tally.metrics[metric]!);
  const halfWidth = (interval.high - interval.low) / 2;
  const met =
    expectation.kind === "agrees"
      ? interval.low <= value && value <= interval.high && halfWidth <= expectation.within
      : value < interval.low - expectation.by || value > interval.high + expectation.by;
  const valueText = metricText(value, experiment.metrics[metric]!);
  const relation = expectation.kind === "agrees" ? "expected" : "not";
  return {
    met,
    message: `${describeMetric(experiment.metrics, tally, metric)}; ${relation} ${valueText} (${expectation.formula})`,
    interval,
    shownSeed: tally.firstSeed,
  };
}

/** Summarizes a metric: "mean availability 98.02% (98.00 to 98.04%, 99% confidence, 400 runs)". */
export function describeMetric(metrics: AnyExperiment["metrics"], tally: Tally, metric: string): string {
  const spec = metrics[metric];
  const moments = tally.metrics[metric];
  if (spec === undefined) throw new RangeError(`Unknown metric "${metric}".`);
  if (moments === undefined) return `no run measured the ${spec.label}`;
  const hasTooFewRuns = moments.count < minRunsForInterval;
  const { low, high } = hasTooFewRuns ? { low: moments.mean, high: moments.mean } : meanInterval(moments);
  const formatted = formatMetricValues([moments.mean, low, high], spec);
  const unit = unitSuffix(formatted.unit);
  const [mean, from, to] = formatted.texts;
  const summary = `mean ${spec.label} ${mean!}${unit}`;
  if (hasTooFewRuns) return `${summary} (${count(moments.count)} runs, too few for an interval)`;
  return `${summary} (${from!} to ${to!}${unit}, 99% confidence, ${count(moments.count)} runs)`;
}

/** Formats 20000 as "20,000". Avoids `toLocaleString`, which varies between machines. */
export function count(number: number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** Formats a fraction as a percentage with one decimal place, or more near 0% and 100%. */
function toPercentDigits(fraction: number): string {
  const value = fraction * 100;
  if (value === 0 || value === 100) return String(value);
  const distanceToBound = Math.min(value, 100 - value);
  return value.toFixed(distanceToBound >= 0.95 ? 1 : distanceToBound >= 0.095 ? 2 : 3);
}
