import type { ParseContext } from "./parse-context.ts";

/** Checks that involve more than one value. */

/** Formats a duration in the largest unit that keeps it an integer, such as "1500 us" or "15 ms". */
function formatDuration(microseconds: number): string {
  if (microseconds % 1_000 !== 0) return `${microseconds} us`;
  if (microseconds % 1_000_000 !== 0) return `${microseconds / 1_000} ms`;
  return `${microseconds / 1_000_000} s`;
}

/** Reports a duration that's shorter than another. */
export function checkAtLeast(context: ParseContext, path: string, value: number, boundName: string, min: number): void {
  if (value >= min) return;
  const message = `${formatDuration(value)} is below the ${boundName}, ${formatDuration(min)}.`;
  context.rejectAt(path, message, "Increase this value or swap the two.");
}

export function checkSumsToOne(context: ParseContext, path: string, fractions: readonly number[]): void {
  const sum = fractions.reduce((total, value) => total + value, 0);
  if (Math.abs(sum - 1) <= 1e-9) return;
  const message = `Shares must add up to 100%; these add up to ${Math.round(sum * 1e11) / 1e9}%.`;
  context.rejectAt(path, message, "Adjust one of the values.");
}
