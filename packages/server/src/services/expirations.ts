import { msPerDay, startOfDay, formatDate } from "@fieldbook/assess";
import type { ItemResult, Timestamp } from "@fieldbook/assess";
import { expiryWarningDays } from "./service-directory.ts";
import type { ServicesSnapshot } from "./service-directory.ts";
import { formatReason, describeNextStep, summarizeService } from "./service-summary.ts";

/** Evidence, a certificate, or a waiver that has expired or expires soon. */
export interface Expiration {
  readonly service: string;
  readonly owner: string | undefined;
  readonly finding: ItemResult;
  /** The last valid day. */
  readonly until: Timestamp;
  readonly hasExpired: boolean;
  /** Identifies this expiration and ends with its date. A renewal produces a new key. */
  readonly key: string;
}

/** Lists past and upcoming expirations by date. */
export const listExpirations = (snapshot: ServicesSnapshot): readonly Expiration[] =>
  snapshot.services
    .flatMap((report) => {
      const { service, owner, missing, endsSoon } = summarizeService(report, snapshot);
      const expired = missing.filter(({ result }) => result === "expired");
      return [...expired, ...endsSoon].flatMap((finding): readonly Expiration[] => {
        const { until, item, result } = finding;
        if (until === undefined) return [];
        const key = `${service.toLowerCase()} ${item.id} ${formatDate(until)}`;
        return [{ service, owner, finding, until, hasExpired: result === "expired", key }];
      });
    })
    .toSorted((a, b) => a.until - b.until);

/** For example, "payments: Restore a backup, and time it." */
export const formatExpirationTitle = ({ service, finding }: Expiration): string =>
  `${service}: ${describeNextStep(finding)}`;

/**
 * For example, "Valid until 2027-01-09: 14 minutes, 3 tables; Ada, 2026-10-09." Empty if the title already has the
 * date.
 */
export function describeExpiration({ finding, until, hasExpired }: Expiration): string {
  const { item, message } = finding;
  if (item.shownBy === "expiry") return "";
  return hasExpired ? formatReason(finding) : `Valid until ${formatDate(until)}: ${message}.`;
}

/** Returns the day an item first counted as `endsSoon`, which gives its feed entry a stable date. */
export function getListingDate({ until, finding: { item, result } }: Expiration): string {
  const leadDays =
    result === "waived" ? expiryWarningDays : Math.min(expiryWarningDays, Math.floor((item.validDays ?? Infinity) / 3));
  return formatDate(startOfDay(until) - leadDays * msPerDay);
}
