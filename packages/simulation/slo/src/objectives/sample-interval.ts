import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { Expression } from "../promql/expression.ts";
import { matcherOf } from "../promql/matchers.ts";
import { collectRangeCalls } from "../promql/selectors.ts";
import type { TimeSeries } from "../promql/time-series.ts";
import { minutesText } from "../promql/tokens.ts";
import type { PrometheusRelease } from "./increase.ts";
import type { MissingEvents } from "./missing-events.ts";
import { createUnknownVerdict } from "./missing-events.ts";

/** Functions that need at least two samples in their range. */
const twoSampleFunctions = new Set(["rate", "increase", "delta", "irate", "idelta", "deriv", "predict_linear"]);

/** This many samples are enough to estimate the interval. */
const maxSamples = 1_000;

/** Returns the step or the median sample interval, in ms. Undefined for a single raw sample. */
export function inferSampleInterval({ times, step }: TimeSeries): number | undefined {
  if (step !== undefined) return step;
  const intervals = Float64Array.from(times.subarray(1, maxSamples), (time, index) => time - times[index]!);
  return percentileOfUnsorted(intervals, 50);
}

/**
 * Reports a range that's too short for the spacing of the history's samples. Prometheus itself scrapes more often, so
 * the query would behave differently there.
 *
 * @param interval The evaluation interval in ms.
 */
export function detectTooFewSamples(
  expression: Expression,
  series: readonly TimeSeries[],
  release: PrometheusRelease,
  interval = 60_000,
): MissingEvents | undefined {
  for (const { name, selector } of collectRangeCalls(expression)) {
    const { matchers, range = 0 } = selector;
    const matches = matcherOf(matchers);
    const matching = series.filter(({ labels }) => matches(labels));
    // One sparse raw series is normal, but one coarse export isn't.
    const minInterval = matching.reduce((min, item) => Math.min(min, inferSampleInterval(item) ?? Infinity), Infinity);
    const spacing = matching.reduce((max, { step = 0 }) => Math.max(max, step), minInterval);
    const minSamples = twoSampleFunctions.has(name) ? 2 : 1;
    // If every evaluation lands on a sample, the range gets one sample for free.
    const isAligned = interval % spacing === 0;
    const span = (isAligned ? minSamples - 1 : minSamples) * spacing;
    const isEnough = range > span || (range === span && (!isAligned || release !== "3.0"));
    if (spacing === Infinity || isEnough) continue;
    return createUnknownVerdict(
      `Its ${minutesText(range / 60_000)} window needs ${minSamples === 2 ? "two samples" : "a sample"}, but the history only has one every ${minutesText(spacing / 60_000)}.`,
      `Export the metrics at the scrape interval, such as step=${Math.max(1, Math.floor(range / 4_000))}.`,
    );
  }
  return undefined;
}
