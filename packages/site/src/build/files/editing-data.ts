/** The data that lets the server point an edition's authors to the file that they need to edit. */
import { listAnswerPages } from "@fieldbook/content";
import { findAnswerEditUrl, findEditUrl } from "../data/edit-links.ts";
import type { SiteBook } from "../data/site-book.ts";

export function listAnswerEditLinks(book: SiteBook) {
  const answers = listAnswerPages(book).map((page) => ({
    chapter: page.chapter.id,
    blocks: [page.heading, ...page.body].map(({ id }) => id),
    // These links are also printed in emails, so they stay short.
    url:
      findAnswerEditUrl(page, book, { prefillSource: false }) ??
      findEditUrl(page.chapter.id, page.heading.file ?? page.chapter.path, book),
  }));
  return answers.filter(({ url }) => url !== undefined);
}

/** Lists the edition's own `answers/` files whose `basedOn` is out of date. */
export function listOutdatedAnswers(book: SiteBook) {
  if (book.edition === undefined) return [];
  const { title, owner } = book.edition.edition;
  return listAnswerPages(book).flatMap(({ heading, body, url }) => {
    // A merged answer can have a file for each of the answers that it absorbed.
    const overrides = new Set([heading, ...body].flatMap(({ override }) => override ?? []));
    return [...overrides].flatMap(({ edition, state, file, now }) =>
      edition === title && state === "base changed" && file !== undefined && now !== undefined
        ? [{ file, baseHash: now.hash, url, owner }]
        : [],
    );
  });
}
