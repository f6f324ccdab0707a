import type { PrometheusRelease } from "../objectives/increase.ts";
import { aggregate } from "./aggregate.ts";
import { combine } from "./combine.ts";
import type { Expression, Selector, Subquery } from "./expression.ts";
import { QueryError } from "./expression.ts";
import { callInstant, instantFunctions } from "./functions.ts";
import { matcherOf } from "./matchers.ts";
import { evaluateRanges, rangeFunctions } from "./ranges.ts";
import type { Column, Grid, TimeSeries } from "./time-series.ts";
import { absent, mergeColumns, withoutName } from "./time-series.ts";
import type { Value } from "./value.ts";
import { isColumns } from "./value.ts";

/** Prometheus's default lookback delta and subquery step, in ms. */
const lookback = 300_000;
const minute = 60_000;

export interface Evaluation {
  readonly series: readonly TimeSeries[];
  readonly grid: Grid;
  readonly release: PrometheusRelease;
  /** Whether subqueries drop NaN, such as 0 / 0. Prometheus keeps it, which makes every window that contains it NaN. */
  readonly skipsNaN?: boolean;
}

/**
 * Evaluates a query at every step of a grid, as Prometheus would.
 *
 * @throws QueryError for unsupported features.
 */
export function evaluate(expression: Expression, evaluation: Evaluation): Value {
  switch (expression.kind) {
    case "number":
      return expression.value;
    case "text":
      throw new QueryError(`"${expression.value}" is a string, which can't be used as a value.`);
    case "selector":
      if (expression.range !== undefined) throw new QueryError("A range must be passed to a function, such as rate().");
      return evaluateInstantSelector(expression, evaluation);
    case "subquery":
      throw new QueryError("A subquery must be passed to a function, such as avg_over_time().");
    case "aggregation": {
      const { parameter: parameterExpression } = expression;
      const parameter =
        parameterExpression === undefined || parameterExpression.kind === "text"
          ? undefined
          : evaluate(parameterExpression, evaluation);
      return aggregate(expression, expectColumns(evaluate(expression.of, evaluation), expression.operation), parameter);
    }
    case "binary": {
      const left = evaluate(expression.left, evaluation);
      return combine(expression, left, evaluate(expression.right, evaluation));
    }
    case "call":
      return evaluateCall(expression.name, expression.args, evaluation);
  }
}

function expectColumns(value: Value, name: string): readonly Column[] {
  if (isColumns(value)) return value;
  throw new QueryError(`${name}() takes an instant vector; got a scalar.`);
}

/** The index of the range argument, for functions where it isn't first. */
const rangeArgumentIndex: Readonly<Record<string, number>> = { quantile_over_time: 1 };

function evaluateCall(name: string, args: readonly Expression[], evaluation: Evaluation): Value {
  if (name === "timestamp") return evaluateTimestamp(args[0], evaluation);
  if (!rangeFunctions.includes(name) && name !== "absent_over_time") {
    if (!instantFunctions.includes(name)) {
      const supported = [...rangeFunctions, ...instantFunctions].join(", ");
      throw new QueryError(`${name}() isn't supported. Supported functions: ${supported}.`);
    }
    return callInstant({ name, args, grid: evaluation.grid, valueOf: (argument) => evaluate(argument, evaluation) });
  }
  const position = rangeArgumentIndex[name] ?? 0;
  const source = args[position];
  if (
    source === undefined ||
    !(source.kind === "subquery" || (source.kind === "selector" && source.range !== undefined))
  ) {
    throw new QueryError(`${name}() takes a metric with a range, such as ${name}(http_requests_total[5m]).`);
  }
  // The differential test shows that Prometheus 2.42 doesn't keep this function pinned inside a subquery.
  if (name === "predict_linear" && source.pinnedAt !== undefined)
    throw new QueryError("predict_linear() isn't supported with @.");
  const scalarArgument = args[1 - position];
  const parameter = scalarArgument === undefined ? 0 : evaluate(scalarArgument, evaluation);
  if (typeof parameter !== "number") throw new QueryError(`${name}() takes a constant as its other argument.`);
  return name === "absent_over_time"
    ? absentOverTime(source, evaluation)
    : evaluateRangeFunction(name, source, evaluation, parameter);
}

const isStaleMarker = (value: number): boolean => value === absent;

/** Removes staleness markers. */
function withoutStaleMarkers(series: TimeSeries): TimeSeries {
  if (series.hasMarks !== true) return series;
  const indexes = [...series.values.keys()].filter((index) => !isStaleMarker(series.values[index]!));
  return {
    ...series,
    times: Float64Array.from(indexes, (index) => series.times[index]!),
    values: Float64Array.from(indexes, (index) => series.values[index]!),
  };
}

function selectSamples(source: Selector | Subquery, evaluation: Evaluation): readonly TimeSeries[] {
  if (source.kind === "subquery") return evaluateSubquery(source, evaluation);
  const matches = matcherOf(source.matchers);
  return evaluation.series.filter(({ labels }) => matches(labels)).map(withoutStaleMarkers);
}

function evaluateRangeFunction(
  name: string,
  source: Selector | Subquery,
  evaluation: Evaluation,
  parameter: number,
): readonly Column[] {
  const { grid, release } = evaluation;
  const range = { ...source, range: source.range! };
  return selectSamples(source, evaluation).map((item) => ({
    labels: name === "last_over_time" ? item.labels : withoutName(item.labels),
    values: evaluateRanges(name, item, grid, range, release, parameter),
  }));
}

/** Evaluates `absent_over_time`. */
function absentOverTime(source: Selector | Subquery, evaluation: Evaluation): readonly Column[] {
  const { grid, release } = evaluation;
  const values = new Float64Array(grid.count).fill(1);
  for (const item of selectSamples(source, evaluation)) {
    const counts = evaluateRanges("count_over_time", item, grid, { ...source, range: source.range! }, release);
    for (const [index, count] of counts.entries()) if (count !== absent) values[index] = absent;
  }
  const equalityMatchers = source.kind === "selector" ? source.matchers.filter(({ operator }) => operator === "=") : [];
  const labels = Object.fromEntries(equalityMatchers.map(({ label, value }) => [label, value]));
  return [{ labels: withoutName(labels), values }];
}

/** Evaluates a subquery into series. As in Prometheus, its timestamps are multiples of its step. */
function evaluateSubquery(
  { of: source, range, step = minute, offset, pinnedAt }: Subquery,
  evaluation: Evaluation,
): readonly TimeSeries[] {
  const { grid, skipsNaN = false } = evaluation;
  const start = Math.ceil(((pinnedAt ?? grid.start) - offset - range) / step) * step;
  const end = (pinnedAt ?? grid.start + (grid.count - 1) * grid.step) - offset;
  const innerGrid = { start, step, count: Math.max(0, Math.floor((end - start) / step) + 1) };
  return mergeColumns(expectColumns(evaluate(source, { ...evaluation, grid: innerGrid }), "a subquery")).map(
    ({ labels, values }) => {
      const present = Array.from(values.keys()).filter(
        (index) => values[index] !== absent && !(skipsNaN && Number.isNaN(values[index])),
      );
      return {
        labels,
        times: Float64Array.from(present, (index) => start + index * step),
        values: Float64Array.from(present, (index) => values[index]!),
      };
    },
  );
}

/** Evaluates an instant selector: the most recent sample at each step, unless it's too old or a staleness marker. */
function evaluateInstantSelector(
  selector: Selector,
  evaluation: Evaluation,
  read = (series: TimeSeries) => series,
): readonly Column[] {
  const { series, grid, release } = evaluation;
  const matches = matcherOf(selector.matchers);
  return series
    .filter(({ labels }) => matches(labels))
    .map((item) => ({
      labels: item.labels,
      values:
        item.step === undefined
          ? evaluateRanges("last_over_time", read(item), grid, { ...selector, range: lookback }, release)
          : // A left-open range, as in 3.0, makes the sample expire exactly when the next one is due.
            evaluateRanges("last_over_time", read(item), grid, { ...selector, range: item.step }, "3.0"),
    }));
}

/** Evaluates `timestamp()`: the sample's own time for a selector, and the evaluation time for anything else. */
function evaluateTimestamp(source: Expression | undefined, evaluation: Evaluation): readonly Column[] {
  if (source === undefined) throw new QueryError("timestamp() takes a metric.");
  const { start, step } = evaluation.grid;
  const toTimestampSeconds = (values: Readonly<Float64Array>, timeAt: (index: number) => number): Float64Array =>
    values.map((value, index) => (value === absent ? absent : timeAt(index) / 1_000));
  const toSampleTimes = (series: TimeSeries): TimeSeries => {
    if (series.step === undefined)
      return { ...series, values: toTimestampSeconds(series.values, (index) => series.times[index]!) };
    throw new QueryError("timestamp() needs the original scrape times, which a query_range export doesn't keep.");
  };
  const columns =
    source.kind === "selector" && source.range === undefined
      ? evaluateInstantSelector(source, evaluation, toSampleTimes)
      : expectColumns(evaluate(source, evaluation), "timestamp").map(({ labels, values }) => ({
          labels,
          values: toTimestampSeconds(values, (index) => start + index * step),
        }));
  return columns.map(({ labels, values }) => ({ labels: withoutName(labels), values }));
}
