/** Limits the depth of a user's PromQL, because the parser and everything that reads its result are recursive. */
import { parseQuery, QueryError } from "@fieldbook/slo";
import type { Entry } from "./entry.ts";

const maxDepth = 500;

/** Returns the subexpressions of a parsed expression. Only expressions have a `kind`. */
const listOperands = (expression: object): readonly object[] =>
  (Object.values(expression) as unknown[])
    .flat()
    .filter((value): value is object => typeof value === "object" && value !== null && "kind" in value);

function isTooDeep(query: string): boolean {
  let level: readonly object[];
  try {
    level = [parseQuery(query)];
  } catch (error) {
    // Whoever runs the query reports a syntax error.
    if (error instanceof QueryError) return false;
    if (error instanceof RangeError) return true;
    throw error;
  }
  for (let depth = 0; depth < maxDepth && level.length > 0; depth += 1) level = level.flatMap(listOperands);
  return level.length > 0;
}

/**
 * Returns an entry's query.
 *
 * @throws FileError with the query's line if it's missing or nested too deeply.
 */
export function requireQuery(entry: Entry): string {
  const text = entry.requireText();
  // An objective's query has a placeholder for its window, such as [{{.window}}].
  if (!isTooDeep(text.replaceAll(/\[\s*\{\{[^{}]*\}\}/g, "[5m"))) return text;
  return entry.reject(
    `The query is nested too deeply: the limit is ${maxDepth} levels, and each operator in a chain counts as one.`,
    'Split it into recording rules, or match several values at once, as in job=~"a|b".',
  );
}
