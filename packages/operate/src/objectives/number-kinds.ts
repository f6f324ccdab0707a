import type { TimeSeries } from "@fieldbook/slo";
import type { RawSeries } from "./series-builder.ts";

/** The kind of values in a table: cumulative counters, counts per row, or rates per second. */
export const numberKinds = ["counters", "counts", "rates"] as const;

export type NumberKind = (typeof numberKinds)[number];

/** A counter only drops when it resets, while per-row counts drop about half the time. */
const maxResetRate = 0.05;

/** One source has at most a total, successes, and errors. More columns cover instances that restart separately. */
const maxColumnsPerSource = 3;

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

/**
 * Whether the changing column with the largest last value looks like a counter, even one that keeps restarting. This is
 * a second check, because `detectKind` sees only one column and mistakes an idle or quiet counter for counts.
 */
export function mayBeCounters(series: readonly RawSeries[]): boolean {
  const changing = series.filter(({ values }) => values.some((value) => value !== values[0]));
  if (changing.length === 0) return false;
  const busiest: RawSeries = findBusiest(changing);
  return busiest.isRate !== true && (detectKind(busiest) === "counters" || isSawtooth(busiest));
}

/** Whether a column drops while the busiest one keeps rising, unless an instance's restart explains it. */
export function mayBeRisingCounts(series: readonly TimeSeries[]): boolean {
  if (listDropTimes(findBusiest(series)).length > 0) return false;
  // A table with more than two columns may cover several instances, which restart separately.
  const counters = series.length > 2 ? series.filter((item) => detectKind(item) === "counters") : [];
  const restarts = new Set(counters.flatMap(listDropTimes));
  return series.flatMap(listDropTimes).some((time) => !restarts.has(time));
}

/** The change from one row to the next. */
interface Step {
  readonly from: number;
  readonly to: number;
  readonly ms: number;
}

const listSteps = ({ times, values }: TimeSeries): readonly Step[] =>
  Array.from(values.subarray(1), (to, index) => ({ from: values[index]!, to, ms: times[index + 1]! - times[index]! }));

const isDrop = ({ from, to }: Step): boolean => to < from;
const isRise = ({ from, to }: Step): boolean => to > from;

/** Returns a series' steepest rise, per ms. */
const findPeakRate = (series: TimeSeries): number =>
  listSteps(series).reduce((max, { from, to, ms }) => Math.max(max, (to - from) / ms), 0);

const findMedian = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

/**
 * Whether a column climbs for at least ten rows' worth of events, starts over from zero, and climbs again,
 * as in 5000, 5100, 80, 180. Counts don't do that: they dip, jump back up, or stay down.
 */
function startsOver(series: TimeSeries): boolean {
  if (detectKind(series) !== "counters") return false;
  const [steps, rate] = [listSteps(series), findPeakRate(series)];
  const perRow = rate * computeTypicalStep(series);
  const beforeLastRise = steps.slice(0, Math.max(0, steps.findLastIndex(isRise)));
  return beforeLastRise.some((step) => isDrop(step) && step.from >= 10 * perRow && step.to <= 2 * rate * step.ms);
}

/**
 * Whether a column with much of the traffic clearly resets. If a table has a single source, its other columns can only
 * drop at the same time, since errors that drop earlier or later could be the end of an outage.
 */
export function hasClearReset(series: readonly TimeSeries[]): boolean {
  const busiestRate = findPeakRate(findBusiest(series));
  const restarted = series.filter((item) => findPeakRate(item) >= busiestRate / 4 && startsOver(item));
  if (restarted.length === 0) return false;
  if (series.length > maxColumnsPerSource) return true;
  const restarts = new Set(restarted.flatMap(listDropTimes));
  return series.flatMap(listDropTimes).every((time) => restarts.has(time));
}

/** Counters from two sources aren't scraped at the same moment, so one can briefly outpace the other. */
const maxScrapeSkew = 1.5;

/**
 * Whether every drop fits a counter's restart, as in 900, 901, 0, 1: drops are rare, the column counts before and after
 * each, and it never outpaces the busiest one. An outage in counts, such as 300, 300, 0, 0, doesn't fit.
 */
export function dropsFitRestarts(series: readonly TimeSeries[]): boolean {
  const maxRate = maxScrapeSkew * findPeakRate(findBusiest(series));
  return series.every((item) => {
    const changes = listSteps(item).filter(({ from, to }) => from !== to);
    const isRare = changes.filter(isDrop).length <= Math.max(1, changes.filter(isRise).length / 3);
    const risesAt = (index: number): boolean => changes[index] !== undefined && isRise(changes[index]);
    const fits = (step: Step, index: number): boolean =>
      isRise(step)
        ? step.to - step.from <= maxRate * step.ms
        : step.to <= maxRate * step.ms && risesAt(index - 1) && risesAt(index + 1);
    return isRare && changes.every(fits);
  });
}

export const hasDrops = (series: readonly TimeSeries[]): boolean =>
  series.some((item) => listDropTimes(item).length > 0);

/** Whether a column keeps climbing and starting over, as in 100, 200, 300, 100, like a counter in a crash loop. */
export function isSawtooth(series: TimeSeries): boolean {
  const steps = listSteps(series);
  const [drops, rises] = [steps.filter(isDrop), steps.filter(isRise)];
  // Noisy counts drop as often as they rise, and sometimes twice in a row.
  const alwaysRisesAgain = steps.every((step, index) => index === 0 || !isDrop(steps[index - 1]!) || isRise(step));
  const climbs = rises.length >= 1.5 * drops.length || alwaysRisesAgain;
  const dropsToZero = findMedian(drops.map(({ to }) => to)) <= 2 * findMedian(rises.map(({ from, to }) => to - from));
  return drops.length > 0 && climbs && dropsToZero;
}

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
