import { describeAttribution, getInvolvement } from "@fieldbook/content";
import type { AnswerPage } from "@fieldbook/content";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { attributionText } from "../../shared/review-notices.ts";
import { getPublisher } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderReviewNotice } from "./review-notice.ts";

function renderInvolvement(page: AnswerPage, company: string): string {
  const { isChanged, reviewed } = getInvolvement(page, company);
  return renderReviewNotice({
    kind: "attribution",
    company,
    isChanged,
    chapters: [{ id: page.chapter.id, day: reviewed }],
  });
}

/** Says who wrote a stock answer. Returns an empty string for a company's own. */
export function renderAttribution(page: AnswerPage, book: SiteBook): string {
  const company = getPublisher(book);
  if (describeAttribution(page, company) === undefined) return "";
  const involvement = company === undefined ? "" : ` ${renderInvolvement(page, company)}`;
  return `<p class="answer-attribution" lang="${uiText.tag}">${escapeHtml(attributionText.stock)}${involvement}</p>`;
}
