import { formatJunitXml } from "@fieldbook/kernel/printable";
import type { JunitCase } from "@fieldbook/kernel/printable";
import type { CheckResult } from "@fieldbook/kernel/verdict";
import { formatSkips, formatSubject } from "../finding.ts";
import { toCheckResult } from "./gate.ts";
import type { GatedFinding, Report } from "./gate.ts";
import { buildSectionUrl, describeStatus, getAdvice } from "./wording.ts";

function toTestCase(report: Report, finding: GatedFinding): JunitCase {
  const { check, result, summary } = finding;
  const message = `${result}: ${summary}`;
  const notes = [describeStatus(finding), getAdvice(finding), buildSectionUrl(report, finding)];
  const text = [message, ...notes.filter((note) => note !== undefined)].join("\n");
  const named = { classname: report.service, name: `${check}: ${formatSubject(finding)}` };
  const element = result === "failed" ? "failure" : "error";
  if (finding.blocking) return { ...named, result: { element, attributes: { message, type: check }, text } };
  // An accepted result doesn't fail the run, but it mustn't show as a pass either.
  return {
    ...named,
    output: text,
    result: toCheckResult(finding) === "excused" ? { element: "skipped", attributes: { message } } : undefined,
  };
}

/** Formats JUnit XML with one test case for each finding. */
export function formatJunit(report: Report): string {
  const { service, findings, durationMs, startedAt, warnings, skipped } = report;
  const count = (result: CheckResult): number => findings.filter((finding) => toCheckResult(finding) === result).length;
  const totals = {
    tests: findings.length,
    failures: count("failed"),
    errors: count("unknown"),
    time: (durationMs / 1000).toFixed(3),
  };
  const notes = [...formatSkips(skipped), ...warnings.map((warning) => `Warning: ${warning}`)];
  return formatJunitXml({
    root: { name: "fieldbook faults", ...totals },
    attributes: {
      name: service,
      ...totals,
      skipped: count("excused"),
      timestamp: startedAt.slice(0, 19),
    },
    cases: findings.map((finding) => toTestCase(report, finding)),
    output: notes.join("\n"),
  });
}
