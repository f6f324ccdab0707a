import { toPrintable } from "@fieldbook/kernel/printable";
import { checks } from "../catalog.ts";
import { formatSkips } from "../finding.ts";
import type { GatedFinding, Report } from "./gate.ts";
import { getVerdict, reportFormat } from "./gate.ts";
import {
  describeNoVerdict,
  getAdvice,
  formatTotals,
  groupFindings,
  marks,
  buildSectionUrl,
  describeStatus,
} from "./wording.ts";

export function formatText(report: Report): string {
  const describe = (finding: GatedFinding): string[] => {
    const { result, check, summary } = finding;
    const link = result === "failed" ? buildSectionUrl(report, finding) : undefined;
    const details = [describeStatus(finding), getAdvice(finding), link].filter((line) => line !== undefined);
    const label = `  ${marks[result]} ${result.padEnd(8)}${check.padEnd(13)}`;
    return [label + summary, ...details.map((line) => " ".repeat(label.length) + line)];
  };
  const groups = groupFindings(report).map(([title, findings]) => [title, ...findings.flatMap(describe), ""]);
  const warnings = report.warnings.map((warning) => `Warning: ${warning}`);
  return `${[...groups.flat(), ...formatSkips(report.skipped), ...warnings, `${report.service}: ${formatTotals(report)}`, ...describeNoVerdict(report)].map(toPrintable).join("\n")}\n`;
}

/** Escapes Markdown and HTML, and keeps GitHub from turning text into mentions or links. */
const escape = (text: string): string =>
  toPrintable(text).replaceAll(/[\\`*_[\]<>|~&$!]|[@#](?=\w)|:(?=\/\/)/g, (char) =>
    char === "@" || char === "#" ? `${char}<!---->` : `\\${char}`,
  );

export function formatMarkdown(report: Report): string {
  const formatRow = (finding: GatedFinding): string => {
    const result = `${marks[finding.result]} ${finding.blocking ? `**${finding.result}**` : finding.result}`;
    const text = [finding.summary, describeStatus(finding), getAdvice(finding)].filter((part) => part !== undefined);
    return `| ${result} | [${finding.check}](${buildSectionUrl(report, finding)}) | ${text.map(escape).join("<br>")} |`;
  };
  const tables = groupFindings(report).map(([title, findings]) =>
    [
      `### ${escape(title)}`,
      "",
      "| Result | Check | Finding |",
      "| --- | --- | --- |",
      ...findings.map(formatRow),
    ].join("\n"),
  );
  const warnings = report.warnings.map((warning) => `> Warning: ${escape(warning)}`);
  return `${[`## Fault injection: ${escape(report.service)}`, formatTotals(report), ...describeNoVerdict(report).map(escape), ...warnings, ...tables, ...formatSkips(report.skipped).map(escape)].join("\n\n")}\n`;
}

export function formatJson(report: Report): string {
  const { service, startedAt, durationMs, waitMs, experiments, edges, warnings, skipped = [] } = report;
  const findings = report.findings.map((finding) => ({
    ...finding,
    timeline: undefined,
    hint: getAdvice(finding),
    section: checks[finding.check].section,
  }));
  const json = {
    format: reportFormat,
    verdict: getVerdict(report),
    service,
    startedAt,
    durationMs,
    waitMs,
    experiments,
    edges,
    warnings,
    findings,
    skipped,
  };
  const round = (_key: string, value: unknown): unknown =>
    typeof value === "number" ? Number(value.toFixed(2)) : value;
  return `${JSON.stringify(json, round, 2)}\n`;
}
