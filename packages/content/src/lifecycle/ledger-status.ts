import { ContentError } from "../content-error.ts";
import type { FrontMatter } from "../parse/front-matter.ts";
import type { Ledger, LedgerEntry } from "./ledger.ts";

/** Returns a chapter's ring according to the ledger. Defaults to "assess". */
export function getCurrentRing(ledger: Ledger, practice: string): FrontMatter["ring"] {
  const ring = ledger.findLast((entry) => entry.practice === practice)?.to;
  return ring === undefined || ring === "withdrawn" ? "assess" : ring;
}

/** Returns a chapter's latest signed review. */
export function getLatestReview(ledger: Ledger, practice: string): Pick<FrontMatter, "review"> {
  const signed = ledger.findLast((entry) => entry.practice === practice && entry.review !== undefined);
  return signed === undefined ? {} : { review: toReview(signed) };
}

const toReview = ({ date, who, review, path, line }: LedgerEntry): NonNullable<FrontMatter["review"]> => ({
  day: date,
  by: who,
  checked: review,
  location: { path, line },
});

/**
 * Requires a signed review for "ready for production", because readers rely on that ring.
 *
 * @throws ContentError at the decision
 */
export function assertSigned(ledger: Ledger): void {
  const signed = new Set(ledger.filter(({ review }) => review !== undefined).map(({ practice }) => practice));
  const last = new Map(ledger.map((entry) => [entry.practice, entry]));
  for (const { practice, to, path, line } of last.values()) {
    if (to !== "ready for production" || signed.has(practice)) continue;
    throw new ContentError(
      { path, line },
      `"${practice}" is moving to "${to}", but nobody has signed a review of it.`,
      "Add review: describing what the reviewer checked, or use to: trial.",
    );
  }
}
