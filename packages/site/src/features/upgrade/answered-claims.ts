/** The oldest progress has no marks. A chapter was finished once the reader had answered or skipped all of its claims. */
import { loadItem, storeItem } from "../../shared/storage.ts";

/** Prefixes of the keys that record a guess or a skipped question. The claim's ID follows. */
export const answeredClaimPrefixes = ["fieldbook-guess:claim-", "fieldbook-read:claim-"];

const isAnswered = (claim: string): boolean =>
  answeredClaimPrefixes.some((prefix) => loadItem(prefix + claim) !== undefined);

/**
 * Marks a chapter as done if all of its claims were answered, unless the reader has unchecked it since.
 *
 * @param markKey The storage key of the chapter's check mark.
 */
export function markDoneIfAnswered(markKey: string, claims: readonly string[]): void {
  if (loadItem(markKey) === undefined && claims.every(isAnswered)) storeItem(markKey, "done");
}
