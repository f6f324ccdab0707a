import { wrapText, formatCount, formatDate } from "@fieldbook/assess";
import { formatTable } from "../../table.ts";
import type { DeliveryReport, ServiceReport } from "./report.ts";
import { describeInput, formatProblem } from "./report.ts";
import { buildTables } from "./tables.ts";
import { describeMetrics } from "./metric-sentences.ts";

const maxProblems = 5;

/** Lists the first few records that were skipped or had to be interpreted. */
export function formatProblemLines({ problems, notDeployed: notDeployedCount }: DeliveryReport): readonly string[] {
  const rest = problems.length - maxProblems;
  const notDeployedText = `${formatCount(notDeployedCount, "deployment")} that didn't go live (failed, canceled, or in progress)`;
  return [
    ...(notDeployedCount > 0 ? [`${notDeployedText}.`] : []),
    ...problems.slice(0, maxProblems).map(formatProblem),
    ...(rest > 0 ? [`and ${formatCount(rest, "more", "more")}.`] : []),
  ];
}

export const formatReportTitle = ({ name }: ServiceReport, { period }: DeliveryReport): string =>
  `${name}, ${formatDate(period.from)} to ${formatDate(period.until - 1)}`;

const lineLength = 100;

const formatBullet = (text: string): readonly string[] => wrapText(text, lineLength, "  - ");

function formatService(service: ServiceReport, report: DeliveryReport): string {
  return [
    formatReportTitle(service, report),
    "",
    ...describeMetrics(service).flatMap((sentence) => wrapText(sentence, lineLength, "  ")),
    ...(service.warnings.length === 0 ? [] : ["", "  Limitations"]),
    ...service.warnings.flatMap(({ message }) => formatBullet(message)),
    ...buildTables(service, report).flatMap(({ header, rows }) => [
      "",
      ...formatTable(header, rows).map((line) => `  ${line}`),
    ]),
  ].join("\n");
}

/** Formats the report for a terminal. */
export function formatText(report: DeliveryReport): string {
  const problems = formatProblemLines(report);
  const notes = "Ranges are 95% confidence intervals. Compare a service with its own history, not with other services.";
  return `${[
    ...report.services.map((service) => formatService(service, report)),
    ["Input", ...describeInput(report).flatMap(formatBullet)].join("\n"),
    ...(problems.length === 0 ? [] : [["Records to check", ...problems.flatMap(formatBullet)].join("\n")]),
    wrapText(notes, lineLength).join("\n"),
  ].join("\n\n")}\n`;
}
