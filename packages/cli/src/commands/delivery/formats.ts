import { escapeMarkdown } from "@fieldbook/assess";
import type { Metrics, WaitingTime } from "@fieldbook/assess";
import type { DeliveryReport, ServiceReport } from "./report.ts";
import { describeInput, listFailedDeployments } from "./report.ts";
import type { Table } from "./tables.ts";
import { buildTables } from "./tables.ts";
import { describeMetrics } from "./metric-sentences.ts";
import { formatProblemLines, formatReportTitle } from "./format-text.ts";

function formatMarkdownTable({ header, rows }: Table): string {
  const formatRow = (cells: readonly string[]): string => `| ${cells.map(escapeMarkdown).join(" | ")} |`;
  return [
    formatRow(header),
    `| ${header.map((_, column) => (column === 0 ? "---" : "--:")).join(" | ")} |`,
    ...rows.map(formatRow),
  ].join("\n");
}

function formatService(service: ServiceReport, report: DeliveryReport): readonly string[] {
  const list = (lines: readonly string[]): string => lines.map((line) => `- ${escapeMarkdown(line)}`).join("\n");
  return [
    `## ${escapeMarkdown(formatReportTitle(service, report))}`,
    list(describeMetrics(service)),
    ...(service.warnings.length === 0 ? [] : ["Limitations:", list(service.warnings.map(({ message }) => message))]),
    ...buildTables(service, report).map(formatMarkdownTable),
  ];
}

/** Formats the report for a pull request or wiki. */
export function formatMarkdown(report: DeliveryReport): string {
  const problems = formatProblemLines(report);
  return `${[
    ...report.services.flatMap((service) => formatService(service, report)),
    escapeMarkdown(`Input: ${describeInput(report).join(" ")}`),
    ...(problems.length === 0
      ? []
      : ["Records to check:", problems.map((line) => `- ${escapeMarkdown(line)}`).join("\n")]),
    "Ranges are 95% confidence intervals.",
  ].join("\n\n")}\n`;
}

const toSeconds = (ms: number): number | null => (Number.isFinite(ms) ? Math.round(ms / 1000) : null);

/** A null median wasn't reached during the period. A null `high` means there's no upper bound. */
const serializeWaitingTime = (wait: WaitingTime | undefined): unknown =>
  wait === undefined
    ? null
    : {
        medianSeconds: toSeconds(wait.median),
        lowSeconds: toSeconds(wait.low),
        highSeconds: toSeconds(wait.high),
        count: wait.count,
        open: wait.open,
      };

const serializeMetrics = ({ from, until, ...metrics }: Metrics): object => ({
  from: new Date(from).toISOString(),
  until: new Date(until).toISOString(),
  changeLeadTime: serializeWaitingTime(metrics.leadTime),
  changeLeadTimeFromCommit: serializeWaitingTime(metrics.leadTimeFromCommit),
  deploymentFrequency: {
    deployments: metrics.frequency.count,
    days: metrics.frequency.days,
    perWeek: metrics.frequency.perWeek,
    low: metrics.frequency.low,
    high: metrics.frequency.high,
  },
  failedDeploymentRecoveryTime: serializeWaitingTime(metrics.recovery),
  recoveryTimeFromIncident: serializeWaitingTime(metrics.recoveryFromIncident),
  changeFailRate: metrics.failed ?? null,
  deploymentReworkRate: metrics.rework ?? null,
});

/** Formats the report for `--json`. */
export function formatJson(report: DeliveryReport): string {
  const { services, problems, notDeployed, withinHours } = report;
  const data = {
    services: services.map((service) => ({
      name: service.name,
      usualRule: service.measured.defaultRule,
      ...serializeMetrics(service.measured.overall),
      failedDeployments: listFailedDeployments(service, report),
      cautions: service.warnings,
      parts: service.measured.parts.map(serializeMetrics),
    })),
    withinHours,
    input: report.input,
    tagPatterns: report.tagPatterns,
    neverOut: notDeployed,
    toLookAt: problems.map(({ location, message }) => ({ ...location, message })),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}
