/** Proves that a query returns nothing, whatever the metrics are, by tracking the range of each part's values. */
import type { Aggregation, Binary, Expression, Rule, Selector } from "@fieldbook/slo";
import { formatSelector, getMetricName, isContradictory, matcherOf, parseQuery, QueryError } from "@fieldbook/slo";

/** Inclusive bounds on every value except NaN. */
type Range = readonly [low: number, high: number];
/** An expression's range, or the reason that it's always empty. */
type Outcome = Range | string;
type Analyze = (expression: Expression) => Outcome;

const anything: Range = [-Infinity, Infinity];
const nonNegative: Range = [0, Infinity];

/** The ranges that PromQL defines. A rate has none, because it can be negative if its samples are. */
const functionRanges = new Map<string, Range>([
  ...["abs", "sqrt", "changes", "resets"].map((name) => [name, nonNegative] as const),
  ["count_over_time", [1, Infinity]],
  ["present_over_time", [1, 1]],
  ["minute", [0, 59]],
  ["hour", [0, 23]],
  ["day_of_week", [0, 6]],
  ["day_of_month", [1, 31]],
  ["month", [1, 12]],
]);

const isEmpty = (outcome: Outcome): outcome is string => typeof outcome === "string";
const toRange = (values: readonly number[]): Range =>
  values.some(Number.isNaN) ? anything : [Math.min(...values), Math.max(...values)];
const sumRange = ([low, high]: Range): Range => [low < 0 ? -Infinity : low, high > 0 ? Infinity : high];
const unite = (a: Outcome, b: Outcome): Outcome => (isEmpty(a) ? b : isEmpty(b) ? a : toRange([...a, ...b]));

function describeRange([low, high]: Range): string {
  if (low === high) return String(low);
  if (high === Infinity) return `a value of at least ${low}`;
  return low === -Infinity ? `a value of at most ${high}` : `a value from ${low} to ${high}`;
}

const requiresLabels = ({ matchers }: Selector, { labels }: Rule): boolean =>
  Object.keys(labels).every((name) => matchers.some(({ label, operator }) => label === name && operator === "="));

function isAlwaysPresent(expression: Expression): boolean {
  if (expression.kind === "call") return expression.name === "vector";
  return (
    expression.kind === "binary" &&
    expression.operator === "or" &&
    [expression.left, expression.right].some(isAlwaysPresent)
  );
}

function analyzeCall(name: string, args: readonly Expression[], analyze: Analyze): Outcome {
  if (name.startsWith("absent")) return args.some(isAlwaysPresent) ? "vector() is never absent" : [1, 1];
  // An empty vector becomes NaN.
  if (name === "scalar") return anything;
  const outcomes = args.map(analyze);
  const empty = outcomes.find(isEmpty);
  if (empty !== undefined) return empty;
  const [first = anything, second = anything, third = anything] = outcomes as Range[];
  if (/^(?:(?:min|max|avg|last)_over_time|vector|sort(?:_desc)?|label_(?:replace|join))$/.test(name)) return first;
  if (name === "sum_over_time") return sumRange(first);
  if (name === "clamp_min") return [second[0], Infinity];
  if (name === "clamp_max") return [-Infinity, second[1]];
  return name === "clamp" ? [second[0], third[1]] : (functionRanges.get(name) ?? anything);
}

function analyzeAggregation({ operation, of }: Aggregation, analyze: Analyze): Outcome {
  const input = analyze(of);
  if (isEmpty(input) || ["min", "max", "avg", "topk", "bottomk"].includes(operation)) return input;
  if (operation.startsWith("count")) return [1, Infinity];
  if (operation === "group") return [1, 1];
  return operation === "sum" ? sumRange(input) : anything;
}

function analyzeArithmetic(operator: string, left: Range, right: Range): Range {
  if (operator === "+") return toRange([left[0] + right[0], left[1] + right[1]]);
  if (operator === "-") return toRange([left[0] - right[1], left[1] - right[0]]);
  if (operator === "*") return toRange(left.flatMap((a) => right.map((b) => a * b)));
  return operator === "/" && right[0] > 0 ? toRange(left.flatMap((a) => right.map((b) => a / b))) : anything;
}

function canHold(operator: string, [low, high]: Range, right: Range): boolean {
  if (operator === "==") return low <= right[1] && high >= right[0];
  if (operator === ">") return high > right[0];
  if (operator === ">=") return high >= right[0];
  if (operator === "<") return low < right[1];
  // NaN differs from everything, so `!=` can always hold.
  return operator === "!=" || low <= right[1];
}

const isComparison = ({ operator }: Binary): boolean => /^[<>=!]/.test(operator);

function analyzeComparison(binary: Binary, left: Range, right: Range): Outcome {
  const { operator } = binary;
  if (binary.isBool) return [0, 1];
  if (!canHold(operator, left, right)) {
    const isCount = left[0] === 1 && left[1] === Infinity;
    const hint = isCount ? ". A count of no series is empty, not 0, so use absent()" : "";
    return `${describeRange(left)} is never ${operator} ${describeRange(right)}${hint}`;
  }
  // The result has the vector's values, and the vector can be on either side.
  if (binary.right.kind !== "number") return unite(left, right);
  return [
    /^[>=]/.test(operator) ? Math.max(left[0], right[0]) : left[0],
    /^[<=]/.test(operator) ? Math.min(left[1], right[1]) : left[1],
  ];
}

const serialize = (expression: Expression): string =>
  JSON.stringify(expression, (key, value: unknown) =>
    key === "at" || key === "rangeAt" ? undefined : typeof value === "number" ? String(value) : value,
  );

/** Removes the thresholds from an expression such as `lag > 5`. */
const getSubject = (expression: Expression): Expression =>
  expression.kind === "binary" && isComparison(expression) && !expression.isBool && expression.right.kind === "number"
    ? getSubject(expression.left)
    : expression;

/** Checks whether both sides filter the same series, and each series is only matched with itself. */
function hasOneSubject({ left, right, matching }: Binary): boolean {
  const subject = getSubject(left);
  if (matching.isOn || matching.labels.length > 0) return false;
  if (subject.kind === "selector" && getMetricName(subject) === undefined) return false;
  return serialize(subject) === serialize(getSubject(right));
}

function analyzeBinary(binary: Binary, analyze: Analyze): Outcome {
  const { operator } = binary;
  const [left, right] = [analyze(binary.left), analyze(binary.right)];
  if (operator === "or") return unite(left, right);
  if (isEmpty(left)) return left;
  if (operator === "unless") {
    const removesAll = [binary.left, getSubject(binary.left)].map(serialize).includes(serialize(binary.right));
    return removesAll ? '"unless" removes every series' : left;
  }
  if (isEmpty(right)) return right;
  if (operator === "and")
    return hasOneSubject(binary) && !canHold("==", left, right) ? 'no value meets both sides of "and"' : left;
  return isComparison(binary) ? analyzeComparison(binary, left, right) : analyzeArithmetic(operator, left, right);
}

/** Creates a function that explains why a query can never return anything, if that can be proved. */
export function createEmptinessProver(rules: readonly Rule[]): (query: string) => string | undefined {
  const records = Map.groupBy(
    rules.filter(({ kind }) => kind === "record"),
    ({ name }) => name,
  );
  const outcomes = new Map<string, Outcome>();
  const analyzeQuery = (query: string): Outcome => {
    if (outcomes.has(query)) return outcomes.get(query)!;
    // This stands for a rule that depends on itself, or that can't be parsed. The backtest reports both as unknown.
    outcomes.set(query, anything);
    try {
      outcomes.set(query, analyze(parseQuery(query)));
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
    }
    return outcomes.get(query)!;
  };
  const analyzeSelector = (selector: Selector): Outcome => {
    if (isContradictory(selector)) return `no series can match ${formatSelector(selector)}`;
    const name = getMetricName(selector) ?? "";
    const sources = (records.get(name) ?? []).filter(({ labels }) =>
      matcherOf(selector.matchers.filter(({ label }) => Object.hasOwn(labels, label)))(labels),
    );
    // Another file or a target may write the same name with other labels.
    if (sources.some((rule) => requiresLabels(selector, rule)))
      return sources.map(({ query }) => analyzeQuery(query)).reduce(unite);
    // Prometheus itself writes `up`.
    return name === "up" ? [0, 1] : anything;
  };
  const analyze: Analyze = (expression) => {
    switch (expression.kind) {
      case "number":
        return toRange([expression.value]);
      case "text":
        return anything;
      case "selector":
        return analyzeSelector(expression);
      case "subquery":
        return analyze(expression.of);
      case "aggregation":
        return analyzeAggregation(expression, analyze);
      case "call":
        return analyzeCall(expression.name, expression.args, analyze);
      case "binary":
        return analyzeBinary(expression, analyze);
    }
  };
  return (query) => [analyzeQuery(query)].find(isEmpty);
}
