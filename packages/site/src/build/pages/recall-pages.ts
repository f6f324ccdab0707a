/** The book's last page, and the page of questions for a reader who returns. */
import { refresherUrl, takeawaysUrl } from "../../features/course/resume-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { planRecall } from "../data/recall.ts";
import { findStepAfterBook } from "../data/rehearsals.ts";
import type { SiteBook } from "../data/site-book.ts";
import { renderEarlierQuestion, renderEndingRecall } from "../sections/recall-section.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import { renderCard } from "../sections/step-html.ts";
import { renderTakeaways } from "../sections/takeaways.ts";
import type { Page } from "./page.ts";

export function buildTakeawaysPage(book: SiteBook): Page {
  const { url, title, meta } = findStepAfterBook(book);
  return {
    id: takeawaysUrl.slice(1, -1),
    title: labels.takeaways,
    description: "A rule from each lesson, and what to do at work on Monday, on a page that you can print.",
    html: `<p class="book-end">${labels.closing}</p>${renderTakeaways(book)}${renderEndingRecall(book)}
<div class="step-end not-content">${renderCard({ url, title, lead: `${labels.next} · ${meta}` }, ' rel="next"')}
<p><a href="/summary/">${labels.askYourTeam}</a> <a href="/tools/">${labels.tryTheTools}</a> <a href="/short-book/">${labels.backToCourse}</a></p></div>`,
    headings: [],
    hasToc: false,
  };
}

/** Lists every question that can be asked. A script narrows them to five, and lessons fetch missed ones from here. */
export function buildRefresherPage(book: SiteBook): Page {
  const questions = planRecall(book).lessons.flatMap((lesson) => lesson.questions);
  return {
    id: refresherUrl.slice(1, -1),
    title: labels.refresher,
    description: "A few questions from the lessons that you’ve read.",
    html: `<div class="recall refresher" data-search-ignore><p data-if-unread hidden>${labels.nothingRead}</p>
${questions.map((question) => renderEarlierQuestion(question, book)).join("\n")}
<p class="recall-tally" role="status"></p></div>
<div class="refresher-end not-content">${renderResumePanel(book, "refresher")}</div>`,
    headings: [],
    hasToc: false,
  };
}
