/** Finds the block that a thread quotes, and the file that it's in. */
import { anchorChapter } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { findQuotes, listPageSources } from "@fieldbook/content/edits";
import type { EditTarget } from "@fieldbook/content/edits";

/** A thread's quote, and its position if the anchor has one. */
export interface QuotedText {
  readonly quote: string;
  readonly block?: string | undefined;
  /** The quote's offset in the block's text, in code points. */
  readonly offset?: number | undefined;
}

export interface Match extends Omit<EditTarget, "fileText"> {
  /** The file's path for messages. */
  readonly path: string;
  readonly line: number;
}

/** Returns the thread's own block if it still has the quote. Otherwise, it returns every block in the page that does. */
export function findMatches(
  page: Chapter,
  { quote, block: blockId, offset }: QuotedText,
  ordinaryPages: readonly Chapter[] = [],
): readonly Match[] {
  const sources = listPageSources(page, ordinaryPages);
  const matches = anchorChapter(page).blocks.flatMap((block) => {
    const source = sources.get(block.id);
    if (source === undefined) return [];
    const location = { path: `${source.edition ?? "book"}/${source.file}`, line: source.line };
    return findQuotes(block.text, quote).map((span) => ({ chapter: page.id, block, quote: span, source, ...location }));
  });
  const inBlock = matches.filter(({ block }) => block.id === blockId);
  const atOffset = inBlock.filter(
    ({ block, quote: { start } }) => Array.from(block.text.slice(0, start)).length === offset,
  );
  return [atOffset, inBlock].find(({ length }) => length > 0) ?? matches;
}
