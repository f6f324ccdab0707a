import type { Timestamp } from "../input/timestamp.ts";
import { msPerDay, startOfDay } from "../input/timestamp.ts";
import type { Period } from "./measure.ts";

export const isProduction = (environment: string): boolean =>
  /(?:^|[^a-z])(?:prod|production|prd|live)(?:[^a-z]|$)/i.test(environment) &&
  !/(?:non|pre)[-_ ]?prod/i.test(environment);

/** Picks the production environments. Returns none if the user has to choose. */
export function findProduction(environments: readonly string[]): readonly string[] {
  const unique = [...new Set(environments)];
  const production = unique.filter(isProduction);
  return production.length > 0 || unique.length > 1 ? production : unique;
}

/** Groups items by lowercase service name, in alphabetical order. */
export function groupByService<Item extends { readonly service: string | undefined }>(
  items: readonly Item[],
): ReadonlyMap<string, readonly Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = item.service?.toLowerCase() ?? "";
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return new Map([...groups].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

const maxDaysByMonth = 200;
const maxDaysByQuarter = 1100;

/**
 * Splits a period into calendar months, quarters, or years, including empty ones. The first and last may be partial.
 */
export function splitPeriod({ from, until }: Period): readonly Period[] {
  const days = (until - from) / msPerDay;
  const months = days <= maxDaysByMonth ? 1 : days <= maxDaysByQuarter ? 3 : 12;
  const parts: Period[] = [];
  for (let start = from; start < until;) {
    const date = new Date(start);
    const month = Math.floor(date.getUTCMonth() / months) * months + months;
    const end = Math.min(until, Date.UTC(date.getUTCFullYear(), month, 1));
    parts.push({ from: start, until: end });
    start = end;
  }
  return parts;
}

/** Formats a part of the period as "2026-09", "2026 Q3", or "2026". */
export function formatPeriodName({ from }: Period, period: Period): string {
  const [year = "", month = ""] = new Date(from).toISOString().split("-");
  const days = (period.until - period.from) / msPerDay;
  if (days <= maxDaysByMonth) return `${year}-${month}`;
  return days <= maxDaysByQuarter ? `${year} Q${Math.ceil(Number(month) / 3)}` : year;
}

/** A commit this long after the last deployment suggests a stale file rather than a team that stopped deploying. */
const maxSilence = 30 * msPerDay;

export interface PeriodBounds {
  readonly deployments: readonly Timestamp[];
  /** The times of the latest commit and of the incidents. */
  readonly others: readonly Timestamp[];
  /** Tags live in the repository, so they can't be out of date. */
  readonly fromTags: boolean;
  readonly requested: { readonly from: Timestamp | undefined; readonly until: Timestamp | undefined };
}

/** Tags go back to the start of a project, which says little about today. */
const maxTagPeriod = 365 * msPerDay;

/** Picks a period of whole days, from the first deployment to the last, extended to any activity shortly after it. */
export function choosePeriod({ deployments, others, fromTags, requested }: PeriodBounds): Period {
  const first = deployments.reduce((a, b) => Math.min(a, b), Infinity);
  const last = deployments.reduce((a, b) => Math.max(a, b), -Infinity);
  const end = others
    .filter((timestamp) => fromTags || timestamp - last <= maxSilence)
    .reduce((a, b) => Math.max(a, b), last);
  const until = requested.until ?? startOfDay(end) + msPerDay;
  return { from: requested.from ?? Math.max(startOfDay(first), fromTags ? until - maxTagPeriod : -Infinity), until };
}
