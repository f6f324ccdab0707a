import type { Column } from "./time-series.ts";

/** A constant scalar, a scalar per step (such as `time()`), or an instant vector per step. */
export type Value = number | Readonly<Float64Array> | readonly Column[];

export const isColumns = (value: Value): value is readonly Column[] => Array.isArray(value);

/** Returns an accessor for a scalar's value at each step. */
export const toScalarGetter = (value: number | Readonly<Float64Array>): ((index: number) => number) =>
  typeof value === "number" ? () => value : (index) => value[index]!;
