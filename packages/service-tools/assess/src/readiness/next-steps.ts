import { losses } from "./item.ts";
import type { ItemResult } from "./item-result.ts";
import { results } from "./item-result.ts";
import type { ServiceReport } from "./check-services.ts";
import { expiresSoon } from "./check-services.ts";
import type { Timestamp } from "../input/timestamp.ts";

/** Lower is more urgent. */
function rank({ item, result }: ItemResult): number {
  const loss = item.loses === undefined ? losses.length : losses.indexOf(item.loses);
  const unknownOffset = result === "unknown" ? losses.length + 1 : 0;
  return (unknownOffset + loss) * results.length + results.indexOf(result);
}

/**
 * Returns a service's open items, known gaps before unknowns, each sorted by what's at risk. Waived items are excluded.
 */
export function listMissingEvidence(findings: readonly ItemResult[]): readonly ItemResult[] {
  return findings
    .filter(({ result }) => result !== "passed" && result !== "waived")
    .toSorted((a, b) => rank(a) - rank(b));
}

/** Returns the items that expire within `days`, soonest first. */
export const listExpiringItems = (
  findings: readonly ItemResult[],
  now: Timestamp,
  days: number,
): readonly ItemResult[] =>
  findings.filter((finding) => expiresSoon(finding, now, days)).toSorted((a, b) => (a.until ?? 0) - (b.until ?? 0));

/** A task, and the services that need it. */
export interface Step {
  readonly description: string;
  readonly services: readonly string[];
}

/**
 * Prioritizes tasks across all services: missing owners first, then known gaps, then unknowns.
 *
 * @param undescribed Services with no declared traits. Their trait-specific unknowns are skipped.
 */
export function planNextSteps(reports: readonly ServiceReport[], undescribed: ReadonlySet<string>): readonly Step[] {
  const missing = reports.flatMap(({ service, findings }) =>
    listMissingEvidence(findings)
      .filter(({ item, result }) => result !== "unknown" || item.for === undefined || !undescribed.has(service))
      .map((finding) => ({ service, finding, item: finding.item })),
  );
  const rankUrgency = (group: typeof missing): number => {
    if (group[0]!.item.shownBy === "owner") return -1;
    return Math.min(...group.map(({ finding }) => rank(finding)));
  };
  return [...Map.groupBy(missing, ({ item }) => item.id).values()]
    .toSorted((a, b) => rankUrgency(a) - rankUrgency(b) || b.length - a.length)
    .map((group) => ({
      description: (group[0]!.item.do ?? group[0]!.item.description).replace(/\.$/, ""),
      services: group.map(({ service }) => service),
    }));
}
