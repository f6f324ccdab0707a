import type { Microseconds } from "./time.ts";

/** The time units that Fieldbook's files and flags accept. */
export const microsecondsPerUnit: ReadonlyMap<string, Microseconds> = new Map([
  ["us", 1],
  ["µs", 1],
  ["ms", 1_000],
  ["s", 1_000_000],
  ["min", 60_000_000],
  ["h", 3_600_000_000],
  ["d", 86_400_000_000],
]);

/** Parses a duration such as "250ms" or "1.5 s", rounded to a microsecond. Returns `undefined` for any other text. */
export function parseDuration(text: string): Microseconds | undefined {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)\s*([a-zµ]+)$/.exec(text.trim()) ?? [];
  const factor = microsecondsPerUnit.get(unit);
  return factor === undefined ? undefined : Math.round(Number(amount) * factor);
}
