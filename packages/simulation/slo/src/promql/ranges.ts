import type { PrometheusRelease } from "../objectives/increase.ts";
import { computeExtrapolationFactor } from "../objectives/increase.ts";
import { linearRegression, quantile, computeVariance } from "./numbers.ts";
import { createRangeSum } from "./range-sums.ts";
import type { Grid, TimeSeries } from "./time-series.ts";
import { absent } from "./time-series.ts";

/** Computes a range function from the samples `first` through `last`, in the range `from`–`to`. */
type RangeEvaluator = (first: number, last: number, from: number, to: number, now: number) => number;

/** Returns the cumulative correction for counter resets at each sample. */
function computeResetCorrections(values: Readonly<Float64Array>): Float64Array {
  const corrections = new Float64Array(values.length);
  for (let index = 1; index < values.length; index += 1) {
    corrections[index] = corrections[index - 1]! + (values[index]! < values[index - 1]! ? values[index - 1]! : 0);
  }
  return corrections;
}

type RateKind = "rate" | "increase" | "delta";

function createRateEvaluator(
  { times, values }: TimeSeries,
  release: PrometheusRelease,
  kind: RateKind,
): RangeEvaluator {
  const corrections = kind === "delta" ? new Float64Array(values.length) : computeResetCorrections(values);
  return (first, last, from, to) => {
    if (first === last) return absent;
    const increase = values[last]! - values[first]! + (corrections[last]! - corrections[first]!);
    const samples = last - first + 1;
    // A gauge can be negative, so its extrapolation isn't clamped at 0.
    const firstValue = kind === "delta" ? Infinity : values[first]!;
    const factor = computeExtrapolationFactor(
      { increase, firstValue, first: times[first]!, last: times[last]!, samples },
      from,
      to,
      release,
    );
    return increase * (kind === "rate" ? factor / ((to - from) / 1_000) : factor);
  };
}

/** Evaluates `irate` or `idelta` from the last two samples. */
const createLastChangeEvaluator =
  ({ times, values }: TimeSeries, isRate: boolean): RangeEvaluator =>
  (first, last) => {
    if (first === last) return absent;
    const previous = values[last - 1]!;
    const current = values[last]!;
    if (!isRate) return current - previous;
    return (current < previous ? current : current - previous) / ((times[last]! - times[last - 1]!) / 1_000);
  };

/** Finds a minimum or maximum, ignoring NaN unless every sample is NaN. */
const createExtremumEvaluator =
  (values: Readonly<Float64Array>, isBetter: (a: number, b: number) => boolean): RangeEvaluator =>
  (first, last) => {
    let best = values[first]!;
    for (let index = first + 1; index <= last; index += 1) {
      if (isBetter(values[index]!, best) || Number.isNaN(best)) best = values[index]!;
    }
    return best;
  };

/** Counts the adjacent pairs of samples that pass a test. */
function countPairs(
  values: Readonly<Float64Array>,
  test: (previous: number, current: number) => boolean,
): RangeEvaluator {
  const counts = new Float64Array(values.length);
  for (let index = 1; index < values.length; index += 1) {
    counts[index] = counts[index - 1]! + (test(values[index - 1]!, values[index]!) ? 1 : 0);
  }
  return (first, last) => counts[last]! - counts[first]!;
}

type RangeFunction = (series: TimeSeries, release: PrometheusRelease, parameter: number) => RangeEvaluator;

const functions: Readonly<Record<string, RangeFunction>> = {
  rate: (series, release) => createRateEvaluator(series, release, "rate"),
  increase: (series, release) => createRateEvaluator(series, release, "increase"),
  delta: (series, release) => createRateEvaluator(series, release, "delta"),
  irate: (series) => createLastChangeEvaluator(series, true),
  idelta: (series) => createLastChangeEvaluator(series, false),
  count_over_time: () => (first, last) => last - first + 1,
  present_over_time: () => () => 1,
  sum_over_time: ({ values }) => createRangeSum(values),
  avg_over_time: ({ values }) => {
    const sum = createRangeSum(values);
    return (first, last) => sum(first, last) / (last - first + 1);
  },
  min_over_time: ({ values }) => createExtremumEvaluator(values, (a, b) => a < b),
  max_over_time: ({ values }) => createExtremumEvaluator(values, (a, b) => a > b),
  last_over_time:
    ({ values }) =>
    (_, last) =>
      values[last]!,
  changes: ({ values }) =>
    countPairs(
      values,
      (previous, current) => current !== previous && !(Number.isNaN(current) && Number.isNaN(previous)),
    ),
  resets: ({ values }) => countPairs(values, (previous, current) => current < previous),
  stddev_over_time:
    ({ values }) =>
    (first, last) =>
      Math.sqrt(computeVariance(values.subarray(first, last + 1))),
  stdvar_over_time:
    ({ values }) =>
    (first, last) =>
      computeVariance(values.subarray(first, last + 1)),
  quantile_over_time:
    ({ values }, _, q) =>
    (first, last) =>
      quantile(q, values.slice(first, last + 1)),
  deriv:
    ({ times, values }) =>
    (first, last) =>
      first === last ? absent : linearRegression(times, values, { first, last, zero: times[first]! }).slope,
  predict_linear:
    ({ times, values }, _, seconds) =>
    (first, last, _from, _to, now) => {
      if (first === last) return absent;
      const { slope, atZero } = linearRegression(times, values, { first, last, zero: now });
      return atZero + slope * seconds;
    },
};

export const rangeFunctions: readonly string[] = Object.keys(functions);

/** A range selector's length and offset, in ms. */
export interface Range {
  readonly range: number;
  readonly offset: number;
  /** The timestamp of the `@` modifier. */
  readonly pinnedAt?: number;
}

/**
 * Evaluates a range function at every step in a single pass. For sums and rates, the cost doesn't depend on the length
 * of the range.
 *
 * @param name One of `rangeFunctions`.
 * @param parameter The scalar argument of `quantile_over_time` or `predict_linear`.
 */
export function evaluateRanges(
  name: string,
  series: TimeSeries,
  grid: Grid,
  { range, offset, pinnedAt }: Range,
  release: PrometheusRelease,
  parameter = 0,
): Float64Array {
  const { times } = series;
  const compute = functions[name]!(series, release, parameter);
  const result = new Float64Array(grid.count).fill(absent);
  const isBefore = (time: number, from: number): boolean => time < from || (release === "3.0" && time === from);
  let first = 0;
  let end = 0;
  for (let index = 0; index < grid.count; index += 1) {
    const now = grid.start + index * grid.step;
    const to = (pinnedAt ?? now) - offset;
    const from = to - range;
    while (end < times.length && times[end]! <= to && !(series.isLate === true && times[end] === now)) end += 1;
    while (first < end && isBefore(times[first]!, from)) first += 1;
    if (first < end) result[index] = compute(first, end - 1, from, to, now);
  }
  return result;
}
