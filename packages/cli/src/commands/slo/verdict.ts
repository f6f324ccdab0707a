import { quoteForShell } from "@fieldbook/kernel/internal";
import type { CheckResult, ToolVerdict } from "@fieldbook/kernel/verdict";
import { decideVerdict } from "@fieldbook/kernel/verdict";
import type { Replay, RuleReplay } from "@fieldbook/assess";
import { listUnknowns } from "./backtest-text.ts";

interface Check {
  readonly kind: "SLO or alert" | "incident";
  readonly name: string;
  readonly result: CheckResult;
}

/** When targets are compared, it's enough that one of them passes. */
function judgeObjective({ results, unknownReason }: Replay): CheckResult {
  if (results.length === 0) return unknownReason?.isBlind === true ? "failed" : "unknown";
  const candidates = results.filter(({ problems }) => problems.length === 0);
  if (candidates.length === 0) return "failed";
  return candidates.some(({ result }) => listUnknowns(result).length === 0) ? "passed" : "unknown";
}

function judgeAlert({ neverFires, isNeverFiresAssumed, unknown }: RuleReplay["alerts"][number]): CheckResult {
  if (unknown?.isBlind === true || (neverFires !== undefined && isNeverFiresAssumed !== true)) return "failed";
  return unknown === undefined && neverFires === undefined ? "passed" : "unknown";
}

function listChecks(replays: readonly Replay[], rules: RuleReplay | undefined, skipped: readonly string[]): Check[] {
  const kind = "SLO or alert";
  // The empty half of a pair of alerts has nothing to check.
  const alerts = (rules?.alerts ?? []).filter(({ coveredBy }) => coveredBy === undefined);
  return [
    ...replays.map((replay): Check => ({ kind, name: replay.name, result: judgeObjective(replay) })),
    ...alerts.map((alert): Check => ({ kind, name: alert.alert.name, result: judgeAlert(alert) })),
    ...skipped.map((name): Check => ({ kind, name, result: "excused" })),
    ...(rules?.missed ?? []).map(({ name }): Check => ({ kind: "incident", name, result: "failed" })),
    ...(rules?.unknown ?? []).map(({ name }): Check => ({ kind: "incident", name, result: "unknown" })),
  ];
}

function summarize(verdict: ToolVerdict, checks: readonly Check[]): string {
  const listNames = (result: CheckResult, kind?: Check["kind"]): readonly string[] => [
    ...new Set(
      checks.filter((check) => check.result === result && (kind ?? check.kind) === check.kind).map(({ name }) => name),
    ),
  ];
  if (verdict === "failed") return `Failed: found problems with ${listNames("failed").join(", ")}.`;
  if (verdict === "passed") {
    const skipped = listNames("excused");
    const outcome = listNames("passed").length === 0 ? "Nothing was left to check." : "No problems found.";
    return `Passed. ${outcome}${skipped.length === 0 ? "" : ` Skipped: ${skipped.join(", ")}.`}`;
  }
  const unjudged = listNames("unknown", "SLO or alert");
  if (unjudged.length > 0) {
    const flags = unjudged.map((name) => `--skip ${quoteForShell(name)}`).join(" ");
    return `No verdict. Fix what's unknown above, choose one SLO or alert with --slo, or add: ${flags}`;
  }
  return `No verdict. Fix the reasons above, or remove these from --incidents: ${listNames("unknown").join(", ")}.`;
}

/** Returns a backtest's verdict and the last line of its report. */
export function judgeBacktest(
  replays: readonly Replay[],
  rules: RuleReplay | undefined,
  skipped: readonly string[],
): { readonly verdict: ToolVerdict; readonly summary: string } {
  const checks = listChecks(replays, rules, skipped);
  const verdict = decideVerdict(checks.map(({ result }) => result));
  return { verdict, summary: summarize(verdict, checks) };
}
