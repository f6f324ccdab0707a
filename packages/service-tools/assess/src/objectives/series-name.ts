import type { Labels } from "@fieldbook/slo";
import { parseQuery, QueryError } from "@fieldbook/slo";

/** Parses `http_requests_total{code="500"}` into labels. Returns undefined if it isn't a series name. */
export function parseSeriesName(text: string): Labels | undefined {
  try {
    const selector = parseQuery(text === "" ? "{}" : text);
    if (selector.kind !== "selector" || selector.range !== undefined) return undefined;
    if (selector.matchers.some(({ operator }) => operator !== "=")) return undefined;
    return Object.fromEntries(selector.matchers.map(({ label, value }) => [label, value]));
  } catch (error) {
    if (error instanceof QueryError) return undefined;
    throw error;
  }
}
