import { formatPercent } from "@fieldbook/kernel/internal";
import type { BurnAlert } from "./burn-alerts.ts";
import type { Objective } from "../objectives/objective.ts";
import { budgetMinutes, checkObjective } from "../objectives/objective.ts";

/** @deprecated Use `problemsOf`, which checks alerts against recorded events. */
export interface AlertFinding {
  readonly alert: string;
  readonly kind: "never-fires" | "one-failure-pages" | "no-short-window" | "budget-share";
  readonly says: string;
  readonly mend: string;
}

/**
 * An alert that fires below the minimum budget fraction is noise, and one that fires above the maximum is too late.
 */
const minBudgetFraction = 0.005;
const maxBudgetFraction = 0.5;

/**
 * Finds alerts that can never fire, that fire on a single failure, or whose burn rate doesn't suit the SLO's window.
 *
 * @deprecated Use `problemsOf`.
 * @param requestsPerHour The traffic in a quiet hour.
 * @throws ObjectiveError
 */
export function lintAlerts(
  objective: Objective,
  alerts: readonly BurnAlert[],
  requestsPerHour: number,
): readonly AlertFinding[] {
  checkObjective(objective);
  return alerts.flatMap((alert) => [
    ...checkCanFire(objective, alert),
    ...checkSingleFailure(objective, alert, requestsPerHour),
    ...checkShortWindow(alert),
    ...checkBudgetFraction(objective, alert),
  ]);
}

function checkCanFire({ target }: Objective, { name, factor }: BurnAlert): readonly AlertFinding[] {
  const threshold = factor * (1 - target);
  if (threshold < 1) return [];
  return [
    {
      alert: name,
      kind: "never-fires",
      says: `It fires above ${formatPercent(threshold, 1)} bad events, which is impossible.`,
      mend: `Lower the burn rate below ${Math.floor(10 / (1 - target)) / 10}, or raise the target.`,
    },
  ];
}

function checkSingleFailure(
  { target }: Objective,
  { name, severity, long, factor }: BurnAlert,
  requestsPerHour: number,
): readonly AlertFinding[] {
  const requests = (requestsPerHour * long) / 60;
  const threshold = factor * (1 - target);
  if (severity !== "page" || requests <= 0 || threshold >= 1 || 1 / requests <= threshold) return [];
  const minRequests = Math.ceil(60 / (long * threshold));
  return [
    {
      alert: name,
      kind: "one-failure-pages",
      says: `At ${requestsPerHour} requests per hour, a single failure is ${formatPercent(Math.min(1, 1 / requests))} of its window, which is enough to fire it.`,
      mend: `Use it only with at least ${minRequests} requests per hour. With fewer, use a longer window, combine services, or add synthetic requests.`,
    },
  ];
}

function checkShortWindow({ name, long, short }: BurnAlert): readonly AlertFinding[] {
  if (short < long) return [];
  return [
    {
      alert: name,
      kind: "no-short-window",
      says: "Its short window isn't shorter than its long one, so it keeps firing long after the errors have ended.",
      mend: `Use a short window of ${Math.max(1, Math.round(long / 12))} minutes.`,
    },
  ];
}

/** Checks the fraction of the budget that's spent when the alert fires: burn rate × long window / period. */
function checkBudgetFraction(objective: Objective, { name, long, factor }: BurnAlert): readonly AlertFinding[] {
  const fraction = (factor * long) / (objective.days * 1_440);
  if (fraction >= minBudgetFraction && fraction <= maxBudgetFraction) return [];
  const minutes = Math.round(budgetMinutes(objective) * fraction * 10) / 10;
  return [
    {
      alert: name,
      kind: "budget-share",
      says: `It fires only after ${formatPercent(fraction, 1)} of the budget is spent within its window: ${minutes} minutes of outage.`,
      mend: `The burn rate is for a different period: for ${objective.days} days and 2%, it's ${Math.round((0.02 * objective.days * 14_400) / long) / 10}.`,
    },
  ];
}
