import type { Value } from "../history.ts";
import { valueKey } from "../value.ts";

/** Parses an integer. If it doesn't fit in a double, it stays a string of digits with an "N" suffix. */
export function parseExactInteger(digits: string): Value {
  const value = Number(digits);
  return Number.isSafeInteger(value) ? value + 0 : `${BigInt(digits)}N`;
}

/** Encodes a set or map as a tagged, sorted array, so that entry order doesn't affect equality. */
export function encodeCollection(kind: "set" | "map", items: readonly Value[]): Value {
  const sorted = items.toSorted((a, b) => (String(valueKey(a)) < String(valueKey(b)) ? -1 : 1));
  return [`#${kind}`, ...sorted];
}
