import type { CounterNames } from "../objectives/counter-objective.ts";
import { counterObjective } from "../objectives/counter-objective.ts";
import type { PrometheusRelease, RangeStart } from "../objectives/increase.ts";
import { toRelease } from "../objectives/increase.ts";
import { measure } from "../objectives/measure.ts";
import type { Objective } from "../objectives/objective.ts";
import { checkObjective, ObjectiveError } from "../objectives/objective.ts";
import { objectiveRules } from "../objectives/objective-rules.ts";
import { computeFiring } from "../objectives/pages.ts";
import type { CounterSamples } from "../objectives/records.ts";
import { counterSeries, toTimeSeries } from "../objectives/records.ts";
import { ruleCheck } from "../objectives/rule-check.ts";
import type { BudgetAlert, ServiceObjective } from "../objectives/service-objective.ts";
import { factorOf, shareAbove, workbookWindows } from "../objectives/service-objective.ts";

/** The older API, which is still supported: single-condition alerts on an SLO with two counters. */

/** @deprecated Use `BudgetAlert`. */
export interface BurnAlert {
  readonly name: string;
  readonly severity: "page" | "ticket";
  /** In minutes. */
  readonly long: number;
  readonly short: number;
  /** The burn rate threshold. */
  readonly factor: number;
  /** How long the condition must hold before the alert fires. Default: 0. */
  readonly forMinutes?: number;
}

/** @deprecated Use `BacktestResult`, which has each alert's firing times. */
export interface AlertTimeline {
  readonly alert: BurnAlert;
  readonly firing: readonly boolean[];
}

const names = ["PageQuick", "PageSlow", "TicketQuick", "TicketSlow"] as const;

/**
 * @deprecated Use `workbookAlerts`.
 * @throws ObjectiveError
 */
export function standardAlerts(objective: Objective): readonly BurnAlert[] {
  checkObjective(objective);
  return workbookWindows.map((window, index) => {
    const { severity, long, short } = window;
    return { name: names[index]!, severity, long, short, factor: factorOf(window, objective.days) };
  });
}

const getThreshold = ({ target }: Objective, { factor }: BurnAlert): number => shareAbove(target, factor);

/**
 * Returns the minutes from a sudden error rate until the alert fires, or undefined if it never does.
 *
 * @deprecated
 */
export function detectionMinutes(objective: Objective, alert: BurnAlert, errorRate: number): number | undefined {
  const threshold = getThreshold(objective, alert);
  // Each window fills with errors until its mean crosses the threshold. The long one takes longer.
  return errorRate <= threshold ? undefined : (Math.max(alert.long, alert.short) * threshold) / errorRate;
}

/**
 * Returns the minutes from the end of the errors until the short window clears and the alert stops.
 *
 * @deprecated
 */
export const resetMinutes = (objective: Objective, alert: BurnAlert, errorRate: number): number =>
  Math.min(alert.long, alert.short) * (1 - Math.min(1, getThreshold(objective, alert) / errorRate));

const toBudgetAlert = (objective: Objective, alert: BurnAlert): BudgetAlert => ({
  name: `${objective.name}_${alert.name}`,
  severity: alert.severity,
  conditions: [{ long: alert.long, short: alert.short, factor: alert.factor, above: getThreshold(objective, alert) }],
  forMinutes: alert.forMinutes ?? 0,
  labels: {},
  annotations: {},
});

const toServiceObjective = (
  objective: Objective,
  alerts: readonly BurnAlert[],
  counters: CounterNames,
): ServiceObjective =>
  counterObjective(
    objective,
    counters,
    alerts.map((alert) => toBudgetAlert(objective, alert)),
  );

/**
 * @deprecated Use `measure` and `backtest`.
 * @throws ObjectiveError
 */
export function evaluateAlerts(
  objective: Objective,
  alerts: readonly BurnAlert[],
  { total, bad }: CounterSamples,
  release: PrometheusRelease | RangeStart = "2.0",
): readonly AlertTimeline[] {
  if (total.length !== bad.length) {
    throw new ObjectiveError("samples: total and bad have different lengths; provide both for every minute.");
  }
  const serviceObjective = toServiceObjective(objective, alerts, { total: "total", bad: "bad" });
  const neverFiring = total.map(() => false);
  // Evaluate every minute, even before the first sample and after the last.
  const minutes = toTimeSeries("minutes", [...total.keys()]);
  const series = [...counterSeries({ total, bad }), minutes];
  const [measured] = total.length < 2 ? [] : measure(serviceObjective, series, toRelease(release));
  return alerts.map((alert, index) => ({
    alert,
    firing: measured === undefined ? neverFiring : computeFiring(measured, serviceObjective.alerts[index]!),
  }));
}

/**
 * @deprecated Use `objectiveRules`.
 * @throws ObjectiveError
 */
export const prometheusRules = (objective: Objective, alerts: readonly BurnAlert[], counters: CounterNames): string =>
  objectiveRules([toServiceObjective(objective, alerts, counters)]);

/** @deprecated Use `ruleCheck`. */
export const promtoolTest = (
  objective: Objective,
  ruleFile: string,
  counters: CounterNames,
  samples: CounterSamples,
  timelines: readonly AlertTimeline[],
): string =>
  ruleCheck(
    ruleFile,
    counterSeries(samples, counters),
    timelines.map(({ alert, firing }) => ({ labels: { alertname: `${objective.name}_${alert.name}` }, firing })),
  );
