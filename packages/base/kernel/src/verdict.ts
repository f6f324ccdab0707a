/** The one rule that every tool's summary line, JSON, JUnit report, and exit code follow. */

export type ToolVerdict = "passed" | "failed" | "unknown";

/** The result of one selected check. It's "excused" if the user accepted, waived, or skipped it by name. */
export type CheckResult = ToolVerdict | "excused";

/**
 * Decides a run's verdict. It has failed if anything was shown to be wrong. It has passed only if something was
 * selected, and all of it passed or was excused. Leave out a check that doesn't apply.
 *
 * @example
 * decideVerdict(["passed", "excused"]); // "passed"
 * decideVerdict(["passed", "unknown"]); // "unknown"
 * decideVerdict([]); // "unknown"
 */
export function decideVerdict(results: readonly CheckResult[]): ToolVerdict {
  if (results.includes("failed")) return "failed";
  return results.length === 0 || results.includes("unknown") ? "unknown" : "passed";
}

const exitCodes = { passed: 0, failed: 1, unknown: 2 } as const;

export const toExitCode = (verdict: ToolVerdict): 0 | 1 | 2 => exitCodes[verdict];
