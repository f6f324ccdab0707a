import type { Rule, Proportion, WaitingTime } from "@fieldbook/assess";
import { formatPeriodName, formatCount, formatDuration, formatPercent } from "@fieldbook/assess";
import type { DeliveryReport, ServiceReport } from "./report.ts";
import { listFailedDeployments } from "./report.ts";
import { formatRateRange } from "./metric-sentences.ts";

export interface Table {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The definitions of a failed deployment, most certain first. */
const describeRules = (withinHours: number): Readonly<Record<Rule, string>> => ({
  named: "a record or an incident says so",
  repaired: "it was rolled back, reverted, or hotfixed",
  near: `an incident started within ${formatCount(withinHours, "hour")}`,
});

function buildRuleTable({ measured: { overall, knownRules } }: ServiceReport, { withinHours }: DeliveryReport): Table {
  const names = describeRules(withinHours);
  const buildRow = (rule: Rule, index: number, rate: Proportion): readonly string[] => [
    `${index === 0 ? "" : "or "}${names[rule]}`,
    `${rate.hits} of ${rate.total}`,
    formatPercent(rate.hits / rate.total),
    formatRateRange(rate),
  ];
  const { failed } = overall;
  return {
    header: ["Counted as failed if", "deployments", "rate", "95% CI"],
    rows: failed === undefined ? [] : knownRules.map((rule, index) => buildRow(rule, index, failed[rule])),
  };
}

const maxFailures = 10;

function buildFailureTable(service: ServiceReport, report: DeliveryReport): Table {
  const all = listFailedDeployments(service, report);
  return {
    header: [all.length > maxFailures ? `Last ${maxFailures} failures` : "Failures", "commit", "evidence"],
    rows: all.slice(-maxFailures).map(({ at, name, shownBy }) => [at, name, shownBy]),
  };
}

const maxParts = 12;

function buildTrendTable({ measured: { overall, parts, defaultRule } }: ServiceReport): Table {
  const formatMedian = (time: WaitingTime | undefined): string => {
    if (time === undefined) return "–";
    return Number.isFinite(time.median) ? formatDuration(time.median) : "open";
  };
  return {
    header: ["Trend", "deployments", "lead time", "failed", "recovery"],
    rows: (parts.length < 2 ? [] : parts.slice(-maxParts)).map((part) => [
      formatPeriodName(part, overall),
      String(part.frequency.count),
      formatMedian(part.leadTime),
      part.failed === undefined ? "–" : String(part.failed[defaultRule].hits),
      formatMedian(part.recovery),
    ]),
  };
}

/** Returns the report's non-empty tables. */
export const buildTables = (service: ServiceReport, report: DeliveryReport): readonly Table[] =>
  [buildRuleTable(service, report), buildFailureTable(service, report), buildTrendTable(service)].filter(
    ({ rows }) => rows.length > 0,
  );
