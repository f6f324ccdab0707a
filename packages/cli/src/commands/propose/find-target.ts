/** Finds the block that a thread quotes, and the file that it's in. */
import { anchorChapter } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { findMovedHeading, findQuotes, listPageSources } from "@fieldbook/content/edits";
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
  /** Set if the quote is in a title or heading that the build has moved, so that `source` only has its file. */
  readonly heading?: string | undefined;
}

/** Returns the source of a file in an edition, given a path that starts with the edition's directory name. */
function toFileSource(path: string): Match["source"] {
  const [edition, ...rest] = path.split("/");
  return { edition, file: rest.join("/"), line: 1 };
}

/** An edition's page shows its title above its blocks. */
function findTitleMatches(page: Chapter, quote: string): readonly Match[] {
  if (page.isEditionPage !== true) return [];
  const block = { id: "_top", kind: "heading", hash: "", text: page.title, section: undefined } as const;
  const title = { chapter: page.id, block, source: toFileSource(page.path), path: page.path, line: 1 };
  return findQuotes(page.title, quote).map((span) => ({ ...title, quote: span, heading: page.title }));
}

/** Returns the thread's own block if it still has the quote. Otherwise, it returns every block in the page that does. */
export function findMatches(
  page: Chapter,
  { quote, block: blockId, offset }: QuotedText,
  ordinaryPages: readonly Chapter[] = [],
): readonly Match[] {
  const sources = listPageSources(page, ordinaryPages);
  const matches = anchorChapter(page).blocks.flatMap((block) => {
    const parsed = page.blocks.find(({ id }) => id === block.id);
    const heading = parsed && findMovedHeading(parsed);
    return findQuotes(block.text, quote).flatMap((span): readonly Match[] => {
      const isInHeading = parsed?.override !== undefined && heading !== undefined && span.end <= heading.length;
      const source = isInHeading ? toFileSource(parsed.override.location.path) : sources.get(block.id);
      if (source === undefined) return [];
      const location = { path: `${source.edition ?? "book"}/${source.file}`, line: source.line };
      return [{ chapter: page.id, block, quote: span, source, ...location, ...(isInHeading && { heading }) }];
    });
  });
  const inBlock = matches.filter(({ block }) => block.id === blockId);
  const atOffset = inBlock.filter(
    ({ block, quote: { start } }) => Array.from(block.text.slice(0, start)).length === offset,
  );
  return [atOffset, inBlock, matches].find(({ length }) => length > 0) ?? findTitleMatches(page, quote);
}
