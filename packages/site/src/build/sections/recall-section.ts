/** The questions that are asked outside the Practice tab. */
import { renderAskedQuestion } from "@fieldbook/content";
import { getAskedAnchor } from "../../features/recall/recall-data.ts";
import type { Candidate, Substitutes } from "../../features/recall/recall-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { planRecall } from "../data/recall.ts";
import type { LessonQuestion, LessonRecall } from "../data/recall.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderOptions } from "./render-options.ts";

type Medium = "page" | "paper";

function renderQuestion({ lesson, block, grading, section }: LessonQuestion, book: SiteBook, medium: Medium): string {
  const placement = { id: getAskedAnchor(grading), section: { id: section.id, label: labels.reread(section.text) } };
  return renderAskedQuestion(block, lesson.chapter, placement, { ...renderOptions(book), medium });
}

/** Renders a question from another lesson, which starts unanswered even if the reader has answered it before. */
export function renderEarlierQuestion(question: LessonQuestion, book: SiteBook, medium: Medium = "page"): string {
  const { number, step } = question.lesson;
  const data = medium === "page" ? ` data-asks-again="${escapeHtml(step.key)}"` : "";
  return `<div class="recall-item"${data}><p class="recall-source">${escapeHtml(labels.fromLesson(number, step.title))}</p>${renderQuestion(question, book, medium)}</div>`;
}

const toCandidate = ({ lesson, grading: { id, accept } }: LessonQuestion): Candidate => ({
  id,
  accept,
  step: lesson.step.key,
});

function listSubstitutes(recall: LessonRecall, book: SiteBook): Substitutes {
  const { lessons } = planRecall(book);
  const before = lessons.slice(0, lessons.indexOf(recall)).slice(-2);
  return {
    ifMissed: recall.ifMissed.map(toCandidate),
    ifUnread: before.flatMap(({ questions }) => questions.slice(1)).map(toCandidate),
  };
}

/** @param attributes Trusted HTML. */
const renderSection = (items: readonly string[], attributes = ""): string =>
  items.length === 0
    ? ""
    : `<div class="recall" data-search-ignore${attributes}><h2>${labels.beforeYouGoOn}</h2>${items.join("")}</div>`;

const renderOwnQuestion = ({ questions }: LessonRecall, book: SiteBook, medium: Medium): readonly string[] =>
  questions.slice(0, 1).map((own) => `<div class="recall-item">${renderQuestion(own, book, medium)}</div>`);

/** Renders a question on the lesson, and one from an earlier lesson. */
export function renderRecall(recall: LessonRecall, book: SiteBook): string {
  const own = renderOwnQuestion(recall, book, "page");
  if (recall.earlier === undefined) return renderSection(own);
  const substitutes = escapeHtml(JSON.stringify(listSubstitutes(recall, book)));
  return renderSection([...own, renderEarlierQuestion(recall.earlier, book)], ` data-substitutes="${substitutes}"`);
}

/** Renders the same two questions for the PDF and EPUB, followed by any others. */
export function renderPrintedRecall(recall: LessonRecall, book: SiteBook, others: readonly LessonQuestion[]): string {
  const earlier = [...new Set([recall.earlier, ...others])].flatMap((question) =>
    question === undefined || question.lesson === recall.lesson ? [] : renderEarlierQuestion(question, book, "paper"),
  );
  return renderSection([...renderOwnQuestion(recall, book, "paper"), ...earlier]);
}

export const renderEndingRecall = (book: SiteBook): string =>
  renderSection(planRecall(book).ending.map((question) => renderEarlierQuestion(question, book)));
