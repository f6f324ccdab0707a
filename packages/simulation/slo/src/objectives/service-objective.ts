import type { Labels } from "../promql/time-series.ts";
import { ObjectiveError } from "./objective.ts";
import type { Objective } from "./objective.ts";

/** The placeholder for the window in SLI queries, in Sloth's syntax. */
export const windowMark = "{{.window}}";

/** A service level indicator (SLI), as PromQL queries with `windowMark` in place of the window. */
export interface Indicator {
  /** The error rate in the window, from 0 to 1. */
  readonly badShare: string;
  /** The number of events in the window. Undefined if the SLI doesn't count events. */
  readonly events: string | undefined;
  /** Whether a missing series means no errors. An error counter may not exist until the first error. */
  readonly silenceIsGood: boolean;
  /** For an SLI that counts time slices, the error rate that the slices are computed from. */
  readonly unsliced?: Indicator;
}

/** A multiwindow burn rate condition. Windows are in minutes. */
export interface BurnCondition {
  readonly long: number;
  readonly short: number;
  /** The burn rate threshold. */
  readonly factor: number;
  /** The same threshold as an error rate. Both windows must be above it. */
  readonly above: number;
}

/** An alert that fires while any of its conditions holds. */
export interface BudgetAlert {
  readonly name: string;
  readonly severity: "page" | "ticket";
  readonly conditions: readonly BurnCondition[];
  readonly forMinutes: number;
  readonly labels: Labels;
  readonly annotations: Labels;
}

/** An SLO with its SLI and alerts, independent of the format it was written in. */
export interface ServiceObjective extends Objective {
  readonly service: string | undefined;
  readonly indicator: Indicator;
  readonly alerts: readonly BudgetAlert[];
  /** Set if the budget counts time slices rather than events. `indicator` already accounts for it. */
  readonly slices?: TimeSlices;
}

/** OpenSLO's Timeslices and RatioTimeslices budgeting methods. */
export interface TimeSlices {
  readonly minutes: number;
  /** The fraction of good events that makes a slice good. Without it, the slices' error rates are averaged. */
  readonly target: number | undefined;
}

/** Converts a burn rate to an error rate, rounding away floating-point noise. */
export const shareAbove = (target: number, factor: number): number => Number((factor * (1 - target)).toPrecision(12));

/**
 * Returns the SLO with a different target. Its alerts keep their burn rates.
 *
 * @throws ObjectiveError
 */
export function withTarget(objective: ServiceObjective, target: number): ServiceObjective {
  if (!(target > 0 && target < 1)) {
    throw new ObjectiveError(`The target must be above 0% and below 100%; got ${target * 100}%.`);
  }
  const alerts = objective.alerts.map((alert) => ({
    ...alert,
    conditions: alert.conditions.map((condition) => ({ ...condition, above: shareAbove(target, condition.factor) })),
  }));
  return { ...objective, target, alerts };
}

/** An alert's windows in minutes, and the fraction of the budget that's spent by the time it fires. */
export interface BudgetWindow {
  readonly severity: BudgetAlert["severity"];
  readonly share: number;
  readonly long: number;
  readonly short: number;
}

/** The alert windows from the Site Reliability Workbook, chapter 5, table 5-8. */
export const workbookWindows: readonly BudgetWindow[] = [
  { severity: "page", share: 0.02, long: 60, short: 5 },
  { severity: "page", share: 0.05, long: 360, short: 30 },
  { severity: "ticket", share: 0.1, long: 1_440, short: 120 },
  { severity: "ticket", share: 0.1, long: 4_320, short: 360 },
];

/** Returns the burn rate that spends `share` of the budget within the long window. */
export const factorOf = ({ share, long }: BudgetWindow, days: number): number =>
  Number(((share * days * 1_440) / long).toPrecision(12));

/** Creates the SRE Workbook's multiwindow alerts: one page and one ticket. */
export function workbookAlerts(name: string, target: number, days: number): readonly BudgetAlert[] {
  return (["page", "ticket"] as const).map((severity) => ({
    name: `${name}_${severity === "page" ? "Page" : "Ticket"}`,
    severity,
    conditions: workbookWindows
      .filter((window) => window.severity === severity)
      .map((window) => {
        const factor = factorOf(window, days);
        return { long: window.long, short: window.short, factor, above: shareAbove(target, factor) };
      }),
    forMinutes: 0,
    labels: {},
    annotations: {},
  }));
}
