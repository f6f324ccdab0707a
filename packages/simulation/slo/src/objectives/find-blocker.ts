import type { Expression } from "../promql/expression.ts";
import type { Grid, TimeSeries } from "../promql/time-series.ts";
import type { Lookback, SkippedSeries } from "./history-limits.ts";
import { computeLookback, detectOutsideHistory, detectSkippedSeries } from "./history-limits.ts";
import type { PrometheusRelease } from "./increase.ts";
import type { MissingEvents } from "./missing-events.ts";
import { detectTooFewSamples } from "./sample-interval.ts";

interface QueryContext {
  readonly series: readonly TimeSeries[];
  readonly grid: Grid;
  readonly release: PrometheusRelease;
  readonly skipped?: readonly SkippedSeries[];
  /** The reason that some of the query's series are missing, if they are. */
  readonly missing?: MissingEvents | undefined;
  /** The lookback, including that of any recording rules. Default: the query's own. */
  readonly lookback?: Lookback;
  /** The evaluation interval in ms. Default: one minute. */
  readonly interval?: number;
}

/** Returns the reason a history can't answer a query. SLIs, SLO alert windows, and rules all go through this check. */
export const findBlocker = (
  expression: Expression,
  { series, grid, release, skipped = [], missing, lookback, interval }: QueryContext,
): MissingEvents | undefined =>
  detectSkippedSeries(expression, skipped) ??
  missing ??
  detectTooFewSamples(expression, series, release, interval) ??
  detectOutsideHistory(expression, lookback ?? computeLookback(expression, grid.start), grid);
