import { naturalExponential, naturalLogarithm } from "@fieldbook/kernel";
import { QueryError } from "./expression.ts";
import type { Expression } from "./expression.ts";
import { calendar } from "./calendar.ts";
import { histogramQuantile } from "./histogram-quantile.ts";
import { compileAnchored } from "./matchers.ts";
import type { Column, Grid, Labels } from "./time-series.ts";
import { absent, withoutName } from "./time-series.ts";
import type { Value } from "./value.ts";
import { isColumns, toScalarGetter } from "./value.ts";

/** A function call and its context. */
export interface Call {
  readonly name: string;
  readonly args: readonly Expression[];
  readonly grid: Grid;
  readonly valueOf: (argument: Expression) => Value;
}

/** The natural logarithm, extended to 0, negative numbers, and infinity as in Prometheus. */
const log = (value: number): number =>
  value > 0 && value < Infinity ? naturalLogarithm(value) : value === 0 ? -Infinity : value > 0 ? value : NaN;

/** `round(x, 5)` rounds to multiples of 5. */
const round = (value: number, to = 1): number => Math.floor(value * (1 / to) + 0.5) / (1 / to);

const mathFunctions: Readonly<Record<string, (value: number, first?: number, second?: number) => number>> = {
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  round,
  exp: naturalExponential,
  ln: log,
  log2: (value) => log(value) / naturalLogarithm(2),
  log10: (value) => log(value) / naturalLogarithm(10),
  sqrt: Math.sqrt,
  sgn: Math.sign,
  clamp_min: (value, min = -Infinity) => (Number.isNaN(value) ? value : Math.max(value, min)),
  clamp_max: (value, max = Infinity) => (Number.isNaN(value) ? value : Math.min(value, max)),
  clamp: (value, min = -Infinity, max = Infinity) => (max < min ? absent : Math.max(min, Math.min(value, max))),
};

const specialFunctions = [
  "absent",
  "histogram_quantile",
  "label_join",
  "label_replace",
  "scalar",
  "sort",
  "sort_desc",
  "time",
  "vector",
];

export const instantFunctions: readonly string[] = [
  ...Object.keys(mathFunctions),
  ...Object.keys(calendar),
  ...specialFunctions,
];

function getVectorArg({ name, args, valueOf }: Call, index: number): readonly Column[] {
  const value = args[index] === undefined ? undefined : valueOf(args[index]);
  if (value !== undefined && isColumns(value)) return value;
  throw new QueryError(`${name}() takes an instant vector${value === undefined ? "" : "; got a scalar"}.`);
}

function getScalarArg({ name, args, valueOf }: Call, index: number): number | Readonly<Float64Array> {
  const value = args[index] === undefined ? undefined : valueOf(args[index]);
  if (value !== undefined && !isColumns(value)) return value;
  throw new QueryError(`${name}() takes a scalar as argument ${index + 1}.`);
}

function getStringArg({ name, args }: Call, index: number): string {
  const argument = args[index];
  if (argument?.kind === "text") return argument.value;
  throw new QueryError(`${name}() takes a quoted string as argument ${index + 1}.`);
}

const mapValues = (columns: readonly Column[], compute: (value: number, index: number) => number): readonly Column[] =>
  columns.map(({ labels, values }) => ({
    labels: withoutName(labels),
    values: values.map((value, index) => (value === absent ? absent : compute(value, index))),
  }));

const listGridTimes = ({ start, step, count }: Grid): Float64Array =>
  Float64Array.from({ length: count }, (_, index) => (start + index * step) / 1_000);

/** Evaluates `absent`. The result has the labels from the selector's equality matchers. */
function evaluateAbsent(call: Call): readonly Column[] {
  const [first] = call.args;
  const columns = getVectorArg(call, 0);
  const equalityMatchers = first?.kind === "selector" ? first.matchers.filter(({ operator }) => operator === "=") : [];
  const labels = Object.fromEntries(equalityMatchers.map(({ label, value }) => [label, value]));
  const isMissing = (index: number): boolean => columns.every(({ values }) => values[index] === absent);
  const values = Float64Array.from({ length: call.grid.count }, (_, index) => (isMissing(index) ? 1 : absent));
  return [{ labels: withoutName(labels), values }];
}

function relabel(call: Call): readonly Column[] {
  const target = getStringArg(call, 1);
  const rename = (labels: Labels, value: string): Labels => ({ ...labels, [target]: value });
  if (call.name === "label_join") {
    const names = call.args.slice(3).map((_, index) => getStringArg(call, index + 3));
    const joinLabels = (labels: Labels): string => names.map((name) => labels[name] ?? "").join(getStringArg(call, 2));
    return getVectorArg(call, 0).map(({ labels, values }) => ({ labels: rename(labels, joinLabels(labels)), values }));
  }
  const pattern = compileAnchored(getStringArg(call, 4));
  const replacement = getStringArg(call, 2).replaceAll(/\$\{(\w+)\}/g, (_, name: string) =>
    /^\d+$/.test(name) ? `$${name}` : `$<${name}>`,
  );
  return getVectorArg(call, 0).map(({ labels, values }) => {
    const source = labels[getStringArg(call, 3)] ?? "";
    return { labels: pattern.test(source) ? rename(labels, source.replace(pattern, replacement)) : labels, values };
  });
}

/** Evaluates `scalar`. */
function evaluateScalar(call: Call): Float64Array {
  const columns = getVectorArg(call, 0);
  return Float64Array.from({ length: call.grid.count }, (_, index) => {
    const present = columns.filter(({ values }) => values[index] !== absent);
    return present.length === 1 ? present[0]!.values[index]! : NaN;
  });
}

/**
 * Evaluates a function on instant vectors.
 *
 * @throws QueryError if it isn't supported.
 */
export function callInstant(call: Call): Value {
  const { name, args, grid } = call;
  if (Object.hasOwn(mathFunctions, name)) {
    const extraArgs = args.slice(1).map((_, index) => toScalarGetter(getScalarArg(call, index + 1)));
    const [first, second] = extraArgs;
    return mapValues(getVectorArg(call, 0), (value, index) =>
      mathFunctions[name]!(value, first?.(index), second?.(index)),
    );
  }
  if (Object.hasOwn(calendar, name)) {
    const extract = calendar[name]!;
    if (args.length === 0) return [{ labels: {}, values: listGridTimes(grid).map((seconds) => extract(seconds)) }];
    return mapValues(getVectorArg(call, 0), extract);
  }
  switch (name) {
    case "time":
      return listGridTimes(grid);
    case "vector": {
      const valueAt = toScalarGetter(getScalarArg(call, 0));
      return [{ labels: {}, values: Float64Array.from({ length: grid.count }, (_, index) => valueAt(index)) }];
    }
    case "scalar":
      return evaluateScalar(call);
    case "absent":
      return evaluateAbsent(call);
    case "sort":
    case "sort_desc":
      return getVectorArg(call, 0);
    case "histogram_quantile":
      return histogramQuantile(toScalarGetter(getScalarArg(call, 0)), getVectorArg(call, 1));
    case "label_replace":
    case "label_join":
      return relabel(call);
    default:
      throw new QueryError(`${name}() isn't supported.`);
  }
}
