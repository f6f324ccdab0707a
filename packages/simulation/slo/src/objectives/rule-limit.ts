import type { Expression } from "../promql/expression.ts";
import { QueryError } from "../promql/expression.ts";
import { parseQuery } from "../promql/parse-query.ts";
import { getMetricName, collectSelectors } from "../promql/selectors.ts";
import { minutesText, readDuration } from "../promql/tokens.ts";
import { findUpperBound } from "./upper-bound.ts";

/** An alerting rule's threshold, as far as it can be derived from the expression. */
export interface RuleLimit {
  /** Whether the rule can fire at any error rate. */
  readonly canFire: boolean;
  /** The error rate threshold. Undefined if the rule doesn't test an error rate. */
  readonly above: number | undefined;
  /** The window, such as "1h". */
  readonly window: string | undefined;
}

const noLimit: RuleLimit = { canFire: true, above: undefined, window: undefined };

/** Recording rule expressions, keyed by name. */
type RecordingRules = ReadonlyMap<string, string>;

/** Returns an expression's longest window, in minutes. */
function findWindow(expression: Expression): number {
  if (expression.kind === "number" || expression.kind === "text") return 0;
  if (expression.kind === "selector") {
    const fromName = readDuration(/(\d+(?:m|h|d|w))$/.exec(getMetricName(expression) ?? "")?.[1] ?? "") ?? 0;
    return (expression.range ?? fromName) / 60_000;
  }
  if (expression.kind === "binary") return Math.max(findWindow(expression.left), findWindow(expression.right));
  if (expression.kind === "call") return Math.max(0, ...expression.args.map(findWindow));
  return expression.kind === "subquery" ? expression.range / 60_000 : findWindow(expression.of);
}

function findLimit(expression: Expression, records: RecordingRules, trustsNames: boolean): RuleLimit {
  if (expression.kind === "aggregation") return findLimit(expression.of, records, trustsNames);
  if (expression.kind !== "binary" || expression.isBool) return noLimit;
  const { operator, left, right } = expression;
  if (operator === "and" || operator === "or")
    return combineLimits(operator, findLimit(left, records, trustsNames), findLimit(right, records, trustsNames));
  if (operator === "unless") return findLimit(left, records, trustsNames);
  const isReversed = operator === "<" || operator === "<=";
  if (!isReversed && operator !== ">" && operator !== ">=") return noLimit;
  const [ratio, limit] = isReversed ? [right, left] : [left, right];
  const max = findUpperBound(ratio, records, trustsNames);
  const threshold = findUpperBound(limit, records, trustsNames);
  if (
    max === undefined ||
    threshold === undefined ||
    collectSelectors(limit).length > 0 ||
    collectSelectors(ratio).length === 0
  ) {
    return noLimit;
  }
  const above = Number((threshold / max).toPrecision(12));
  const minutes = findWindow(ratio);
  const canFire = operator.endsWith("=") ? above <= 1 : above < 1;
  return { canFire, above, window: minutes === 0 ? undefined : minutesText(minutes) };
}

/** For `and`, the stricter threshold applies. For `or`, the looser one does. */
function combineLimits(operator: "and" | "or", a: RuleLimit, b: RuleLimit): RuleLimit {
  if (a.above === undefined || b.above === undefined) {
    const canFire = operator === "and" ? a.canFire && b.canFire : a.canFire || b.canFire;
    const limited = a.above === undefined ? b : a;
    return operator === "and" || !canFire ? { ...limited, canFire } : noLimit;
  }
  // With equal thresholds, report the longer window, or else the first.
  if (a.above === b.above) return getWindowLength(a) >= getWindowLength(b) ? a : b;
  return a.above > b.above === (operator === "and") ? a : b;
}

const getWindowLength = ({ window = "0m" }: RuleLimit): number => readDuration(window) ?? 0;

/**
 * Derives an alerting rule's threshold. A rule that requires an error rate above 100% can never fire, such as a 14.4×
 * burn rate on a 90% target. Metrics are assumed to mean what their names suggest.
 *
 * @param records Recording rule expressions, keyed by name.
 */
export function ruleLimit(query: string, records: RecordingRules = new Map()): RuleLimit {
  try {
    return findLimit(parseQuery(query), records, true);
  } catch (error) {
    if (error instanceof QueryError) return noLimit;
    throw error;
  }
}

/** Whether only metric names support a rule's threshold, or the finding that it can't fire. */
export function isLimitAssumed(query: string, records: RecordingRules): boolean {
  const assumed = ruleLimit(query, records);
  if (assumed.above === undefined) return false;
  const proven = findLimit(parseQuery(query), records, false);
  return assumed.canFire ? proven.above !== assumed.above : proven.canFire;
}

/** A clause to append to the finding that a rule can't fire, if only metric names support it. */
export const limitAssumption =
  ", assuming that it tests an error ratio from 0 to 1. Only the metric names suggest that, so check what they measure";
