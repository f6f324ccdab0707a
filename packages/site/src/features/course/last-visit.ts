/** The day of the reader's last visit, in this browser. It isn't work, so it isn't exported or saved to an account. */
import { loadItem, storeItem } from "../../shared/storage.ts";

/** Holds a date in UTC, such as "2027-01-31". */
export const lastVisitKey = "fieldbook-last-visit";

const weekMs = 7 * 24 * 60 * 60 * 1000;

export const isBackAfterWeek = (): boolean => Date.now() - Date.parse(loadItem(lastVisitKey) ?? "") >= weekMs;

/** Stores today's date, which ends any offer of questions. */
export function recordVisit(): void {
  const today = new Date().toISOString().slice(0, 10);
  if (loadItem(lastVisitKey) !== today) storeItem(lastVisitKey, today);
}

/**
 * Records a visit to any page. After a week away, the old date stays until the reader takes the questions or passes
 * them up, so that neither opening a lesson first nor reloading loses the offer.
 */
export function recordVisitUnlessBack(hasRead: boolean): void {
  if (hasRead && !isBackAfterWeek()) recordVisit();
}
