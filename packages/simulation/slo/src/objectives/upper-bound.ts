import type { Binary, Expression, Selector } from "../promql/expression.ts";
import { parseQuery } from "../promql/parse-query.ts";
import { getMetricName, getChildren, collectRangeCalls, collectSelectors } from "../promql/selectors.ts";

/** A name only ever earns a warning, so this is broad. It leaves out "transferred" and "interrupts." */
const isErrorName = (name: string): boolean => /err(?!ed|upt)|fail|bad|5xx/i.test(name);

/** Matches the conventional names of recorded error ratios. Percentages are excluded, because they can exceed 1. */
function isRatioName(name: string): boolean {
  if (!name.includes(":") || /percent|pct/i.test(name)) return false;
  const subject = /^(.*)(?:ratio(?!n)|share(?!d))/i.exec(name)?.[1] ?? "";
  return isErrorName(subject) || /sli(?![cd])/i.test(subject) || /:burnrate\d/i.test(name);
}

/** Matches counters of all events, regardless of outcome. */
const totalName = /request|total|count|attempt|calls|messages|events|handled|(?:^|_)all(?:_|$)/i;
const goodName = /succe|\bok\b|_ok_|good/i;

/** A histogram's buckets are subsets of its count. */
const getBaseName = (metric: string): string => metric.replace(/_(?:bucket|count)$/, "");

function isSubsetOf(part: Selector, total: Selector, trustsNames: boolean): boolean {
  const partName = getMetricName(part) ?? "";
  const totalMetric = getMetricName(total) ?? "";
  // Every counter's name ends in "_total", so the suffix means nothing here.
  const plain = totalMetric.replace(/_total$/, "");
  const namesMatch =
    (partName !== "" && getBaseName(partName) === getBaseName(totalMetric)) ||
    (trustsNames && isErrorName(partName) && totalName.test(plain) && !goodName.test(plain) && !isErrorName(plain));
  const isWithin = total.matchers.every(
    ({ label, operator, value }) =>
      label === "__name__" ||
      part.matchers.some(
        (matcher) => matcher.label === label && matcher.operator === operator && matcher.value === value,
      ),
  );
  return (
    namesMatch &&
    isWithin &&
    part.range === total.range &&
    part.offset === total.offset &&
    part.pinnedAt === total.pinnedAt
  );
}

const collectAggregations = (expression: Expression): readonly string[] => [
  ...(expression.kind === "aggregation" ? [expression.operation] : []),
  ...getChildren(expression).flatMap(collectAggregations),
];

/** Whether a ratio divides a subset of events by all of them, so that it can't exceed 1. */
function isRatio(left: Expression, right: Expression, trustsNames: boolean): boolean {
  const parts = collectSelectors(left);
  const totals = collectSelectors(right);
  if (parts.length === 0 || totals.length === 0) return false;
  // Only sums count events. A count or average of series doesn't.
  if (![left, right].flatMap(collectAggregations).every((operation) => operation === "sum")) return false;
  // Both sides have to measure the same thing, unlike a maximum and a minimum.
  if (new Set([left, right].flatMap(collectRangeCalls).map(({ name }) => name)).size > 1) return false;
  return parts.every((part) => totals.some((total) => isSubsetOf(part, total, trustsNames)));
}

type Side = "part" | "total";

const isConstant = (expression: Expression): boolean => collectSelectors(expression).length === 0;

/**
 * Returns the constant factor on one side of a ratio, as in `100 * errors / requests`. Returns NaN if anything else
 * could raise the part or lower the total.
 */
function getScale(expression: Expression, side: Side): number {
  if (expression.kind === "number") return expression.value;
  if (expression.kind === "selector") return 1;
  if (expression.kind === "aggregation") return getScale(expression.of, side);
  if (expression.kind === "binary") return getBinaryScale(expression, side);
  if (expression.kind !== "call") return NaN;
  const keepsScale =
    /^(?:i?rate|increase|\w+_over_time|vector|scalar|label_\w+)$/.test(expression.name) ||
    (expression.name === "clamp_min" && side === "total");
  return keepsScale ? getScale(expression.args[0]!, side) : NaN;
}

function getBinaryScale({ operator, left, right, isBool }: Binary, side: Side): number {
  const [a, b] = [getScale(left, side), getScale(right, side)];
  if (operator === "*") return isConstant(left) || isConstant(right) ? a * b : NaN;
  if (operator === "/") return isConstant(right) ? a / b : NaN;
  if (isConstant(left) || isBool) return NaN;
  if (operator === "-") return side === "part" && b >= 0 ? a : NaN;
  if (operator === "+" || operator === "or")
    return b === 0 || (isConstant(right) ? side === "total" : a === b) ? a : NaN;
  // Everything else only filters series.
  return ["^", "%", "atan2"].includes(operator) ? NaN : a;
}

const boundPreservingFunctions = new Set(["avg_over_time", "max_over_time", "min_over_time", "last_over_time"]);

/**
 * Returns the largest value an expression can have, or undefined if no bound can be proved.
 *
 * @param records Recording rule expressions, keyed by name.
 * @param trustsNames Whether to assume that metrics mean what their names suggest.
 */
export function findUpperBound(
  expression: Expression,
  records: ReadonlyMap<string, string>,
  trustsNames: boolean,
): number | undefined {
  switch (expression.kind) {
    case "number":
      return expression.value;
    case "text":
      return undefined;
    case "selector": {
      const name = getMetricName(expression) ?? "";
      const recorded = records.get(name);
      // Follow each recording rule only once, in case there's a cycle.
      const remaining = new Map([...records].filter(([other]) => other !== name));
      if (recorded !== undefined) return findUpperBound(parseQuery(recorded), remaining, trustsNames);
      return trustsNames && isRatioName(name) ? 1 : undefined;
    }
    case "subquery":
      return findUpperBound(expression.of, records, trustsNames);
    case "aggregation":
      return ["max", "min", "avg"].includes(expression.operation)
        ? findUpperBound(expression.of, records, trustsNames)
        : undefined;
    case "call":
      return boundPreservingFunctions.has(expression.name) && expression.args[0] !== undefined
        ? findUpperBound(expression.args[0], records, trustsNames)
        : undefined;
    case "binary":
      return findBinaryUpperBound(expression, records, trustsNames);
  }
}

function findBinaryUpperBound(
  { operator, left, right, matching }: Binary,
  records: ReadonlyMap<string, string>,
  trustsNames: boolean,
): number | undefined {
  const leftBound = findUpperBound(left, records, trustsNames);
  const rightBound = findUpperBound(right, records, trustsNames);
  const bothConstant = isConstant(left) && isConstant(right);
  if (operator === "*") return leftBound === undefined || rightBound === undefined ? undefined : leftBound * rightBound;
  if (operator === "-" && leftBound !== undefined && rightBound !== undefined)
    return bothConstant ? leftBound - rightBound : leftBound;
  if (operator === "+" && bothConstant) return leftBound! + rightBound!;
  if (operator !== "/") return undefined;
  if (bothConstant) return leftBound! / rightBound!;
  const scale = getScale(left, "part") / getScale(right, "total");
  // With `group_right`, the left side can cover more series than the right.
  return scale > 0 && matching.many !== "right" && isRatio(left, right, trustsNames) ? scale : undefined;
}
