import type { Expression, Selector } from "../promql/expression.ts";
import { QueryError } from "../promql/expression.ts";
import { matcherOf } from "../promql/matchers.ts";
import { parseQuery } from "../promql/parse-query.ts";
import { getChildren, collectRangeCalls, collectSelectors } from "../promql/selectors.ts";
import type { Grid, Labels, TimeSeries } from "../promql/time-series.ts";
import { seriesText } from "../promql/time-series.ts";
import { minutesText } from "../promql/tokens.ts";
import type { MissingEvents } from "./missing-events.ts";
import { createUnknownVerdict } from "./missing-events.ts";
import { withWindow } from "./objective-rules.ts";
import { inferSampleInterval } from "./sample-interval.ts";

/** A series that was in the export but can't be evaluated. */
export interface SkippedSeries {
  readonly labels: Labels;
  /** Completes the sentence "The series …", such as "is a native histogram". */
  readonly reason: string;
}

/** How much history a query needs before it can be evaluated, in ms. */
export interface Lookback {
  /** The largest offset, or the time until the last `@`. Before that, part of the query has no data at all. */
  readonly offset: number;
  /** The same, plus the ranges. */
  readonly total: number;
}

export const noLookback: Lookback = { offset: 0, total: 0 };

export const findMaxLookback = (lookbacks: readonly Lookback[]): Lookback => ({
  offset: Math.max(0, ...lookbacks.map(({ offset }) => offset)),
  total: Math.max(0, ...lookbacks.map(({ total }) => total)),
});

/**
 * @param start The start of the history.
 * @param recorded Returns the lookback of the recording rule behind a selector.
 * @throws QueryError for a negative offset.
 */
export function computeLookback(
  expression: Expression,
  start: number,
  recorded: (selector: Selector) => Lookback = () => noLookback,
): Lookback {
  const inner =
    expression.kind === "selector"
      ? recorded(expression)
      : findMaxLookback(getChildren(expression).map((part) => computeLookback(part, start, recorded)));
  if (expression.kind !== "selector" && expression.kind !== "subquery") return inner;
  const { offset, range = 0, pinnedAt } = expression;
  if (pinnedAt !== undefined) return { offset: pinnedAt - offset - start, total: pinnedAt - offset - start };
  // A backtest can see future samples, but a live rule can't.
  if (offset < 0) throw new QueryError("It has a negative offset, so it reads samples that a live rule can't see yet.");
  return { offset: inner.offset + offset, total: inner.total + offset + range };
}

export const getGridLength = ({ step, count }: Grid): number => (count - 1) * step;

export const formatSpan = (ms: number): string => minutesText(ms / 60_000);

function collectPinnedRanges(expression: Expression): readonly (readonly [from: number, to: number])[] {
  const nested = getChildren(expression).flatMap(collectPinnedRanges);
  if (expression.kind !== "selector" && expression.kind !== "subquery") return nested;
  const { pinnedAt, offset, range = 0 } = expression;
  return pinnedAt === undefined ? nested : [[pinnedAt - offset - range, pinnedAt - offset], ...nested];
}

/** Reports an `offset` or `@` that points outside the history. */
export function detectOutsideHistory(
  expression: Expression,
  lookback: Lookback,
  grid: Grid,
): MissingEvents | undefined {
  const length = getGridLength(grid);
  if (collectPinnedRanges(expression).some(([from, to]) => from < grid.start || to > grid.start + length)) {
    return createUnknownVerdict("Its @ modifier reads data from outside the history.", "Export that period too.");
  }
  if (lookback.offset <= length) return undefined;
  const message = `It uses an offset of ${formatSpan(lookback.offset)}, but the history only covers ${formatSpan(length)}.`;
  return createUnknownVerdict(message, "Export a longer period.");
}

/** Reports a query that selects a skipped series. */
export function detectSkippedSeries(
  expression: Expression,
  skipped: readonly SkippedSeries[],
): MissingEvents | undefined {
  const predicates = collectSelectors(expression).map(({ matchers }) => matcherOf(matchers));
  const used = skipped.find(({ labels }) => predicates.some((matches) => matches(labels)));
  return used === undefined
    ? undefined
    : createUnknownVerdict(`It needs ${seriesText(used.labels)}, which ${used.reason}.`);
}

/** Functions whose result scales with the number of samples in the range. */
const sampleCounting = new Set(["count_over_time", "sum_over_time", "changes", "resets"]);

/** Returns the sample-counting calls, except in ratios of two such calls, where the sample rate cancels out. */
function collectCountingCalls(expression: Expression): ReturnType<typeof collectRangeCalls> {
  const findCountingCalls = (part: Expression) =>
    collectRangeCalls(part).filter(({ name }) => sampleCounting.has(name));
  if (expression.kind !== "binary") {
    const isOnSelector = expression.kind === "call" && expression.args[0]?.kind === "selector";
    return isOnSelector ? findCountingCalls(expression) : getChildren(expression).flatMap(collectCountingCalls);
  }
  const isRatio =
    expression.operator === "/" &&
    findCountingCalls(expression.left).length > 0 &&
    findCountingCalls(expression.right).length > 0;
  return isRatio ? [] : getChildren(expression).flatMap(collectCountingCalls);
}

/** Returns a warning for each function that counts the export's points where Prometheus would count scrapes. */
export function listStepWarnings(expression: Expression, series: readonly TimeSeries[]): readonly string[] {
  return collectCountingCalls(expression).flatMap(({ name, selector }) => {
    const matches = matcherOf(selector.matchers);
    const step = series.find((candidate) => candidate.step !== undefined && matches(candidate.labels))?.step;
    if (step === undefined) return [];
    return `${name}() depends on the step of the export (${formatSpan(step)}). The result only matches Prometheus if that's also the scrape interval.`;
  });
}

/** Warns if an instant selector reads raw samples with gaps, since text formats have no staleness markers. */
export function listStalenessWarnings(
  expression: Expression,
  series: readonly TimeSeries[],
  grid: Grid,
): readonly string[] {
  const instant = collectSelectors(expression).filter(({ range }) => range === undefined);
  const predicates = instant.map(({ matchers }) => matcherOf(matchers));
  const end = grid.start + getGridLength(grid);
  const interrupted = series.find((candidate) => {
    if (
      candidate.step !== undefined ||
      candidate.hasMarks === true ||
      !predicates.some((matches) => matches(candidate.labels))
    )
      return false;
    const maxGap = Math.min(300_000, 1.5 * (inferSampleInterval(candidate) ?? Infinity));
    return candidate.times.some((time, index) => (candidate.times[index + 1] ?? end) - time > maxGap);
  });
  if (interrupted === undefined) return [];
  return [
    `${seriesText(interrupted.labels)} has gaps but no staleness markers, so its last value is used for 5m. Prometheus may have dropped it sooner.`,
  ];
}

/** Returns the series that none of the queries select. A query that doesn't parse selects nothing. */
export function findUnusedSeries(queries: readonly string[], series: readonly TimeSeries[]): readonly TimeSeries[] {
  const predicates = [...new Set(queries)].flatMap((query) => {
    try {
      return collectSelectors(parseQuery(withWindow(query, 5))).map(({ matchers }) => matcherOf(matchers));
    } catch (error) {
      if (error instanceof QueryError) return [];
      throw error;
    }
  });
  return series.filter(({ labels }) => !predicates.some((matches) => matches(labels)));
}
