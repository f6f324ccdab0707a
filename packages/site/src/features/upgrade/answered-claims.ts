/** The oldest progress has no marks. A chapter was finished once the reader had answered or skipped all of its claims. */
import { loadItem } from "../../shared/storage.ts";

/** Prefixes of the keys that record a guess or a skipped question. The claim's ID follows. */
export const answeredClaimPrefixes = ["fieldbook-guess:claim-", "fieldbook-read:claim-"];

export const hasAnsweredAll = (claims: readonly string[]): boolean =>
  claims.every((claim) => answeredClaimPrefixes.some((prefix) => loadItem(prefix + claim) !== undefined));
