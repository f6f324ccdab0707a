import { evaluate } from "../promql/evaluate.ts";
import { QueryError } from "../promql/expression.ts";
import { parseQuery } from "../promql/parse-query.ts";
import type { Column, Grid, Labels, TimeSeries } from "../promql/time-series.ts";
import { absent, getSeriesKey, withoutName } from "../promql/time-series.ts";
import type { Value } from "../promql/value.ts";
import { isColumns } from "../promql/value.ts";
import { findBlocker } from "./find-blocker.ts";
import { listStepWarnings } from "./history-limits.ts";
import type { MissingEvents } from "./missing-events.ts";
import type { Gap } from "./gaps.ts";
import { findGaps } from "./gaps.ts";
import type { PrometheusRelease } from "./increase.ts";
import { withWindow, listWindows } from "./objective-rules.ts";
import type { ServiceObjective } from "./service-objective.ts";

const minute = 60_000;

/** The longest supported history: two years. */
const maxMinutes = 1_060_000;

/** An SLI computed over a history for one label set. It doesn't depend on the target or the burn rates. */
export interface Measured {
  /** The labels that distinguish a query's results, such as the handler. Usually empty. */
  readonly labels: Labels;
  /** The evaluation times, one per minute. */
  readonly grid: Grid;
  /** Periods with no samples. */
  readonly gaps: readonly Gap[];
  /** Returns the error rate in the trailing window at each minute, or `absent` if Prometheus has no result. */
  shares(minutes: number): Readonly<Float64Array>;
  /** Counts the minutes in which a window is NaN although it had events, because an idle period divided by zero. */
  blindMinutes(minutes: number): number;
  /** Returns the event count in the trailing window at each minute, or undefined if the SLI doesn't count events. */
  events(minutes: number): Readonly<Float64Array> | undefined;
  /** Returns the reason the history can't show the error rate in a window of this length. */
  findBlocker?(minutes: number): MissingEvents | undefined;
  /** Whether the error rates depend on the export's step. */
  readonly isApproximate?: boolean;
  /** The error rate and event count for the whole history. */
  readonly whole: {
    readonly share: number;
    readonly events: number | undefined;
    /** Whether there's no error series, which is treated as no errors. */
    readonly isSilent: boolean;
  };
}

/** Returns one-minute steps from the first sample to the last. */
export function buildGrid(series: readonly TimeSeries[]): Grid {
  const start = series.reduce((first, { times }) => Math.min(first, times[0] ?? Infinity), Infinity);
  const end = series.reduce((last, { times }) => Math.max(last, times.at(-1) ?? -Infinity), -Infinity);
  if (!(end > start)) throw new QueryError("The history has fewer than two timestamps. Export a longer period.");
  const count = Math.floor((end - start) / minute) + 1;
  if (count <= maxMinutes) return { start, step: minute, count };
  const days = Math.ceil(count / 1_440);
  throw new QueryError(
    `The history spans ${days} days; the limit is two years. Export a shorter period. If you didn't expect that span, check the earliest and latest timestamps.`,
  );
}

export const toColumns = (value: Value, count: number): readonly Column[] =>
  isColumns(value)
    ? value
    : [{ labels: {}, values: typeof value === "number" ? new Float64Array(count).fill(value) : value }];

const toLabelsKey = ({ labels }: Column): string => getSeriesKey(withoutName(labels));

const joinLabelNames = ({ labels }: Column): string => Object.keys(withoutName(labels)).toSorted().join();

/** Returns the label sets to evaluate: those with errors, and those that have events but no error series. */
function listGroups(
  bad: readonly Column[],
  events: readonly Column[],
  { silenceIsGood, events: eventsQuery }: ServiceObjective["indicator"],
): readonly Column[] {
  if (!silenceIsGood) return bad;
  const errorKeys = new Set(bad.map(toLabelsKey));
  const [first] = bad;
  const errorFree = events.filter(
    (column) =>
      !errorKeys.has(toLabelsKey(column)) && (first === undefined || joinLabelNames(first) === joinLabelNames(column)),
  );
  const groups = [...bad, ...errorFree];
  // With no event count, a missing result is the only sign that nothing failed.
  return groups.length > 0 || eventsQuery !== undefined
    ? groups
    : [{ labels: {}, values: new Float64Array(1).fill(absent) }];
}

/** Evaluates and caches queries, either at every minute or once over the whole history. */
class QueryCache {
  readonly grid: Grid;
  readonly #series: readonly TimeSeries[];
  readonly #release: PrometheusRelease;
  readonly #cache = new Map<string, readonly Column[]>();

  constructor(series: readonly TimeSeries[], release: PrometheusRelease) {
    this.grid = buildGrid(series);
    this.#series = series;
    this.#release = release;
  }

  evaluate(query: string, minutes: number, skipsNaN = false): readonly Column[] {
    const text = withWindow(query, minutes);
    const key = `${skipsNaN} ${text}`;
    const evaluation = { series: this.#series, grid: this.grid, release: this.#release, skipsNaN };
    const columns = this.#cache.get(key) ?? toColumns(evaluate(parseQuery(text), evaluation), this.grid.count);
    this.#cache.set(key, columns);
    return columns;
  }

  /** A closed range over all samples needs no extrapolation, so the counts are exact. */
  evaluateOverall(query: string): readonly Column[] {
    const { start, step, count } = this.grid;
    const text = withWindow(query, ((count - 1) * step) / minute);
    const last = { start: start + (count - 1) * step, step: minute, count: 1 };
    const evaluation = { series: this.#series, grid: last, release: "2.0", skipsNaN: true } as const;
    return toColumns(evaluate(parseQuery(text), evaluation), 1);
  }
}

/**
 * Computes an SLO's SLI at every minute of a history, as Prometheus would. Windows are computed lazily and cached.
 *
 * @returns One result for each label set that the queries return.
 * @throws QueryError
 */
export function measure(
  objective: ServiceObjective,
  series: readonly TimeSeries[],
  release: PrometheusRelease,
): readonly Measured[] {
  const { indicator } = objective;
  const queries = new QueryCache(series, release);
  const { grid } = queries;
  const gaps = findGaps(series, grid);
  const overallRates = queries.evaluateOverall(indicator.badShare);
  const overallEvents = indicator.events === undefined ? [] : queries.evaluateOverall(indicator.events);
  const none = new Float64Array(grid.count).fill(absent);
  const maxWindow = Math.max(...listWindows(objective), 0) || objective.days * 1_440;
  const hasSubquery = /\[[^\]]*:/.test(indicator.badShare);
  const parseWindow = (minutes: number) => parseQuery(withWindow(indicator.badShare, minutes));
  const isApproximate = listStepWarnings(parseWindow(maxWindow), series).length > 0;
  return listGroups(queries.evaluate(indicator.badShare, maxWindow), overallEvents, indicator).map((group) => {
    const key = toLabelsKey(group);
    const findColumn = (columns: readonly Column[]): Column | undefined =>
      columns.find((column) => toLabelsKey(column) === key);
    const errorRate = findColumn(overallRates)?.values[0] ?? absent;
    if (errorRate > 1) {
      const problem = `${objective.name} has an error rate of ${Number((errorRate * 100).toPrecision(3))}%, which is impossible.`;
      throw new QueryError(`${problem} Check the history for a jump in a counter, or for swapped totals and errors.`);
    }
    const computeErrorRates = (minutes: number, skipsNaN = false): Readonly<Float64Array> =>
      findColumn(queries.evaluate(indicator.badShare, minutes, skipsNaN))?.values ?? none;
    const groupLabels = Object.entries(withoutName(group.labels));
    const ownSeries = series.filter(({ labels }) =>
      groupLabels.every(([name, value]) => (labels[name] ?? value) === value),
    );
    return {
      isApproximate,
      findBlocker: (minutes) => findBlocker(parseWindow(minutes), { series: ownSeries, grid, release }),
      labels: withoutName(group.labels),
      grid,
      gaps,
      shares: (minutes) => computeErrorRates(minutes),
      blindMinutes: (minutes) => {
        const values = computeErrorRates(minutes);
        if (!hasSubquery || !values.some((value) => Number.isNaN(value))) return 0;
        const withoutNaN = computeErrorRates(minutes, true);
        return values.reduce((sum, value, index) => sum + (Number.isNaN(value) && withoutNaN[index]! >= 0 ? 1 : 0), 0);
      },
      events: (minutes) =>
        indicator.events === undefined ? undefined : findColumn(queries.evaluate(indicator.events, minutes))?.values,
      whole: {
        share: errorRate !== absent ? errorRate : indicator.silenceIsGood ? 0 : NaN,
        events: findColumn(overallEvents)?.values[0],
        isSilent: errorRate === absent && indicator.silenceIsGood,
      },
    };
  });
}
