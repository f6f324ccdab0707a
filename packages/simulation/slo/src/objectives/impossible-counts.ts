import type { TimeSeries } from "../promql/time-series.ts";
import { absent, seriesText } from "../promql/time-series.ts";
import { findUnusedSeries } from "./history-limits.ts";
import type { Measured } from "./measure.ts";
import type { MissingEvents } from "./missing-events.ts";
import { createUnknownVerdict } from "./missing-events.ts";
import { inferSampleInterval } from "./sample-interval.ts";
import type { Indicator } from "./service-objective.ts";

/** Returns how far an error rate is outside 0 to 1, or 0 if there's no result. */
function computeExcess(errorRate: number): number {
  const excess = Math.max(-errorRate, errorRate - 1);
  // Anything smaller is a rounding error.
  return errorRate !== absent && excess > 1e-9 ? excess : 0;
}

/** Returns the shortest window, in minutes, that holds two samples of every series in the query. */
function computeSkewMinutes({ badShare }: Indicator, series: readonly TimeSeries[]): number {
  const unused = new Set(findUnusedSeries([badShare], series));
  const interval = series
    .filter((item) => !unused.has(item))
    .reduce((max, item) => Math.max(max, inferSampleInterval(item) ?? 0), 60_000);
  return Math.ceil((2 * interval) / 60_000);
}

/**
 * Creates a test for whether scrape skew can explain an error rate. Counters that are read at different times disagree
 * by the events between the readings. Inside a window that cancels out, so only the traffic at its edges counts.
 */
function createSkewTest(measured: Measured, skew: number) {
  const recent = measured.events(skew);
  const findPeakNear = (edge: number): number =>
    recent!
      .subarray(Math.max(0, edge - skew), Math.max(0, edge + 2 * skew + 1))
      .reduce((max, events) => (events > max ? events : max), 0);
  return (errorRate: number, events: number | undefined, from: number, to: number): boolean => {
    const excess = computeExcess(errorRate);
    if (excess === 0) return true;
    if (recent === undefined || events === undefined || events === absent) return excess <= skew / (to - from);
    const allowance = Math.max(findPeakNear(from), findPeakNear(to));
    return events === 0 ? allowance > 0 : excess * events <= allowance;
  };
}

function describeViolation(measured: Measured, errorRate: number, when: string): MissingEvents {
  const problem = errorRate < 0 ? "Good events exceed the total" : "Bad events exceed the total";
  const scope = Object.keys(measured.labels).length === 0 ? "" : ` for ${seriesText(measured.labels)}`;
  return createUnknownVerdict(
    `${problem}${scope} ${when}, by more than scrape skew can explain.`,
    "Check that both queries count the same events and that the export has all of their series, or export another period.",
  );
}

/**
 * Checks that bad events stay between zero and the total, in every hour and over the whole history. The overall rate
 * isn't enough, because a period with negative errors cancels out a real outage.
 */
export function detectImpossibleCounts(
  indicator: Indicator,
  measured: Measured,
  series: readonly TimeSeries[],
  formatTime: (timestamp: number) => string,
): MissingEvents | undefined {
  const { grid, whole } = measured;
  const skew = computeSkewMinutes(indicator, series);
  const window = Math.max(60, 10 * skew);
  const errorRates = measured.shares(window);
  if (computeExcess(whole.share) === 0 && errorRates.every((rate) => computeExcess(rate) === 0)) return undefined;
  const isExplained = createSkewTest(measured, skew);
  const events = measured.events(window);
  const end = errorRates.findIndex((rate, minute) => !isExplained(rate, events?.[minute], minute - window, minute));
  if (end === -1) {
    return isExplained(whole.share, whole.events, 0, grid.count - 1)
      ? undefined
      : describeViolation(measured, whole.share, "over the whole history");
  }
  // The long window takes a while to notice, so the short one gives the start.
  const recentRates = measured.shares(skew);
  let start = end;
  while (start > 0 && computeExcess(recentRates[start]!) > 0) start -= 1;
  const time = formatTime(grid.start + start * grid.step);
  return describeViolation(measured, errorRates[end]!, `from ${time} UTC`);
}
