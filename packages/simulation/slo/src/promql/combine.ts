import { groupBy } from "@fieldbook/kernel";
import type { Binary, Matching } from "./expression.ts";
import { QueryError } from "./expression.ts";
import type { Column } from "./time-series.ts";
import { absent, getSeriesKey, mergeColumns, pickLabels, seriesText, withoutName } from "./time-series.ts";
import type { Value } from "./value.ts";
import { isColumns, toScalarGetter } from "./value.ts";

type Operation = (left: number, right: number) => number;

const arithmetic: Readonly<Record<string, Operation>> = {
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  "*": (left, right) => left * right,
  "/": (left, right) => left / right,
  "%": (left, right) => left % right,
  "^": (left, right) => left ** right,
};
const comparisons: Readonly<Record<string, (left: number, right: number) => boolean>> = {
  "==": (left, right) => left === right,
  "!=": (left, right) => left !== right,
  ">": (left, right) => left > right,
  "<": (left, right) => left < right,
  ">=": (left, right) => left >= right,
  "<=": (left, right) => left <= right,
};

/** Returns an operator's function. A false comparison drops the sample unless it has the `bool` modifier. */
function getOperation({ operator, isBool }: Binary, isScalarLeft: boolean): Operation {
  if (Object.hasOwn(arithmetic, operator)) return arithmetic[operator]!;
  const isTrue = comparisons[operator]!;
  if (isBool) return (left, right) => (isTrue(left, right) ? 1 : 0);
  return (left, right) => (isTrue(left, right) ? (isScalarLeft ? right : left) : absent);
}

const isSetOperator = (operator: string): boolean => ["and", "or", "unless"].includes(operator);

/**
 * Evaluates a binary operator.
 *
 * @throws QueryError if the two sides can't be matched.
 */
export function combine(binary: Binary, left: Value, right: Value): Value {
  const { operator, isBool } = binary;
  const keepsName = Object.hasOwn(comparisons, operator) && !isBool;
  if (isSetOperator(operator)) {
    if (isColumns(left) && isColumns(right)) return joinSets(binary, left, right);
    throw new QueryError(`"${operator}" needs vectors on both sides. Use vector(0) for a scalar.`);
  }
  const operation = getOperation(binary, !isColumns(left));
  if (isColumns(left) && isColumns(right)) return joinPairs(binary, left, right, operation);
  if (isColumns(left) || isColumns(right)) {
    const scalarValueAt = toScalarGetter((isColumns(left) ? right : left) as number | Readonly<Float64Array>);
    return (isColumns(left) ? left : (right as readonly Column[])).map(({ labels, values }) => ({
      labels: keepsName ? labels : withoutName(labels),
      values: values.map((value, index) => {
        if (value === absent) return absent;
        return isColumns(left) ? operation(value, scalarValueAt(index)) : operation(scalarValueAt(index), value);
      }),
    }));
  }
  if (typeof left === "number" && typeof right === "number") return operation(left, right);
  const leftAt = toScalarGetter(left);
  const rightAt = toScalarGetter(right);
  const { length } = typeof left === "number" ? (right as Readonly<Float64Array>) : left;
  return Float64Array.from({ length }, (_, index) => operation(leftAt(index), rightAt(index)));
}

const createKeyLabelFilter =
  ({ isOn, labels }: Matching) =>
  (label: string): boolean =>
    label !== "__name__" && labels.includes(label) === isOn;

function joinPairs(
  { operator, isBool, matching }: Binary,
  left: readonly Column[],
  right: readonly Column[],
  operation: Operation,
): readonly Column[] {
  const isKeyLabel = createKeyLabelFilter(matching);
  const [many, one] = matching.many === "right" ? [right, left] : [left, right];
  const byKey = groupBy(one, ({ labels }) => getSeriesKey(labels, isKeyLabel));
  // Two series may share a key as long as they never overlap, such as a pod and its replacement.
  const matchedBy = new Map<string, Int32Array>();
  const pairs = many.flatMap((column) =>
    (byKey.get(getSeriesKey(column.labels, isKeyLabel)) ?? []).map((partner) => ({ column, partner })),
  );
  const results = pairs.map(({ column, partner }, pair) => {
    const key = matching.many === undefined ? getSeriesKey(column.labels, isKeyLabel) : getSeriesKey(column.labels);
    const matched = matchedBy.get(key) ?? new Int32Array(column.values.length).fill(-1);
    matchedBy.set(key, matched);
    const [first, second] = matching.many === "right" ? [partner, column] : [column, partner];
    const values = first.values.map((value, index) => {
      const partnerValue = second.values[index]!;
      if (value === absent || partnerValue === absent) return absent;
      if (matched[index]! >= 0) {
        const earlier = pairs[matched[index]!]!;
        const conflicting = earlier.partner === partner ? [earlier.column, column] : [earlier.partner, partner];
        const names = conflicting.map(({ labels }) => seriesText(labels)).join(" and ");
        throw new QueryError(`"${operator}" matches several series, such as ${names}. Sum them first.`);
      }
      matched[index] = pair;
      return operation(value, partnerValue);
    });
    const resultLabels = Object.hasOwn(comparisons, operator) && !isBool ? column.labels : withoutName(column.labels);
    const isIncluded = (label: string): boolean => matching.include.includes(label);
    const isKept = (label: string): boolean =>
      matching.many === undefined ? isKeyLabel(label) || (label === "__name__" && !matching.isOn) : !isIncluded(label);
    return { labels: { ...pickLabels(resultLabels, isKept), ...pickLabels(partner.labels, isIncluded) }, values };
  });
  return mergeColumns(results);
}

function joinSets(
  { operator, matching }: Binary,
  left: readonly Column[],
  right: readonly Column[],
): readonly Column[] {
  const isKeyLabel = createKeyLabelFilter(matching);
  /** Keeps the samples that do (or don't) have a match on the other side at the same step. */
  const filter = (
    columns: readonly Column[],
    otherSide: readonly Column[],
    keepMatched: boolean,
  ): readonly Column[] => {
    const groups = groupBy(otherSide, ({ labels }) => getSeriesKey(labels, isKeyLabel));
    return columns.map(({ labels, values }) => {
      const partners = groups.get(getSeriesKey(labels, isKeyLabel)) ?? [];
      const hasPartner = (index: number): boolean => partners.some((partner) => partner.values[index] !== absent);
      return { labels, values: values.map((value, index) => (hasPartner(index) === keepMatched ? value : absent)) };
    });
  };
  if (operator === "or") return mergeColumns([...left, ...filter(right, left, false)]);
  return filter(left, right, operator === "and");
}
