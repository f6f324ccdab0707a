import type { Labels } from "../promql/time-series.ts";
import { absent } from "../promql/time-series.ts";
import type { AlertHistory, KnownIncident } from "./detection.ts";
import { findDetection, overlaps } from "./detection.ts";
import type { IncidentReport } from "./known-incidents.ts";
import { isCovered, reportIncident } from "./known-incidents.ts";
import type { Gap } from "./gaps.ts";
import type { Measured } from "./measure.ts";
import type { Span } from "./pages.ts";
import { computeSingleFailureFraction, mergeTimelines, computeFiring, firesByChance, toSpans } from "./pages.ts";
import type { BudgetAlert, BurnCondition, ServiceObjective } from "./service-objective.ts";

/** 30 days, in minutes. */
const minutesPerMonth = 43_200;

/** A page to the on-call engineer. Times are in Unix ms. */
export interface Page {
  readonly from: number;
  readonly to: number;
  readonly alert: string;
  /** The incident that it detected. */
  readonly incident: string | undefined;
  /** A concurrent incident that it may not be about: one for an unrecognized service, or one that began much later. */
  readonly perhaps?: string | undefined;
  /** Whether random failures alone would cause a page like this every month. */
  readonly isByChance: boolean;
  readonly isForNothing: boolean;
}

export interface AlertReport {
  readonly alert: BudgetAlert;
  /** The lowest error rate at which it can fire. */
  readonly above: number;
  /** False only if it's certain that the alert can't fire. */
  readonly canFire: boolean;
  /** The reason some of its conditions couldn't be evaluated, and the fix. */
  readonly unknown?: string | undefined;
  /** Conditions that require an error rate of 100% or more. */
  readonly neverHold: readonly BurnCondition[];
  /** Windows, in minutes, that never have a result because the samples are too far apart. */
  readonly emptyWindows: readonly number[];
  /** The minutes in which it couldn't fire, because an idle period in the window caused a division by zero. */
  readonly blindMinutes: number;
  /** The periods in which it fired, and their total length. */
  readonly raised: readonly Span[];
  readonly minutes: number;
  /** The fraction of time in which a single failure would have fired it. */
  readonly alone: number;
}

/** Error budget consumption, where 1 is the whole budget. */
export interface BudgetReport {
  readonly events: number | undefined;
  readonly bad: number | undefined;
  readonly attained: number;
  /** Whether the history has no error series at all. */
  readonly isSilent: boolean;
  /** Consumption over the whole history, against that period's own budget. This is the mean burn rate. */
  readonly spent: number;
  /** Consumption in the last and the worst SLO window. Undefined if the history is shorter than one window. */
  readonly last: number | undefined;
  readonly worst: { readonly spent: number; readonly until: number } | undefined;
}

/** The results of backtesting an SLO and its alerts. */
export interface BacktestResult {
  readonly labels: Labels;
  readonly target: number;
  readonly days: number;
  readonly from: number;
  readonly to: number;
  /** Periods with no samples. No alert can fire in them, and averages exclude them. */
  readonly gaps: readonly Gap[];
  readonly budget: BudgetReport;
  readonly alerts: readonly AlertReport[];
  readonly pages: readonly Page[];
  readonly pagesAMonth: number;
  readonly forNothing: number;
  readonly tickets: number;
  readonly incidents: readonly IncidentReport[];
}

/**
 * Replays an SLO's alerts on a measured SLI.
 *
 * A page lasts from when the first paging alert fires until none is firing. It's a false alarm if it matches no known
 * incident or, with no incident list, if chance alone would cause it every month.
 *
 * @param unmatched Incidents for unrecognized services. A page during one of these isn't a false alarm.
 * @example
 * const [measured] = measure(objective, series, "3.0");
 * const { pages, budget } = backtest(objective, measured, incidents);
 */
export function backtest(
  objective: ServiceObjective,
  measured: Measured,
  incidents: readonly KnownIncident[] | undefined,
  unmatched: readonly KnownIncident[] = [],
): BacktestResult {
  const { start, step, count } = measured.grid;
  const toTimestamp = (index: number): number => start + index * step;
  const timelines = objective.alerts.map((alert) => ({ alert, firing: computeFiring(measured, alert) }));
  const listFiringSpans = (severity: BudgetAlert["severity"]): readonly Span[] =>
    toSpans(
      mergeTimelines(
        timelines.filter(({ alert }) => alert.severity === severity).map(({ firing }) => firing),
        count,
      ),
    );
  const toTimestamps = ({ from, to }: Span): Span => ({ from: toTimestamp(from), to: toTimestamp(to) });
  const to = toTimestamp(count - 1);
  const history = { from: start, to, gaps: measured.gaps };
  const alerts = timelines.map(({ alert, firing }) => reportAlert(alert, firing, measured));
  const listHistories = (severity: BudgetAlert["severity"]): readonly AlertHistory[] =>
    alerts.filter(({ alert }) => alert.severity === severity).map((report) => toAlertHistory(report, measured));
  const [paging, ticketing] = [listHistories("page"), listHistories("ticket")];
  const grace = Math.max(0, ...paging.map((alert) => alert.grace));
  const covered = (incidents ?? []).filter((incident) => isCovered(incident, history));
  const pages = listFiringSpans("page").map((span): Page => {
    const { alert } = timelines.find(({ alert: { severity }, firing }) => severity === "page" && firing[span.from])!;
    const isConcurrent = (candidate: KnownIncident): boolean => overlaps(toTimestamps(span), candidate, grace);
    const incident = covered.find(
      (candidate) =>
        isConcurrent(candidate) && paging.some((item) => typeof findDetection(item, candidate, history) === "number"),
    )?.name;
    const byChance = firesByChance(measured, alert, objective.target, span.from);
    const possibleIncident = incident === undefined ? [...covered, ...unmatched].find(isConcurrent)?.name : undefined;
    const isFalseAlarm = incidents === undefined ? byChance : incident === undefined && possibleIncident === undefined;
    const match = possibleIncident === undefined ? { incident } : { incident, perhaps: possibleIncident };
    return { ...toTimestamps(span), alert: alert.name, ...match, isByChance: byChance, isForNothing: isFalseAlarm };
  });
  const tickets = listFiringSpans("ticket");
  const unmeasured = measured.gaps.reduce((sum, gap) => sum + (gap.to - gap.from) / step, 0);
  return {
    labels: measured.labels,
    target: objective.target,
    days: objective.days,
    from: start,
    to,
    gaps: measured.gaps,
    budget: reportBudget(objective, measured),
    alerts,
    pages,
    pagesAMonth: (pages.length * minutesPerMonth) / Math.max(1, count - 1 - unmeasured),
    forNothing: pages.filter(({ isForNothing: isFalseAlarm }) => isFalseAlarm).length,
    tickets: tickets.length,
    incidents: (incidents ?? []).map((incident) => reportIncident(incident, history, paging, ticketing)),
  };
}

function toAlertHistory(
  { alert, raised, unknown }: AlertReport,
  { grid, isApproximate = false }: Measured,
): AlertHistory {
  const { start, step } = grid;
  // An alert can't fire unless its short window is over the threshold, so silence is reliable once that window is full.
  const grace = Math.max(0, ...alert.conditions.map(({ short }) => short)) * step;
  return {
    name: alert.name,
    firings: [raised.map(({ from, to }) => ({ from: start + from * step, to: start + to * step }))],
    interval: step,
    grace,
    reliableFrom: start + grace + alert.forMinutes * step,
    isIncomplete: unknown !== undefined,
    isApproximate,
  };
}

function reportAlert(alert: BudgetAlert, firing: readonly boolean[], measured: Measured): AlertReport {
  const windows = [...new Set(alert.conditions.flatMap(({ long, short }) => [long, short]))];
  const isEmpty = (minutes: number): boolean => measured.shares(minutes).every((errorRate) => errorRate === absent);
  // If there were no errors at all, empty results don't mean that the windows are too short.
  const emptyWindows = windows.filter(isEmpty);
  const unmeasured = emptyWindows.length === windows.length && measured.whole.isSilent ? [] : emptyWindows;
  const above = Math.min(...alert.conditions.map((condition) => condition.above));
  const [blocker] = windows.toSorted((a, b) => a - b).flatMap((minutes) => measured.findBlocker?.(minutes) ?? []);
  const noResult = "A window never has enough samples for this series. Export the metrics at the scrape interval.";
  const spans = toSpans(firing);
  return {
    alert,
    above,
    canFire: above < 1,
    unknown:
      blocker === undefined ? (unmeasured.length > 0 ? noResult : undefined) : `${blocker.message} ${blocker.hint}`,
    neverHold: alert.conditions.filter((condition) => condition.above >= 1),
    emptyWindows: unmeasured,
    blindMinutes: Math.max(0, ...windows.map((minutes) => measured.blindMinutes(minutes))),
    raised: spans,
    minutes: spans.reduce((sum, { from, to }) => sum + to - from + 1, 0),
    alone: computeSingleFailureFraction(measured, alert),
  };
}

function reportBudget({ target, days }: ServiceObjective, measured: Measured): BudgetReport {
  const { share, events, isSilent } = measured.whole;
  // Scrape skew can leave a service with no errors just below zero.
  const errorRate = Math.max(0, share);
  const { start, step, count } = measured.grid;
  const window = days * 1_440;
  const toBudgetFraction = (bad: number): number => bad / (1 - target);
  const overall = {
    events,
    bad: events === undefined ? undefined : events * errorRate,
    attained: 1 - errorRate,
    isSilent,
    spent: toBudgetFraction(errorRate),
    last: undefined,
    worst: undefined,
  };
  if (count <= window) return overall;
  const errorRates = measured.shares(window);
  let worst = window;
  for (let minute = window; minute < count; minute += 1) if (errorRates[minute]! > errorRates[worst]!) worst = minute;
  const getSpentAt = (index: number): number =>
    errorRates[index] === absent ? 0 : toBudgetFraction(Math.max(0, errorRates[index]!));
  return { ...overall, last: getSpentAt(count - 1), worst: { spent: getSpentAt(worst), until: start + worst * step } };
}
