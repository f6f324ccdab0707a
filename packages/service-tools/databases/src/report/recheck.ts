import { findAnomaly } from "./check-history.ts";
import { hasControl } from "./report.ts";
import type { Report, Result } from "./report.ts";
import { scripts } from "./scripts.ts";

function findProblem(result: Result, { results }: Report): string | undefined {
  const { kind, test, script, outcome, history } = result;
  if (kind === "scripted" && scripts.find(({ name }) => name === test)?.steps !== script)
    return "its script has changed";
  if (outcome === "no verdict") return undefined;
  if (outcome === "not observed" && !hasControl(result, results)) return "it has no control";
  // A random workload without an anomaly has no short history to store.
  if (history === undefined) return kind === "random" && outcome === "not observed" ? undefined : "it has no history";
  const actual = findAnomaly(history) === undefined ? "not observed" : "observed";
  return actual === outcome ? undefined : `it says "${outcome}", but the checker says "${actual}"`;
}

/** Checks a stored report's histories again and lists the results that they don't support. */
export function recheck(report: Report): readonly string[] {
  const hasIsolation = report.results.some(({ kind }) => kind === "scripted");
  const missing = scripts.filter(({ name }) => hasIsolation && !report.results.some(({ test }) => test === name));
  return [
    ...missing.map(({ name }) => `${name}: it has no results`),
    ...report.results.flatMap((result) => {
      const problem = findProblem(result, report);
      return problem === undefined ? [] : [`${result.test} at ${result.setting}: ${problem}`];
    }),
  ];
}
