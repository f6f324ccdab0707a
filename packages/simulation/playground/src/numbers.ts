import type { Series } from "@fieldbook/load";

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export const mean = (values: readonly number[]): number => sum(values) / values.length;

/** Sums the slices from `from` up to, but not including, `to`. */
export function sumOver(series: Series, from: number, to: number): number {
  let total = 0;
  for (let index = Math.max(0, from); index < to; index += 1) total += series[index] ?? 0;
  return total;
}

/** Divides, returning 0 if the denominator is 0. */
export const ratio = (numerator: number, denominator: number): number =>
  denominator === 0 ? 0 : numerator / denominator;

/** Sorts by score, highest first. Ties keep their order. */
export const rankBy = <Item>(items: readonly Item[], score: (item: Item) => number): Item[] =>
  items.toSorted((a, b) => score(b) - score(a));

/** Formats two significant digits, such as "2,300" or "1.5". */
export const formatNumber = (value: number): string => Number(value.toPrecision(2)).toLocaleString("en-US");

export const formatCount = (value: number): string => formatNumber(Math.round(value));
