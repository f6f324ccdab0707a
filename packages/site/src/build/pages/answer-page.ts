import {
  chapterUrl,
  collectReviewFacts,
  findAnswerLesson,
  getChapterSubject,
  listAnswerPages,
  listRelatedAnswers,
  renderAnswer,
  typeset,
} from "@fieldbook/content";
import type { AnswerPage } from "@fieldbook/content";
import { answerText as text } from "../../shared/i18n/answer-text.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { reuseForChapter } from "../result-store/reuse-rendered.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderAnswerList, renderEditionMark } from "../sections/answer-html.ts";
import { renderAttribution } from "../sections/attribution.ts";
import { summarizeReview } from "../sections/chapter-title.ts";
import { renderOwnTest, summarizeTests } from "../sections/test-status.ts";
import { createChapterOptions } from "./chapter-page.ts";
import { renderEditionHeader } from "./edition-page.ts";
import type { Page } from "./page.ts";

function renderStatus(page: AnswerPage, book: SiteBook): string {
  const review = collectReviewFacts(page.chapter);
  const basis = page.body.find((block) => block.text.startsWith("Basis:"));
  const ownTest = renderOwnTest(page.chapter, page.heading.id);
  const summarize = () => reuseForChapter(page.chapter, book, ["tests", page.heading.id], () => summarizeTests(page));
  const parts = [
    ...(ownTest === "" ? [escapeHtml(summarize())] : []),
    ...(basis === undefined ? [] : [`<a href="#${basis.id}">${text.basis}</a>`]),
    `<span data-review-every="${review.everyDays}">${summarizeReview(review)}</span>`,
  ];
  return `<p class="chapter-status" lang="${uiText.tag}">${parts.join(" · ")}</p>${ownTest}`;
}

function renderBreadcrumb({ topic }: AnswerPage): string {
  const links = [
    `<a href="/answers/">${uiText.answers}</a>`,
    ...(topic.isEmergency ? [`<a href="/answers/#emergencies">${text.emergencies}</a>`] : []),
    `<a href="/answers/#${topic.id}">${escapeHtml(topic.title)}</a>`,
  ];
  return `<p class="eyebrow" id="_top">${links.join(" · ")}</p>`;
}

const renderSection = (title: string, html: string): string =>
  html === "" ? "" : `<section><h2 class="eyebrow">${title}</h2>${html}</section>`;

function renderRail(page: AnswerPage, book: SiteBook): string {
  const { chapter, errors } = page;
  const lesson = findAnswerLesson(page);
  const subject = escapeHtml(getChapterSubject(chapter));
  const label = lesson === undefined ? subject : `${escapeHtml(typeset(lesson.text))} <small>${subject}</small>`;
  const messages = errors.map((error) => `<li><samp>${escapeHtml(error)}</samp></li>`).join("");
  return `<div class="answer-rail">${renderSection(text.errors, messages && `<ul class="answer-list">${messages}</ul>`)}
${renderSection(text.related, renderAnswerList(listRelatedAnswers(page, listAnswerPages(book)), book))}
${renderSection(text.lesson, `<ul class="answer-list"><li><a href="${chapterUrl(chapter.id, lesson?.id)}">${label}</a></li></ul>`)}</div>`;
}

export function buildAnswerPage(page: AnswerPage, book: SiteBook): Page {
  const { id, chapter, heading } = page;
  const overrides = chapter.overrides?.filter(({ target }) => target === "page");
  const { title, body, sources } = reuseForChapter(chapter, book, ["answer", heading.id, id], () =>
    renderAnswer(page, createChapterOptions(book)),
  );
  return {
    id,
    title: typeset(heading.text),
    description: page.body.find(({ kind }) => kind === "paragraph")?.text ?? heading.text,
    html: `<div class="answer-page"><article class="answer prose" data-threads-of="${escapeHtml(chapter.id)}">
<header class="page-header not-content">${renderBreadcrumb(page)}${title}${renderAttribution(page, book)}${renderStatus(page, book)}${renderEditionMark(page, book)}</header>
${renderEditionHeader({ ...chapter, overrides }, book)}${body}${renderSection(labels.sources, sources)}</article>
${renderRail(page, book)}</div>`,
    headings: [],
    hasToc: false,
    chapter: { file: heading.file ?? chapter.path, isEditionPage: chapter.isEditionPage, partOf: chapter.id },
  };
}
