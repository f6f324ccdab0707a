import type { Expression } from "../promql/expression.ts";
import { QueryError } from "../promql/expression.ts";
import { parseQuery } from "../promql/parse-query.ts";
import { collectSelectors } from "../promql/selectors.ts";
import { shorten } from "../promql/tokens.ts";
import { withWindow } from "./objective-rules.ts";
import { windowMark } from "./service-objective.ts";

/**
 * Normalizes a query to use `windowMark` as its window, replacing any fixed window. A selector with no window is
 * wrapped in `wrapper`, such as `increase` for a counter.
 *
 * @throws QueryError if the query is invalid.
 */
export function windowQuery(input: string, wrapper: "increase" | "sum_over_time" | "avg_over_time"): string {
  const text = input.trim().replaceAll(/\{\{-?\s*\.window\s*-?\}\}/g, windowMark);
  const parsed = parseQuery(withWindow(text, 5));
  if (text.includes(windowMark)) return text;
  const selectors = collectSelectors(parsed);
  if (selectors.length === 0) throw new QueryError(`The query "${shorten(text)}" doesn't reference a metric.`);
  return selectors
    .toSorted((a, b) => b.at.from - a.at.from)
    .reduce((query, { at, rangeAt }) => {
      if (rangeAt !== undefined) return query.slice(0, rangeAt.from) + windowMark + query.slice(rangeAt.to);
      return `${query.slice(0, at.from)}${wrapper}(${query.slice(at.from, at.to)}[${windowMark}])${query.slice(at.to)}`;
    }, text);
}

/** Replaces `rate` with `increase`. */
export const countsIn = (query: string): string => query.replaceAll(/\brate(?=\s*\()/g, "increase");

/** Returns a query's selectors as they're written. */
export function metricsIn(query: string): readonly string[] {
  const text = withWindow(query, 5);
  return [...new Set(collectSelectors(parseQuery(text)).map(({ at }) => text.slice(at.from, at.to)))];
}

/** Whether a query returns one result per series, with no aggregation. */
function isPerSeries(expression: Expression): boolean {
  if (expression.kind === "selector" || expression.kind === "subquery") return true;
  if (expression.kind === "binary") return isPerSeries(expression.left) || isPerSeries(expression.right);
  if (expression.kind !== "call" || expression.name === "vector") return false;
  return expression.args.some(isPerSeries);
}

/** Wraps a query in `sum()` unless it's already aggregated. */
export const summed = (query: string): string =>
  isPerSeries(parseQuery(withWindow(query, 5))) ? `sum(${query})` : query;
