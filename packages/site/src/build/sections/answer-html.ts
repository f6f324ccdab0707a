import { chapterUrl, findAnswerUrl, isHandbookText, listAnswers, renderExcerpt, typeset } from "@fieldbook/content";
import type { AnswerPage, Block, Chapter, RenderOptions } from "@fieldbook/content";
import { answerText } from "../../shared/i18n/answer-text.ts";
import { companyText } from "../../shared/i18n/company-text.ts";
import type { ListedAnswer } from "../data/answers.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import type { Page } from "../pages/page.ts";

const renderAnswerLink = ({ chapter, heading }: Pick<ListedAnswer, "chapter" | "heading">): string =>
  `<a href="${chapterUrl(chapter.id, heading.id)}">${escapeHtml(typeset(heading.text))}</a>`;

/**
 * Renders an answer's question, default, and warning.
 *
 * @param attribution HTML to put below the question.
 */
export const renderAnswerLead = (answer: ListedAnswer, options: RenderOptions, attribution: string): string =>
  `<h3>${renderAnswerLink(answer)}</h3>${attribution}${renderExcerpt(answer.lead.concat(answer.warning ?? []), answer.chapter, options)}`;

/** Links a chapter's page for leaders to its answers. */
export function renderChapterAnswers(chapter: Chapter): string {
  const items = listAnswers(chapter).map(
    ({ heading }) => `<li><a href="#${heading.id}">${escapeHtml(typeset(heading.text))}</a></li>`,
  );
  return items.length === 0
    ? ""
    : `<nav class="chapter-answers" aria-label="Short answers"><p><strong>Short answers</strong></p><ul>${items.join("")}</ul></nav>`;
}

/** Says that an edition wrote an answer's default, or changed some other part of it. */
export function renderEditionMark({ chapter, body }: AnswerPage, { edition }: SiteBook): string {
  const pageOverride = chapter.overrides?.find(({ target }) => target === "page");
  const findOverride = (block: Block | undefined) =>
    block !== undefined && isHandbookText(block, chapter) ? undefined : (block?.override ?? pageOverride);
  const own = findOverride(body.find(({ kind }) => kind === "paragraph" || kind === "list"));
  const override = own ?? body.map(findOverride).find((item) => item !== undefined);
  if (override === undefined) return "";
  const describe = own === undefined ? answerText.changedBy : companyText.ownDefault;
  return ` <small class="own-default">${escapeHtml(describe(edition?.edition.company ?? override.edition))}</small>`;
}

/** Drops the question that every emergency asks, so that a list shows only the symptoms. */
const shortenTitle = (title: string): string =>
  title.replace(/(?:\. W|, so w)hat (?:do (?:I|we) do(?: now)?|now)\?$/, "");

export function renderAnswerList(pages: readonly AnswerPage[], book: SiteBook): string {
  const items = pages.map((page) => {
    const title = escapeHtml(typeset(shortenTitle(page.heading.text)));
    return `<li><a href="${page.url}">${title}${renderEditionMark(page, book)}</a></li>`;
  });
  return items.length === 0 ? "" : `<ul class="answer-list">${items.join("")}</ul>`;
}

/** Returns a page's HTML with each link to `CHAPTER#ANCHOR` going straight to the answer's page, if it's on one. */
export const linkToAnswerPages = ({ id, html }: Page, book: SiteBook): string =>
  html.replaceAll(
    /(<a (?:[^<>]* )?href=")(?:\/([^"#?]+)\/)?#([^"]+)"/g,
    (link, start: string, chapter: string | undefined, anchor: string) => {
      const url = findAnswerUrl(book, `${chapter ?? id}#${anchor}`);
      return url === undefined ? link : `${start}${escapeHtml(url)}"`;
    },
  );
