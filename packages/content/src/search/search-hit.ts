import type { SearchEntry } from "./sections.ts";

export interface SearchHit {
  readonly entry: SearchEntry;
  /** The stems that matched, for highlighting. */
  readonly terms: readonly string[];
  /** The query's exact names that the section has, such as "IT" or "retry-queue-drain". */
  readonly names?: readonly RegExp[];
  /** Whether the section scores well enough to be a likely answer. */
  readonly fits: boolean;
  /** Set if the section has the whole query, word for word. It's only checked when the first hit doesn't fit. */
  readonly isExact?: true;
  /** The answer's error message that the query contains. */
  readonly error?: string;
  /** Set on every hit if no section has the query's quoted phrases, so their words were searched for instead. */
  readonly lacksPhrase?: true;
}
