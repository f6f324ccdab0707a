import type { Lookback } from "../objectives/history-limits.ts";
import {
  formatSpan,
  noLookback,
  listStalenessWarnings,
  listStepWarnings,
  findMaxLookback,
} from "../objectives/history-limits.ts";
import { formatSelector } from "../objectives/missing-events.ts";
import type { Expression, Selector } from "../promql/expression.ts";
import { isContradictory, matcherOf } from "../promql/matchers.ts";
import { getMetricName, getChildren, collectSelectors } from "../promql/selectors.ts";
import type { Grid, TimeSeries } from "../promql/time-series.ts";

/** Caveats on a rule's result. A rule inherits the caveats of the recording rules it uses. */
export interface Caveats {
  readonly warnings: readonly string[];
  readonly isApproximate: boolean;
  readonly lookback: Lookback;
}

export const noCaveats: Caveats = { warnings: [], isApproximate: false, lookback: noLookback };

export const mergeCaveats = (caveats: readonly Caveats[]): Caveats => ({
  warnings: [...new Set(caveats.flatMap(({ warnings }) => warnings))],
  isApproximate: caveats.some(({ isApproximate }) => isApproximate),
  lookback: findMaxLookback(caveats.map(({ lookback }) => lookback)),
});

/** Returns the selectors that match no series, except for the metrics in `ignored`. */
export const findUnmatchedSelectors = (
  expression: Expression,
  series: readonly TimeSeries[],
  ignored: ReadonlySet<string>,
): readonly Selector[] =>
  collectSelectors(expression).filter((selector) => {
    const matches = matcherOf(selector.matchers);
    return !ignored.has(getMetricName(selector) ?? "") && !series.some(({ labels }) => matches(labels));
  });

export const lateSubqueryWarning =
  "A subquery reads a recording rule that runs later, so it may be off by one evaluation.";

const collectSubquerySelectors = (expression: Expression): readonly Selector[] =>
  expression.kind === "subquery"
    ? collectSelectors(expression)
    : getChildren(expression).flatMap(collectSubquerySelectors);

interface EvaluatedQuery {
  readonly expression: Expression;
  readonly series: readonly TimeSeries[];
  readonly grid: Grid;
  readonly lookback: Lookback;
  readonly unmatched: readonly Selector[];
}

export function collectCaveats(query: EvaluatedQuery, inherited: readonly Caveats[]): Caveats {
  const { expression, series, grid, lookback, unmatched } = query;
  const stepDependent = listStepWarnings(expression, series);
  const isLate = ({ matchers }: Selector): boolean =>
    series.some((item) => item.isLate === true && matcherOf(matchers)(item.labels));
  const warnings = [
    ...stepDependent,
    ...listStalenessWarnings(expression, series, grid),
    ...unmatched.map((selector) =>
      isContradictory(selector)
        ? `No series can match ${formatSelector(selector)}. Fix or remove that part of the query.`
        : `No series matches ${formatSelector(selector)}, so it's assumed never to have existed.`,
    ),
    ...(lookback.offset > 0
      ? [`It wasn't evaluated for the first ${formatSpan(lookback.offset)}, when its offset or @ has no data yet.`]
      : []),
    ...(collectSubquerySelectors(expression).some(isLate) ? [lateSubqueryWarning] : []),
  ];
  return mergeCaveats([{ warnings, isApproximate: stepDependent.length > 0, lookback }, ...inherited]);
}
