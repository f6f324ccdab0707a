import { parseJson, summarize } from "../summary.ts";
import type { Summary } from "../summary.ts";
import { assertNoCrash } from "../assert-ran.ts";
import type { Output } from "./invocation.ts";
import { findName, listNumbers } from "./list-numbers.ts";

const verdictKeys = ["result", "outcome", "verdict", "status"];

/** Lists each verdict with the names above it, such as "web memory-is-limited: passed". */
function listVerdicts(value: unknown, parentNames: readonly string[]): string[] {
  if (typeof value !== "object" || value === null) return [];
  const verdicts = verdictKeys
    .map((key) => (value as Record<string, unknown>)[key])
    .filter((text) => typeof text === "string");
  const names = parentNames.concat(findName(value) ?? []);
  return [
    ...(names.length === 0 ? [] : verdicts.map((verdict) => `${names.join(" ")}: ${verdict}`)),
    ...Object.values(value).flatMap((child) => listVerdicts(child, names)),
  ];
}

/**
 * Adds each item's verdict and the numbers to the usual summary. Many tests fail one item of a report that fails
 * anyway, so the exit code wouldn't show a change.
 *
 * @throws if the command crashed.
 */
export function summarizeOutput({ exit, stdout, stderr }: Output): Summary {
  assertNoCrash(stderr);
  const summary = summarize(exit, stdout);
  const document = parseJson(stdout);
  const verdicts = [...new Set(listVerdicts(document, []))].toSorted();
  return { ...summary, ids: { ...summary.ids, verdicts }, numbers: listNumbers(document) };
}
