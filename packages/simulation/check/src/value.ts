import type { Value } from "./history.ts";

/** A Map key for a value. Two keys are equal exactly when the values are. */
export type ValueKey = null | boolean | number | string;

const compositePrefix = "\u0000";

/** Returns a value's Map key in O(size). Primitives are their own keys, and arrays become unique strings. */
export function valueKey(value: Value): ValueKey {
  if (typeof value === "string")
    return value.startsWith(compositePrefix) ? compositePrefix + JSON.stringify(value) : value;
  if (value === null || typeof value !== "object") return value;
  return compositePrefix + formatArray(value);
}

// JSON.stringify would turn NaN and the infinities into null.
function formatArray(items: readonly Value[]): string {
  let text = "[";
  for (let index = 0; index < items.length; index += 1) {
    const item = items[index]!;
    if (index > 0) text += ",";
    if (typeof item === "string") text += JSON.stringify(item);
    else text += item === null || typeof item !== "object" ? String(item) : formatArray(item);
  }
  return `${text}]`;
}

/** Compares two values deeply. */
export function sameValue(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== "object" || typeof b !== "object") {
    return Object.is(a, b);
  }
  return a.length === b.length && a.every((item, index) => sameValue(item, b[index] ?? null));
}

const maxShownLength = 48;

/** Formats a value, such as `3`, `null`, `"abc"`, or `[1 2]`. A long string is shortened in the middle. */
export function showValue(value: Value): string {
  if (typeof value === "string") {
    const half = (maxShownLength >> 1) - 1;
    return JSON.stringify(value.length <= maxShownLength ? value : `${value.slice(0, half)} … ${value.slice(-half)}`);
  }
  if (value === null || typeof value !== "object") return String(value);
  // A recorded history's sets and maps are tagged arrays.
  if (value[0] === "#set") return `#{${value.slice(1).map(showValue).join(" ")}}`;
  if (value[0] === "#map") return `{${value.slice(1).map(formatEntry).join(", ")}}`;
  return `[${value.map(showValue).join(" ")}]`;
}

const formatEntry = (entry: Value): string =>
  (entry as readonly Value[])
    .map((part) => (typeof part === "string" && part.startsWith(":") ? part : showValue(part)))
    .join(" ");
