import { groupBy } from "@fieldbook/kernel";

export type Labels = Readonly<Record<string, string>>;

/** A series of samples in time order. Timestamps are in Unix ms. */
export interface TimeSeries {
  /** The metric name is in `__name__`. */
  readonly labels: Labels;
  readonly times: Readonly<Float64Array>;
  readonly values: Readonly<Float64Array>;
  /** Whether it has staleness markers, which are `absent` values. */
  readonly hasMarks?: boolean;
  /**
   * The step in ms, if the series came from a range query rather than from raw scrapes. Prometheus has already applied
   * lookback and staleness to it, so each sample is valid for one step and a gap means the series was absent.
   */
  readonly step?: number;
  /** Whether each sample is written just after the evaluation at its timestamp, by a recording rule that runs later. */
  readonly isLate?: boolean;
}

/** Evenly spaced evaluation times, in ms. */
export interface Grid {
  readonly start: number;
  readonly step: number;
  readonly count: number;
}

/** One series in a query result, with a value or `absent` for each step of the grid. */
export interface Column {
  readonly labels: Labels;
  readonly values: Readonly<Float64Array>;
}

/** The marker for "no sample". NaN can't be used, because it's a valid result, as in 0 / 0. */
export const absent = -Number.MAX_VALUE;

/** Returns a key that's the same for equal labels in any order. */
export const getSeriesKey = (labels: Labels, isIncluded: (label: string) => boolean = () => true): string =>
  JSON.stringify(
    Object.entries(labels)
      .filter(([label, value]) => value !== "" && isIncluded(label))
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );

export const pickLabels = (labels: Labels, isKept: (label: string) => boolean): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([label]) => isKept(label)));

export const withoutName = (labels: Labels): Labels => pickLabels(labels, (label) => label !== "__name__");

const plainName = /^[a-zA-Z_:][a-zA-Z0-9_:]*$/;
const plainLabel = /^[a-zA-Z_][a-zA-Z0-9_]*$/;

/**
 * Formats a series as Prometheus does: `http_requests_total{code="500"}`. Since 3.0, some names need quotes:
 * `{"http.requests"}`.
 */
export function seriesText(labels: Labels): string {
  const { __name__: name = "", ...rest } = labels;
  const quoteLabel = (label: string): string => (plainLabel.test(label) ? label : JSON.stringify(label));
  const labelPairs = Object.entries(rest).map(([label, value]) => `${quoteLabel(label)}=${JSON.stringify(value)}`);
  if (name !== "" && !plainName.test(name)) return `{${[JSON.stringify(name), ...labelPairs].join(",")}}`;
  return labelPairs.length === 0 && name !== "" ? name : `${name}{${labelPairs.join(",")}}`;
}

/** Merges columns with identical labels. At each step, the first column that has a value wins. */
export function mergeColumns(columns: readonly Column[]): readonly Column[] {
  return [...groupBy(columns, ({ labels }) => getSeriesKey(labels)).values()].map((group) => {
    if (group.length === 1) return group[0]!;
    const values = group[0]!.values.map(
      (_, index) => group.find((column) => column.values[index] !== absent)?.values[index] ?? absent,
    );
    return { labels: group[0]!.labels, values };
  });
}
