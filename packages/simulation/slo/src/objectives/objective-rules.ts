import { stringify } from "yaml";
import type { Labels } from "../promql/time-series.ts";
import { minutesText } from "../promql/tokens.ts";
import type { BudgetAlert, BurnCondition, ServiceObjective } from "./service-objective.ts";
import { windowMark } from "./service-objective.ts";

/** Substitutes a window length into an SLI query. */
export const withWindow = (query: string, minutes: number): string =>
  query.replaceAll(windowMark, minutesText(minutes));

/** Returns the alerts' windows in minutes, shortest first. */
export const listWindows = ({ alerts }: Pick<ServiceObjective, "alerts">): readonly number[] =>
  [...new Set(alerts.flatMap(({ conditions }) => conditions.flatMap(({ long, short }) => [short, long])))].toSorted(
    (a, b) => a - b,
  );

/** Returns the labels that identify an SLO's recorded series. */
const getLabels = ({ name, service }: ServiceObjective): Labels => ({
  ...(service === undefined ? {} : { service }),
  slo: name,
});

/** Returns an alert's labels. The user's labels override the generated ones. */
export const buildAlertLabels = (objective: ServiceObjective, { severity, labels }: BudgetAlert): Labels => ({
  ...getLabels(objective),
  severity,
  ...labels,
});

const formatRecordName = (minutes: number): string => `slo:bad_share:${minutesText(minutes)}`;

/**
 * Generates Prometheus rules as YAML. Each SLO gets one group with an error rate recording rule per window, followed by
 * its alerts, so that the alerts see the current evaluation's results.
 *
 * @example
 * writeFileSync("rules.yaml", objectiveRules([objective]));
 */
export function objectiveRules(objectives: readonly ServiceObjective[]): string {
  const groups = objectives.map((objective) => ({
    name: `slo-${objective.service === undefined ? "" : `${objective.service}-`}${objective.name}`,
    interval: "1m",
    rules: [
      ...listWindows(objective).map((minutes) => ({
        record: formatRecordName(minutes),
        expr: withWindow(objective.indicator.badShare, minutes),
        labels: getLabels(objective),
      })),
      ...objective.alerts.map((alert) => buildAlertRule(objective, alert)),
    ],
  }));
  return stringify({ groups }, { lineWidth: 0 });
}

function buildAlertRule(objective: ServiceObjective, alert: BudgetAlert): object {
  const { name, conditions, forMinutes, annotations } = alert;
  const selector = Object.entries(getLabels(objective))
    .map(([label, value]) => `${label}=${JSON.stringify(value)}`)
    .join(",");
  const isAbove = (minutes: number, above: number): string => `${formatRecordName(minutes)}{${selector}} > ${above}`;
  const formatCondition = ({ long, short, above }: BurnCondition): string =>
    long === short ? isAbove(long, above) : `${isAbove(long, above)} and ${isAbove(short, above)}`;
  const expr =
    conditions.length === 1
      ? formatCondition(conditions[0]!)
      : conditions.map((condition) => `(${formatCondition(condition)})`).join("\nor\n");
  const minFactor = Math.min(...conditions.map(({ factor }) => Math.round(factor * 100) / 100));
  const pace = minFactor === 1 ? "too fast" : `${conditions.length > 1 ? "at least " : ""}${minFactor} times too fast`;
  return {
    alert: name,
    expr,
    ...(forMinutes === 0 ? {} : { for: minutesText(forMinutes) }),
    labels: buildAlertLabels(objective, alert),
    annotations: {
      summary: `${objective.name} is burning its error budget ${pace}.`,
      ...annotations,
    },
  };
}
