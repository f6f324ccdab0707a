import { puzzles } from "@fieldbook/book/puzzles";
import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { markup } from "../../drawing/dashboard/markup.ts";
import { getPuzzleUrl } from "../../features/puzzle/static-puzzle.ts";
import { getCardAnchor } from "../../features/stage/card-link.ts";
import { getBookTitle } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import type { EmbedPage } from "./claim-pages.ts";

/** Finds the chapter that poses a puzzle. An edition may have left it out. */
const findChapter = ({ parts }: SiteBook, puzzle: string): Chapter | undefined =>
  parts
    .flatMap((part) => part.chapters)
    .find(({ blocks }) =>
      blocks.some(({ cues = [] }) => cues.some(({ kind, id }) => kind === "step" && id === puzzle)),
    );

/** Returns each puzzle's standalone page, by puzzle ID. */
export const buildPuzzlePages = (book: SiteBook): ReadonlyMap<string, EmbedPage> =>
  new Map(
    Object.entries(puzzles).map(([id, { title, setup }]) => {
      const source = findChapter(book, id);
      const chapter = source && { title: source.title, url: chapterUrl(source.id, getCardAnchor(id)) };
      return [
        id,
        {
          title,
          labels: ["You are the network", setup],
          url: getPuzzleUrl(id),
          chapter,
          hasImage: false,
          book: getBookTitle(book),
        },
      ];
    }),
  );

/** Lists the puzzles in this book's chapters, for the exercises page. */
export function renderPuzzleList(book: SiteBook): string {
  const items = Object.entries(puzzles).flatMap(([id, { title }]) => {
    const chapter = findChapter(book, id);
    if (chapter === undefined) return [];
    return markup`<li data-puzzle="${id}"><a href="${chapterUrl(chapter.id, getCardAnchor(id))}">${title}</a> <small>${getChapterSubject(chapter)}</small></li>`;
  });
  if (items.length === 0) return "";
  return markup`<h2 id="puzzles">Puzzles: you are the network</h2>
<p>These need no code. Deliver, drop, and delay messages until a protocol breaks, and then try the same moves on the fix.</p>
<ol class="ex-puzzles">${items}</ol>`.toString();
}
