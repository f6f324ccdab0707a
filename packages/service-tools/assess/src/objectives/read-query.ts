import { countsIn, QueryError, windowQuery } from "@fieldbook/slo";
import type { Entry } from "./entry.ts";
import { requireQuery } from "./query-depth.ts";

/** A windowed query as written, and with `increase` in place of `rate`. */
export interface WindowQuery {
  readonly rate: string;
  readonly count: string;
}

/**
 * Reads a PromQL query.
 *
 * @param wrapper The function to wrap a selector in if it has no range, such as `increase` for a counter.
 * @throws FileError with the query's line.
 */
export function readQuery(entry: Entry, wrapper: Parameters<typeof windowQuery>[1] = "increase"): WindowQuery {
  const text = requireQuery(entry);
  try {
    const rate = windowQuery(text, wrapper);
    return { rate, count: countsIn(rate) };
  } catch (error) {
    if (error instanceof QueryError) return entry.reject(error.message, "Use a valid PromQL query.");
    throw error;
  }
}
