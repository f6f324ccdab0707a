import type { AlertHistory, Coverage, KnownIncident } from "./detection.ts";
import { findDetection, isFullyCovered } from "./detection.ts";

/** Whether the alerts detected an incident. Delays are in minutes from its start. */
export interface IncidentReport {
  readonly incident: KnownIncident;
  /** "not covered" means the history is missing the whole incident, or is missing part of it and has no page. */
  readonly outcome: "found" | "missed" | "not covered" | "unknown";
  readonly pageAfter: number | undefined;
  readonly ticketAfter: number | undefined;
  /** Set if a delay is only an upper bound, because an alert that the history can't show may have fired sooner. */
  readonly isPageAfterBound?: true;
  readonly isTicketAfterBound?: true;
  /** The reasons for an unknown outcome. */
  readonly reasons?: readonly string[];
}

export const isCovered = ({ from, to = Infinity }: KnownIncident, history: Coverage): boolean =>
  from <= history.to && to >= history.from;

export function reportIncident(
  incident: KnownIncident,
  history: Coverage,
  pages: readonly AlertHistory[],
  tickets: readonly AlertHistory[],
): IncidentReport {
  if (!isCovered(incident, history))
    return { incident, outcome: "not covered", pageAfter: undefined, ticketAfter: undefined };
  const detect = (alerts: readonly AlertHistory[]) => alerts.map((alert) => findDetection(alert, incident, history));
  const findDelay = (alerts: readonly AlertHistory[]): number | undefined => {
    const first = Math.min(...detect(alerts).filter((result) => typeof result === "number"));
    return first === Infinity ? undefined : Math.max(0, Math.round((first - incident.from) / 60_000));
  };
  const isBound = (alerts: readonly AlertHistory[], delay = 0): boolean =>
    delay > 0 &&
    (!isFullyCovered({ ...incident, to: incident.from + delay * 60_000 }, { ...history, to: Infinity }) ||
      alerts.some(
        (alert) => alert.isIncomplete || alert.isApproximate || alert.reliableFrom > incident.from + delay * 60_000,
      ));
  const [pageAfter, ticketAfter] = [findDelay(pages), findDelay(tickets)];
  const report = {
    incident,
    pageAfter,
    ticketAfter,
    ...(isBound(pages, pageAfter) && { isPageAfterBound: true as const }),
    ...(isBound(tickets, ticketAfter) && { isTicketAfterBound: true as const }),
  };
  if (report.pageAfter !== undefined) return { ...report, outcome: "found" };
  if (!isFullyCovered(incident, history)) return { ...report, outcome: "not covered" };
  const reasons = [...new Set(detect(pages).filter((result) => typeof result === "string"))];
  return reasons.length > 0 ? { ...report, outcome: "unknown", reasons } : { ...report, outcome: "missed" };
}

/** Combines one incident's reports for the label sets of an SLO. One page is enough, whichever label set sent it. */
export function mergeIncidentReports(reports: readonly IncidentReport[]): IncidentReport {
  const { incident } = reports[0]!;
  const findEarliest = (key: "pageAfter" | "ticketAfter"): number | undefined => {
    const earliest = reports.reduce((min, report) => Math.min(min, report[key] ?? Infinity), Infinity);
    return earliest === Infinity ? undefined : earliest;
  };
  const [pageAfter, ticketAfter] = [findEarliest("pageAfter"), findEarliest("ticketAfter")];
  const outcome = (["found", "unknown", "not covered", "missed"] as const).find((candidate) =>
    reports.some((report) => report.outcome === candidate),
  )!;
  const mayPageSooner = reports.some((report) => report.isPageAfterBound === true || report.outcome === "unknown");
  return {
    incident,
    pageAfter,
    ticketAfter,
    ...((pageAfter ?? 0) > 0 && mayPageSooner && { isPageAfterBound: true }),
    ...((ticketAfter ?? 0) > 0 && reports.some((report) => report.isTicketAfterBound) && { isTicketAfterBound: true }),
    outcome,
    ...(outcome === "unknown" && { reasons: [...new Set(reports.flatMap(({ reasons = [] }) => reasons))] }),
  };
}
