import { chapterUrl, listAnswerPages, typeset } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { companyText } from "../../shared/i18n/company-text.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { listAllPages } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";

const maxShown = 3;

/** @param findTime Returns a date or time in ISO 8601. A page without one comes last. */
export const sortNewestFirst = (
  pages: readonly Chapter[],
  findTime: (page: Chapter) => string | undefined,
): readonly Chapter[] =>
  pages
    .map((page) => ({ page, time: Date.parse(findTime(page) ?? "1970") }))
    .toSorted((a, b) => b.time - a.time)
    .map(({ page }) => page);

/** An answer has its own page, so a lesson's reader wouldn't otherwise see that the edition changed it. */
const renderChangedAnswers = (chapter: Chapter, book: SiteBook): readonly string[] =>
  listAnswerPages(book)
    .filter((page) => page.chapter.id === chapter.id && page.body.some(({ override }) => override !== undefined))
    .map(({ url, heading }) => `<li><a href="${url}">${escapeHtml(typeset(heading.text))}</a></li>`);

/** Links a chapter to the answers that the edition changed in it, and to the edition's pages that link to it. */
export function renderCitingPages(chapter: Chapter, book: SiteBook): string {
  const ids = book.edition?.citations?.get(chapter.id) ?? new Set();
  const answers = renderChangedAnswers(chapter, book);
  if (ids.size === 0 && answers.length === 0) return "";
  const pages = sortNewestFirst(
    listAllPages(book).filter(({ id }) => ids.has(id)),
    // By their last change, fixing a typo in one page would reorder every chapter that it links to.
    ({ id, review }) => book.edition?.records?.get(id)?.created ?? review?.day,
  );
  const items = pages.map(({ id, title, owner }) => {
    const note = [book.edition?.records?.get(id)?.status, owner].filter(Boolean).join(" · ");
    return `<li><a href="${chapterUrl(id)}">${escapeHtml(title)}</a> <small>${escapeHtml(note && `· ${note}`)}</small></li>`;
  });
  const shown = [answers, items].flatMap((list) => list.slice(0, maxShown));
  const rest = [answers, items].flatMap((list) => list.slice(maxShown));
  const more =
    rest.length === 0
      ? ""
      : `<details><summary>${companyText.more(rest.length)}</summary><ul>${rest.join("")}</ul></details>`;
  const company = book.edition?.edition.company;
  const title = escapeHtml(company === undefined ? labels.ourPages : companyText.at(company));
  return `<nav class="citing-pages not-content" aria-label="${title}" data-search-ignore><p class="eyebrow">${title}</p><ul>${shown.join("")}</ul>${more}</nav>`;
}
