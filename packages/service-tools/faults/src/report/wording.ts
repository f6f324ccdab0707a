/** The parts that every report format shares. */
import { groupBy } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { checks } from "../catalog.ts";
import type { CheckFinding, Result } from "../finding.ts";
import { formatSubject } from "../finding.ts";
import { formatTime } from "../format.ts";
import { getVerdict } from "./gate.ts";
import type { GatedFinding, Report } from "./gate.ts";

export const marks: Readonly<Record<Result, string>> = { failed: "✕", passed: "✓", unknown: "?", noted: "·" };

/** Where `npm start` serves the handbook in a clone. */
const localHandbook = "http://localhost:4321/";

export const buildHandbookUrl = ({ handbook }: Report, path: string): string => (handbook ?? localHandbook) + path;

export const buildSectionUrl = (report: Report, { check }: CheckFinding): string =>
  buildHandbookUrl(report, checks[check].section);

/** Groups findings under headings: calls first, then dependencies, then the service. */
export function groupFindings({ findings, edges }: Report): [string, readonly GatedFinding[]][] {
  const order = [...edges.map(formatSubject), ...edges.map(({ dependency }) => dependency)];
  const rank = (title: string): number => (order.includes(title) ? order.indexOf(title) : order.length);
  return [...groupBy(findings, formatSubject)].toSorted(([a], [b]) => rank(a) - rank(b));
}

export const getAdvice = ({ result, hint, check }: CheckFinding): string | undefined =>
  hint ?? (result === "failed" ? checks[check].fix : undefined);

/** Describes how a finding relates to the baseline and the accepted findings. */
export function describeStatus({ result, previous, accepted }: GatedFinding): string | undefined {
  if (accepted !== undefined) {
    return `${accepted.expired ? "Acceptance expired on" : "Accepted until"} ${accepted.until}: ${accepted.reason}`;
  }
  if (previous === undefined) return undefined;
  if (result === "failed") {
    if (previous === "failed") return "Also failed in the earlier run.";
    if (previous === "unknown")
      return "New failure: unknown in the earlier run. Fix it, accept it, or record a new baseline.";
    return `Regression: ${previous === "absent" ? "not" : previous} in the earlier run.`;
  }
  if (result === "unknown") return /passed|failed/.test(previous) ? `It ${previous} in the earlier run.` : undefined;
  return previous === "failed" ? "Fixed since the earlier run." : undefined;
}

export function formatTotals({ findings, durationMs, hasBaseline }: Report): string {
  const counts = Object.keys(marks).map((kind) => `${findings.filter(({ result }) => result === kind).length} ${kind}`);
  const totals = `${counts.join(", ")} in ${formatTime(durationMs)}.`;
  if (!hasBaseline && findings.every(({ accepted }) => accepted === undefined)) return totals;
  const blocking = findings.filter((finding) => finding.blocking).length;
  return `${totals} ${pluralize(blocking, "result")} ${blocking === 1 ? "blocks" : "block"} this run.`;
}

/** Returns the lines that settle a run without a verdict, or none if it has one. */
export function describeNoVerdict(report: Report): string[] {
  if (getVerdict(report) !== "unknown") return [];
  const entries = report.findings
    .filter(({ blocking }) => blocking)
    .map(({ check, dependency, request }) => {
      const fields = Object.entries({ check, dependency, request }).filter(([, value]) => value !== undefined);
      const entry = fields.map(([key, value]) => `${key}: ${JSON.stringify(value)}`).join(", ");
      return `  - { ${entry}, reason: WHY, until: YYYY-MM-DD }`;
    });
  return [
    "No verdict. Follow the advice under each unknown result, or accept it in your config file. If you have none, save these lines as faults.yaml, and put that name before your flags:",
    "accept:",
    ...new Set(entries),
  ];
}
