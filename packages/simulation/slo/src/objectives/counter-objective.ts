import type { Objective } from "./objective.ts";
import { checkObjective } from "./objective.ts";
import type { BudgetAlert, ServiceObjective } from "./service-objective.ts";
import { windowMark, workbookAlerts } from "./service-objective.ts";

/** Selectors for two Prometheus counters. */
export interface CounterNames {
  readonly total: string;
  readonly bad: string;
}

/**
 * Creates an SLO from a counter of all events and a counter of bad events.
 *
 * The error rate is a ratio of two `increase`s over the same window. Averaging recorded short-window ratios instead
 * would give idle minutes the same weight as busy ones.
 *
 * @param alerts Default: the SRE Workbook's.
 * @throws ObjectiveError
 * @example
 * const objective = counterObjective({ name: "shop", target: 0.999, days: 30 }, { total: "requests_total", bad:
 * "errors_total" });
 */
export function counterObjective(
  objective: Objective,
  { total, bad }: CounterNames,
  alerts: readonly BudgetAlert[] = workbookAlerts(objective.name, objective.target, objective.days),
): ServiceObjective {
  checkObjective(objective);
  const events = `sum(increase(${total}[${windowMark}]))`;
  const errorRate = `sum(increase(${bad}[${windowMark}])) / ${events}`;
  const { name, target, days } = objective;
  return {
    name,
    service: undefined,
    target,
    days,
    indicator: { badShare: errorRate, events, silenceIsGood: false },
    alerts,
  };
}
