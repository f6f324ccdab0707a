import type { Chapter } from "@fieldbook/content";
import { listChaptersInOrder } from "./contents.ts";
import type { SiteBook } from "./site-book.ts";

/** Splits the pages by author, in reading order. Each page is in both lists, with only that author's blocks. */
export function splitByAuthor(book: SiteBook): Record<"own" | "stock", readonly Chapter[]> {
  const pages = [...book.pages, ...listChaptersInOrder(book)];
  const select = (isOwn: boolean): readonly Chapter[] =>
    pages.map((page) => ({
      ...page,
      blocks: page.blocks.filter(({ override }) => (page.isEditionPage ?? override !== undefined) === isOwn),
    }));
  return { own: select(true), stock: select(false) };
}
