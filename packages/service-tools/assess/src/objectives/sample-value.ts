export const nativeHistogram = "is a native histogram (not supported)";

/** Parses a sample value, including Prometheus's NaN, +Inf, and -Inf. Returns undefined if it isn't a number. */
export function parseSampleValue(value: unknown): number | undefined {
  if (typeof value === "number") return value;
  if (typeof value !== "string" || value.trim() === "") return undefined;
  if (/^nan$/i.test(value)) return NaN;
  const number = Number(value.replace(/^([-+]?)inf$/i, "$1Infinity"));
  return Number.isNaN(number) ? undefined : number;
}
