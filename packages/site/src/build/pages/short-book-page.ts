import { icon } from "../../features/navigation/icons.ts";
import { outlineShortBook } from "../data/short-book.ts";
import type { Lesson, ShortBookPart } from "../data/short-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderOpening } from "../sections/opening.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import { renderStepAttributes } from "../sections/step-html.ts";
import type { Page } from "./page.ts";

const renderLesson = ({ number, step }: Lesson): string =>
  `<li ${renderStepAttributes(step)}><a href="${step.url}"><span class="lesson-number">${number}</span> <span><b>${escapeHtml(step.title)}</b> <small>${escapeHtml(step.blurb ?? "")}</small></span>
<span class="step-time"><span class="when-next">Up next</span> <span class="when-done">${icon("check")} Read</span> ${step.minutes} min</span></a></li>`;

const renderPart = ({ id, label, title, summary, lessons }: ShortBookPart): string =>
  `<section class="book-part" id="${id}"><p class="eyebrow">${label}</p><h3>${escapeHtml(title)}</h3><p>${escapeHtml(summary)}</p>
<ol>${lessons.map(renderLesson).join("\n")}</ol></section>`;

/** Builds the short book's opening and its table of contents. */
export function buildShortBookPage(book: SiteBook): Page {
  return {
    id: "short-book",
    title: "The short book",
    description: "The core lessons, in reading order.",
    html: `<div class="short-book"><div><h1 id="_top">The short book</h1>
<div class="landing not-content">${renderResumePanel(book.course, "short-book")}</div>
${renderOpening(book).html}</div>
<div class="landing not-content"><h2 id="chapters">Contents</h2>
<div data-search-ignore>${outlineShortBook(book).parts.map(renderPart).join("\n")}</div>
<p class="course-note">For the optional chapters, labs, and drills, see <a href="/course/">every chapter</a>.</p>
<p class="course-note">To make a PDF, run <code>npx fieldbook publish pdf --core -o short-book.pdf</code>. The <a href="/docs/guides/publish/#other-formats">publishing guide</a> lists what it needs, and the other formats.</p></div></div>`,
    headings: [],
    hasToc: false,
    landing: true,
    layout: "index",
  };
}
