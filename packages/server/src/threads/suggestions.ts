import { extractSuggestion, isUnedited, withoutCellMarks } from "@fieldbook/content/discussion";
import { getAnchorDatabase } from "../anchors/anchor-tables.ts";
import type { PublishedText } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";

export interface SuggestedChange {
  readonly before: string;
  readonly after: string;
}

/** Returns the text that a thread's stored anchor quotes. */
export function findQuote(anchor: unknown): string | undefined {
  const selectors = (anchor as { readonly selector?: unknown } | null)?.selector;
  if (!Array.isArray(selectors)) return undefined;
  const quotes = selectors.map((selector) => (selector as { readonly exact?: unknown } | null)?.exact);
  return quotes.find((quote) => typeof quote === "string");
}

/** Returns the change that a post suggests to its thread's quote. A prefilled block that nobody edited suggests none. */
export function findSuggestedChange(quote: string | undefined, body: string): SuggestedChange | undefined {
  const suggestion = extractSuggestion(body);
  if (quote === undefined || suggestion === undefined || isUnedited(quote, suggestion)) return undefined;
  return { before: quote, after: withoutCellMarks(quote, suggestion) };
}

/** Returns the URL of the Git host's editor for the file that has a thread's passage now. */
export async function findEditUrl(
  store: Store,
  text: PublishedText | undefined,
  threadId: string,
): Promise<string | undefined> {
  if (text?.editLinks === undefined) return undefined;
  const location = await getAnchorDatabase(store)
    .selectFrom("anchor_place")
    .select(["chapter", "block"])
    .where("revision", "=", text.revision)
    .where("thread_id", "=", threadId)
    .executeTakeFirst();
  if (location === undefined) return undefined;
  return text.editLinks.find(
    ({ chapter, blocks }) => chapter === location.chapter && (blocks?.includes(location.block ?? "") ?? true),
  )?.url;
}
