import { chapterUrl, renderLeadersBox } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { sharedInputs } from "@fieldbook/content/internal";
import { pluralize } from "@fieldbook/kernel/internal";
import { groupChaptersByUnit, renderPartAnchor } from "../data/course.ts";
import { reuseForChapter } from "../data/reuse-rendered.ts";
import { renderTopFive } from "../sections/top-five.ts";
import { listDecisions } from "../sections/leaders-section.ts";
import {
  copyStatus,
  linkButton,
  linkNotice,
  renderNumbers,
  renderRollUpRow,
  wrapDecisions,
} from "../../features/decision/decision-view.ts";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";
import { renderOptions } from "../sections/render-options.ts";
import type { SiteBook } from "../data/site-book.ts";

const renderReviewNote = ({ review }: Chapter): string =>
  review === undefined
    ? ""
    : `\n<p class="summary-facts">Reviewed by ${escapeHtml(review.by)} on <time datetime="${review.day}">${review.day}</time></p>`;

/** Renders one notice about unreviewed chapters, instead of repeating it under nearly every title. */
function renderUnreviewedNotice({ parts }: SiteBook): string {
  const chapters = parts.flatMap((part) => part.chapters);
  if (chapters.every(({ review }) => review !== undefined)) return "";
  return chapters.some(({ review }) => review !== undefined)
    ? " Chapters without a reviewer's name haven't been reviewed by a human yet."
    : " No human has reviewed these chapters yet.";
}

/** The top five for executives and for managers, then every chapter's question and checklist, collapsed on screen. */
function renderQuestions(book: SiteBook): string {
  const renderEntry = (chapter: Chapter): string =>
    `<section class="summary-entry" data-chapter="${chapter.id}">${renderPartAnchor(book, chapter)}
<h3 id="${chapter.id.replace("/", "-")}"><a href="${chapterUrl(chapter.id)}?lens=executive">${escapeHtml(chapter.title)}</a></h3>${renderReviewNote(chapter)}
${reuseForChapter(chapter, book, ["leaders box"], () => renderLeadersBox(chapter, renderOptions(book)))}
</section>`;
  const units = groupChaptersByUnit(book).flatMap(({ id, title, chapters }) => {
    if (chapters.length === 0) return [];
    return `<details class="summary-unit" id="${id}"><summary>${escapeHtml(title)} <small>${pluralize(chapters.length, "chapter")}</small></summary>
${chapters.map(renderEntry).join("\n")}</details>`;
  });
  return `<div id="top-five">${renderTopFive(book.course, "executive")}</div>
<h2 id="checklist">Manager’s checklist</h2>
<p>If you run a team, start with these. Every chapter below has a list that you can check off here, or print.</p>
${renderTopFive(book.course, "manager")}
<h2 id="other-chapters">Every chapter</h2>${units.join("\n")}`;
}

/** Lists the decisions. A script adds the reader's choices. */
function renderRollUp(book: SiteBook): string {
  const decisions = listDecisions(
    [...book.pages, ...groupChaptersByUnit(book).flatMap(({ chapters }) => chapters)],
    book,
  );
  if (decisions.length === 0) return "";
  const used = new Set(
    decisions.flatMap(({ inputs }) => inputs.flatMap(({ name, isShared }) => (isShared ? name : []))),
  );
  const shared = sharedInputs.filter(({ name }) => used.has(name));
  const html = `${linkNotice}<p>If no one decides, a default setting does. <b class="decision-tally" role="status"></b></p>
<ul class="decision-list">${decisions.map((decision) => renderRollUpRow(decision, {}, "")).join("\n")}</ul>
<p class="decision-total" role="status"></p>
${renderNumbers({ id: "", inputs: shared })}<div class="decision-buttons needs-script">${linkButton}${copyStatus}</div>`;
  return `<div id="decisions" class="roll-up">${wrapDecisions(decisions, html)}</div>`;
}

/** The roll-up of the decisions, then every chapter's question and checklist. */
export function buildSummaryPage(book: SiteBook): Page {
  return {
    id: "summary",
    title: "Decisions that engineers can’t make for you",
    description:
      "The executive summary: each decision’s choice, price, and accepted risk, and questions for your teams.",
    html: `${renderRollUp(book)}
<div class="summary">
<h2 id="questions">Questions for your teams</h2>
<p>Most chapters have one right answer, so you only need to check that it’s been applied. Each number links to its run or source.${renderUnreviewedNotice(book)}</p>
${renderQuestions(book)}
</div>`,
    headings: [],
    hasToc: false,
  };
}
