/** A period in Unix ms. */
export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** An incident from the user's records. Times are in Unix ms. */
export interface KnownIncident {
  readonly name: string;
  readonly from: number;
  /** Undefined if it's ongoing. */
  readonly to: number | undefined;
}

/** The period that a history covers. */
export interface Coverage extends TimeRange {
  readonly gaps: readonly TimeRange[];
}

/** The behavior of one alert, whether it comes from an SLO or a rule file. Times are in ms. */
export interface AlertHistory {
  readonly name: string;
  /** The firings of each series, kept apart so that one that never stops can't hide another. */
  readonly firings: readonly (readonly TimeRange[])[];
  readonly interval: number;
  /** How long errors stay in the alert's window after an incident ends. */
  readonly grace: number;
  /** The first time at which the history has the data that the alert needs. */
  readonly reliableFrom: number;
  /** Whether some or all of its conditions couldn't be evaluated. */
  readonly isIncomplete: boolean;
  /** Whether its result depends on the export's step. */
  readonly isApproximate: boolean;
}

/** Incidents are often declared after the page, but an alert that fired this much earlier was about something else. */
const maxLead = 3_600_000;

export const overlaps = (firing: TimeRange, { from, to = Infinity }: KnownIncident, grace: number): boolean =>
  firing.from <= to + grace && firing.to >= from;

/** Whether the history has data for the whole incident. If it doesn't, an alert may have fired in the missing part. */
export const isFullyCovered = ({ from, to }: KnownIncident, history: Coverage): boolean =>
  from >= history.from &&
  (to ?? from) <= history.to &&
  !history.gaps.some((gap) => gap.from < (to ?? from) && gap.to > from);

/** Returns when an alert fired for an incident, why that's unknown, or undefined if it definitely didn't fire. */
export function findDetection(
  alert: AlertHistory,
  incident: KnownIncident,
  history: Coverage,
): number | string | undefined {
  const { name, reliableFrom } = alert;
  if (alert.isApproximate) return `${name} depends on the step of the export`;
  const bySeries = alert.firings.map((firings) => firings.filter((firing) => overlaps(firing, incident, alert.grace)));
  const isConstant = ({ from, to }: TimeRange): boolean => from <= reliableFrom && to + alert.interval > history.to;
  const isNew = (firing: TimeRange): boolean => firing.from >= incident.from - maxLead && !isConstant(firing);
  // A series that was already firing gets no credit for flapping during the incident.
  const newFirings = bySeries.filter((firings) => firings.every(isNew)).flat();
  if (newFirings.length > 0) return newFirings.reduce((first, { from }) => Math.min(first, from), Infinity);
  if (bySeries.some(({ length }) => length > 0)) return `${name} was already firing`;
  if (alert.isIncomplete) return `${name} couldn't be evaluated`;
  if (!isFullyCovered(incident, history)) return "the history only covers part of the incident";
  return (incident.to ?? history.to) >= reliableFrom ? undefined : `${name} needs data from outside the history`;
}
