/** Decides when a source should be checked next. */
import type { Source } from "../assemble/sources.ts";
import { addDays } from "../date.ts";
import { hashContent } from "../parse/canonical-text.ts";

/** The check of a source that can change expires after this many days. */
export const sourceCheckDays = 400;

const firstCheckDays = { min: 30, max: 180 };
const recheckDays = { min: 180, max: sourceCheckDays };

/** Sources are added and checked in batches. An interval that depends on the key spreads out their due dates. */
const chooseInterval = (key: string, { min, max }: typeof recheckDays): number =>
  min + (Number.parseInt(hashContent("source", key), 16) % (max - min + 1));

/** Returns the earliest day on which a source can have been issued. */
const getStartOfYear = ({ year }: Source): string => `${String(year).slice(0, 4)}-01-01`;

/**
 * Returns when a source's clock started and when it's due, or `undefined` if it never needs another check.
 *
 * @param firstPublished When the oldest page that cites it was published, if that's known.
 */
export function scheduleCheck(
  source: Source,
  firstPublished: string | undefined,
): { readonly since: string; readonly due: string } | undefined {
  const { key, checked, canChange, added } = source;
  if (checked === undefined) {
    const since = added ?? firstPublished ?? getStartOfYear(source);
    return { since, due: addDays(since, chooseInterval(key, firstCheckDays)) };
  }
  if (canChange === false) return undefined;
  // An edition that doesn't use the field keeps the dates in its calendar.
  const days = canChange === undefined ? sourceCheckDays : chooseInterval(key, recheckDays);
  return { since: checked, due: addDays(checked, days) };
}
