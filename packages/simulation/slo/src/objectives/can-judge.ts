import { evaluate } from "../promql/evaluate.ts";
import type { Expression } from "../promql/expression.ts";
import { parseQuery } from "../promql/parse-query.ts";
import { collectSelectors } from "../promql/selectors.ts";
import type { TimeSeries } from "../promql/time-series.ts";
import { isColumns } from "../promql/value.ts";
import type { SkippedSeries } from "./history-limits.ts";
import { detectSkippedSeries } from "./history-limits.ts";
import type { PrometheusRelease } from "./increase.ts";
import { buildGrid } from "./measure.ts";
import type { FoundEvents, MissingEvents } from "./missing-events.ts";
import { findEvents, findDistinguishingMatchers, createUnknownVerdict } from "./missing-events.ts";
import { withWindow } from "./objective-rules.ts";
import { findBlocker } from "./find-blocker.ts";
import type { ServiceObjective } from "./service-objective.ts";

/** Whether an expression aggregates across series. */
function isAggregated(expression: Expression): boolean {
  if (expression.kind === "aggregation" || expression.kind === "number" || expression.kind === "text") return true;
  if (expression.kind === "selector") return false;
  if (expression.kind === "binary") return isAggregated(expression.left) && isAggregated(expression.right);
  return expression.kind === "call" ? expression.args.every(isAggregated) : isAggregated(expression.of);
}

/** Detects a ratio without `sum()`, which divides each error series by itself and ignores the successes. */
function detectSelfDivision(expression: Expression): MissingEvents | undefined {
  if (expression.kind !== "binary") return undefined;
  const { operator, left, right, matching } = expression;
  const nested = detectSelfDivision(left) ?? detectSelfDivision(right);
  if (nested !== undefined || operator !== "/" || isAggregated(left) || isAggregated(right)) return nested;
  const selectors = [...collectSelectors(left), ...collectSelectors(right)];
  const significant = collectSelectors(left).flatMap((selector) => findDistinguishingMatchers(selector, selectors));
  const isMatched = (label: string): boolean => matching.labels.includes(label) === matching.isOn;
  const matcher = significant.find(({ label }) => label !== "__name__" && isMatched(label));
  if (matcher === undefined) return undefined;
  return {
    message: `The query has no sum(), so Prometheus divides each series by itself and ignores events with a different ${matcher.label}.`,
    hint: "Wrap both sides of the division in sum(…).",
    isBlind: false,
    isExported: true,
  };
}

/** Reports a query that returns nothing even though its series exist, which would otherwise look like no failures. */
function detectLabelMismatch(
  { badShare }: ServiceObjective["indicator"],
  series: readonly TimeSeries[],
  release: PrometheusRelease,
): MissingEvents | undefined {
  // Evaluation returns a column for every label set that could match, so one step is enough.
  const value = evaluate(parseQuery(withWindow(badShare, 5)), {
    series,
    grid: { ...buildGrid(series), count: 1 },
    release,
  });
  if (!isColumns(value) || value.length > 0) return undefined;
  return createUnknownVerdict(
    "Its query never returns a result, because the labels on the two sides don't match.",
    "Aggregate both sides by the same labels.",
  );
}

/** Checks that a history has everything needed to evaluate an SLO and reports what's missing. */
export function canJudge(
  { indicator, days }: ServiceObjective,
  series: readonly TimeSeries[],
  release: PrometheusRelease,
  skipped: readonly SkippedSeries[] = [],
  goodValues: readonly string[] = [],
): FoundEvents {
  // Substitute the longest window, so that only hard-coded ranges can be too short.
  const expression = parseQuery(withWindow(indicator.badShare, days * 1_440));
  const result = findEvents(expression, series, "failures", undefined, goodValues);
  if (result.missing !== undefined)
    return { ...result, missing: detectSkippedSeries(expression, skipped) ?? result.missing };
  const grid = buildGrid(series);
  const missing =
    findBlocker(expression, { series, grid, release, skipped, missing: detectSelfDivision(expression) }) ??
    (result.quiet.length === 0 ? detectLabelMismatch(indicator, series, release) : undefined);
  return { ...result, missing };
}
