import type { Report, ReportedFinding } from "./report.ts";

function flatten({ related, ...finding }: ReportedFinding, sameCauseAs?: string): object[] {
  return [{ ...finding, sameCauseAs }, ...related.flatMap((other) => flatten(other, finding.key))];
}

/** Lists grouped findings individually, because scripts filter `findings` by route and check. */
export function formatJson(report: Report): string {
  const findings = report.findings.flatMap((finding) => flatten(finding));
  return `${JSON.stringify({ ...report, findings }, null, 2)}\n`;
}
