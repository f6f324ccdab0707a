import { readFileSync } from "node:fs";
import { join } from "node:path";
import { anchorChapter } from "../anchors/revision.ts";
import type { EditionBook } from "../editions/assemble-edition.ts";
import { listBlockSources } from "./block-source.ts";
import { findQuotes } from "./find-quotes.ts";
import type { EditTarget } from "./plan-edit.ts";
import { findSourceDir } from "./published-sources.ts";

export const listPages = ({ parts, pages }: EditionBook) => [...parts.flatMap(({ chapters }) => chapters), ...pages];

/** Lists every block that has a source, with all of its text as the quote. */
const listTargets = (book: EditionBook, bookDir: string): readonly EditTarget[] =>
  listPages(book).flatMap((page) => {
    const sources = listBlockSources(page);
    return anchorChapter(page).blocks.flatMap((block) => {
      const source = sources.get(block.id);
      if (source === undefined) return [];
      const fileText = readFileSync(join(findSourceDir(source, book, bookDir), source.file), "utf8");
      return [{ chapter: page.id, block, quote: { start: 0, end: block.text.length }, source, fileText }];
    });
  });

/** Lists the places that have a quote, in page order. */
export const findTargets = (book: EditionBook, bookDir: string, quote: string): readonly EditTarget[] =>
  listTargets(book, bookDir).flatMap((target) =>
    findQuotes(target.block.text, quote).map((span) => ({ ...target, quote: span })),
  );
