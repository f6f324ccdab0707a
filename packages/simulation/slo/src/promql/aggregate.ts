import { groupBy } from "@fieldbook/kernel";
import type { Aggregation } from "./expression.ts";
import { QueryError } from "./expression.ts";
import { quantile, computeVariance } from "./numbers.ts";
import type { Column } from "./time-series.ts";
import { absent, getSeriesKey, pickLabels } from "./time-series.ts";
import type { Value } from "./value.ts";
import { isColumns, toScalarGetter } from "./value.ts";

/** Evaluates an aggregation operator. */
export function aggregate(aggregation: Aggregation, columns: readonly Column[], parameter?: Value): readonly Column[] {
  const { operation, grouping } = aggregation;
  const isKept = (label: string): boolean =>
    grouping !== undefined &&
    (grouping.isWithout ? label !== "__name__" && !grouping.labels.includes(label) : grouping.labels.includes(label));
  const groups = [...groupBy(columns, ({ labels }) => getSeriesKey(labels, isKept)).values()];
  if (aggregation.parameter?.kind === "text") {
    const name = aggregation.parameter.value;
    return groups.flatMap((group) => countValues(group, pickLabels(group[0]!.labels, isKept), name));
  }
  if (parameter !== undefined) {
    if (isColumns(parameter)) throw new QueryError(`${operation}() takes a scalar as its first argument.`);
    const numberAt = toScalarGetter(parameter);
    if (operation !== "quantile") return groups.flatMap((group) => topK(group, numberAt, operation === "topk"));
    return groups.map((group) => ({
      labels: pickLabels(group[0]!.labels, isKept),
      values: reduceSteps(group, (values, index) => quantile(numberAt(index), values)),
    }));
  }
  return groups.map((group) => ({ labels: pickLabels(group[0]!.labels, isKept), values: fold(operation, group) }));
}

/** Evaluates `count_values`. */
function countValues(group: readonly Column[], labels: Column["labels"], name: string): readonly Column[] {
  const counts = new Map<number, Float64Array>();
  for (const { values } of group) {
    for (const [index, value] of values.entries()) {
      if (value === absent) continue;
      const count = counts.get(value) ?? new Float64Array(values.length).fill(absent);
      counts.set(value, count);
      count[index] = count[index] === absent ? 1 : count[index]! + 1;
    }
  }
  return [...counts].map(([value, values]) => ({ labels: { ...labels, [name]: String(value) }, values }));
}

/** Reduces a group's values at each step to one number. */
function reduceSteps(group: readonly Column[], compute: (values: Float64Array, index: number) => number): Float64Array {
  return group[0]!.values.map((_, index) => {
    const present = group.map(({ values }) => values[index]!).filter((value) => value !== absent);
    return present.length === 0 ? absent : compute(Float64Array.from(present), index);
  });
}

/** Evaluates `topk` or `bottomk`. The series keep their labels. */
function topK(group: readonly Column[], countAt: (index: number) => number, isTop: boolean): readonly Column[] {
  const results = group.map(({ labels, values }) => ({ labels, values: new Float64Array(values.length).fill(absent) }));
  const length = group[0]!.values.length;
  for (let index = 0; index < length; index += 1) {
    const present = [...group.keys()].filter((column) => group[column]!.values[index] !== absent);
    const getValue = (column: number): number => {
      const value = group[column]!.values[index]!;
      return Number.isNaN(value) ? -Infinity : isTop ? value : -value;
    };
    const best = present.toSorted((a, b) => getValue(b) - getValue(a));
    for (const column of best.slice(0, Math.max(0, countAt(index)))) {
      results[column]!.values[index] = group[column]!.values[index]!;
    }
  }
  return results;
}

/** `min` and `max` ignore NaN. */
const reducers: Readonly<Record<string, (current: number, value: number) => number>> = {
  min: (current, value) => (value < current || Number.isNaN(current) ? value : current),
  max: (current, value) => (value > current || Number.isNaN(current) ? value : current),
};

function fold(operation: string, columns: readonly Column[]): Float64Array {
  if (operation === "stddev") return reduceSteps(columns, (values) => Math.sqrt(computeVariance(values)));
  if (operation === "stdvar") return reduceSteps(columns, computeVariance);
  const result = new Float64Array(columns[0]!.values.length).fill(absent);
  const counts = new Float64Array(result.length);
  const reducer = reducers[operation] ?? ((current: number, value: number) => current + value);
  for (const { values } of columns) {
    for (let index = 0; index < result.length; index += 1) {
      const value = values[index]!;
      if (value === absent) continue;
      result[index] = result[index] === absent ? value : reducer(result[index]!, value);
      counts[index]! += 1;
    }
  }
  if (operation === "min" || operation === "max" || operation === "sum") return result;
  return result.map((value, index) => {
    if (value === absent) return absent;
    return operation === "avg" ? value / counts[index]! : operation === "count" ? counts[index]! : 1;
  });
}
