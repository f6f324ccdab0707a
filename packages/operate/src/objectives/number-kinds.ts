import type { TimeSeries } from "@fieldbook/slo";
import type { RawSeries } from "./series-builder.ts";

/** The kind of values in a table: cumulative counters, counts per row, or rates per second. */
export const numberKinds = ["counters", "counts", "rates"] as const;

export type NumberKind = (typeof numberKinds)[number];

/** A counter only drops when it resets, while per-row counts drop about half the time. */
const maxResetRate = 0.05;

/** Guesses what a series' numbers mean. */
export function detectKind({ values, isRate = false }: RawSeries): NumberKind {
  if (isRate) return "rates";
  let drops = 0;
  let changes = 0;
  for (let index = 1; index < values.length; index += 1) {
    if (values[index]! < values[index - 1]!) drops += 1;
    if (values[index] !== values[index - 1]) changes += 1;
  }
  const isCounter = changes === 0 ? values[0] === 0 : drops / changes <= maxResetRate;
  if (isCounter) return "counters";
  return values.every((value) => Number.isInteger(value)) ? "counts" : "rates";
}

const listDropTimes = ({ times, values }: TimeSeries): readonly number[] =>
  Array.from(times).filter((_, index) => index > 0 && values[index]! < values[index - 1]!);

export const findBusiest = (series: readonly TimeSeries[]): TimeSeries =>
  series.reduce((max, item) => ((item.values.at(-1) ?? 0) > (max.values.at(-1) ?? 0) ? item : max));

/** Lists the columns that drop while the busiest one keeps rising, unless an instance's restart explains it. */
function listDroppingColumns(series: readonly TimeSeries[]): readonly TimeSeries[] {
  if (listDropTimes(findBusiest(series)).length > 0) return [];
  // A table with more than two columns may cover several instances, which restart separately.
  const counters = series.length > 2 ? series.filter((item) => detectKind(item) === "counters") : [];
  const restarts = new Set(counters.flatMap(listDropTimes));
  return series.filter((item) => listDropTimes(item).some((time) => !restarts.has(time)));
}

/** Reads a series as a counter, and returns its highest rate in events per ms. */
function findPeakRate({ times, values }: TimeSeries): number {
  let peakRate = 0;
  for (let index = 1; index < values.length; index += 1) {
    const increase = values[index]! - (values[index]! < values[index - 1]! ? 0 : values[index - 1]!);
    peakRate = Math.max(peakRate, increase / (times[index]! - times[index - 1]!));
  }
  return peakRate;
}

/** Counters from two sources aren't scraped at the same moment, so one can briefly outpace the other. */
const maxScrapeSkew = 1.5;

/** Whether a column drops too often, or grows too fast, to be a counter that was reset. */
function contradictsReset(column: TimeSeries, busiest: TimeSeries): boolean {
  const { values } = column;
  const rises = values.filter((value, index) => value > (values[index - 1] ?? Infinity)).length;
  return (
    listDropTimes(column).length > Math.max(1, rises / 3) ||
    findPeakRate(column) > maxScrapeSkew * findPeakRate(busiest)
  );
}

/** Whether a table that looks like counters may hold counts of steadily rising traffic. */
export const mayBeRisingCounts = (series: readonly TimeSeries[]): boolean => listDroppingColumns(series).length > 0;

/**
 * Whether a table's drops make no sense as counter resets. For example, errors of 1, 300, 1 next to totals of 1000,
 * 1010, 1020 would be 299 errors in 10 requests.
 */
export const rulesOutReset = (series: readonly TimeSeries[]): boolean =>
  listDroppingColumns(series).some((column) => contradictsReset(column, findBusiest(series)));

/** One source has at most a total, successes, and errors. More columns cover instances that restart separately. */
const maxColumnsPerSource = 3;

/** Whether a column drops while another keeps counting. A column that's at zero may have been reset with it. */
export function anyColumnDropsAlone(series: readonly TimeSeries[]): boolean {
  if (series.length > maxColumnsPerSource) return false;
  const drops = new Set(series.flatMap(listDropTimes));
  return series.some(({ times, values }) =>
    values.some((value, index) => drops.has(times[index]!) && value > 0 && value >= (values[index - 1] ?? Infinity)),
  );
}

/** Returns the median interval between samples, in ms. */
export function computeTypicalStep({ times }: TimeSeries): number {
  const gaps = Array.from({ length: Math.max(0, times.length - 1) }, (_, index) => times[index + 1]! - times[index]!);
  return gaps.toSorted((a, b) => a - b)[gaps.length >> 1] ?? 60_000;
}

/** Converts counts and rates to a cumulative counter, so that later steps only deal with counters. */
export function toCounter(series: TimeSeries, numbers: NumberKind): TimeSeries {
  const { labels, times, values } = series;
  if (numbers === "counters") return { labels, times, values };
  const step = computeTypicalStep(series);
  const weight = numbers === "rates" ? step / 1_000 : 1;
  // The first row covers the interval before it.
  const timestamps = new Float64Array(times.length + 1);
  const sums = new Float64Array(times.length + 1);
  timestamps[0] = times[0]! - step;
  for (let index = 0; index < times.length; index += 1) {
    timestamps[index + 1] = times[index]!;
    sums[index + 1] = sums[index]! + values[index]! * weight;
  }
  return { labels, times: timestamps, values: sums };
}
