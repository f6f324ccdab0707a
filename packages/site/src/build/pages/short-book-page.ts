import { chapterUrl, getChapterSubject, stepKinds } from "@fieldbook/content";
import { getTrackUrl } from "@fieldbook/content/progress";
import { pluralize } from "@fieldbook/kernel/internal";
import { refresherUrl, takeawaysUrl } from "../../features/course/resume-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import {
  findAppendix,
  findUnitEntry,
  getEntryAnchor,
  listChaptersInOrder,
  listStepsUnder,
  outlineContents,
} from "../data/contents.ts";
import type { ContentsPart } from "../data/contents.ts";
import { getReviewUrl, listCoreChapterSteps, pace } from "../data/course.ts";
import type { Course, Step } from "../data/course.ts";
import type { SiteBook } from "../data/site-book.ts";
import { startTrackId } from "../data/tracks.ts";
import { escapeHtml } from "../html.ts";
import { renderOpening } from "../sections/opening.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import { renderStepAttributes } from "../sections/step-html.ts";
import type { Page } from "./page.ts";

function renderRow(step: Step, note = ""): string {
  const { kind, number, title, url, minutes, blurb } = step;
  const label = kind === "chapter" ? "" : `<span class="step-kind">${labels.kinds[kind]}:</span> `;
  return `<div class="step" data-kind="${kind}" ${renderStepAttributes(step)}><a href="${url}"><span class="lesson-number">${number ?? ""}</span> <span>${label}<b>${escapeHtml(title)}</b>${note}${blurb === undefined ? "" : ` <small>${escapeHtml(blurb)}</small>`}</span></a>
<span class="step-time"><b class="when-next">Up next</b> ${minutes} min</span>
<label class="needs-script"><input type="checkbox" class="step-done" autocomplete="off"${kind === "rehearsal" ? " disabled" : ""} aria-label="${labels.done}: ${escapeHtml(title)}"></label></div>`;
}

/** Folds a lesson's optional steps into one line, which names the chapters and counts the rest. */
function renderOptional(steps: readonly Step[]): string {
  if (steps.length === 0) return "";
  const names = stepKinds.flatMap((kind) => {
    const ofKind = steps.filter((step) => step.kind === kind);
    if (kind === "chapter") return ofKind.map(({ short, title }) => escapeHtml(short ?? title));
    return ofKind.length === 0 ? [] : pluralize(ofKind.length, kind).replace(" ", "&nbsp;");
  });
  return `<details><summary>${labels.optional}: ${names.join(" · ")}</summary>
<ul>${steps.map((step) => `<li>${renderRow(step)}</li>`).join("\n")}</ul></details>`;
}

function renderEntry(entry: Step, course: Course): string {
  // Existing links can name a unit.
  const anchors = course.units.flatMap((unit) =>
    findUnitEntry(course, unit) === entry ? `<span id="unit-${unit.id}"></span>` : [],
  );
  const note = entry.isCore === true ? "" : ` <span class="step-kind">(${labels.optional.toLowerCase()})</span>`;
  return `<li id="${escapeHtml(getEntryAnchor(entry))}">${anchors.join("")}${renderRow(entry, note)}${renderOptional(listStepsUnder(course, entry))}</li>`;
}

function renderPart({ id, label, title, summary, unit, entries }: ContentsPart, course: Course): string {
  const review = unit && `<p class="part-review"><a href="${getReviewUrl(unit)}">${labels.unitReview}</a></p>`;
  return `<section class="book-part" id="${id}">${label === undefined ? "" : `<p class="eyebrow">${label}</p>`}<h3>${escapeHtml(title)}</h3><p>${escapeHtml(summary)}</p>
<ol>${entries.map((entry) => renderEntry(entry, course)).join("\n")}</ol>${review ?? ""}</section>`;
}

function renderAppendix(book: SiteBook): string {
  const appendix = findAppendix(book);
  if (appendix === undefined) return "";
  const links = appendix.chapters.map(
    (chapter) => `<a href="${chapterUrl(chapter.id)}">${escapeHtml(getChapterSubject(chapter))}</a>`,
  );
  return `<section class="book-part" id="${appendix.id}"><h3>${appendix.title}</h3><p>${links.join(" · ")}</p></section>`;
}

/** Only an edition has a start track. */
function renderStartTrack({ start: { title, steps } }: Course): string {
  if (steps.length === 0) return "";
  return `<section class="book-part track"><h2>${escapeHtml(title)}</h2><p>Start here. Next follows <a href="${getTrackUrl(startTrackId)}">this track</a>, and then the lessons.</p>
<ol>${steps.map((step) => `<li>${renderRow({ ...step, number: undefined })}</li>`).join("\n")}</ol></section>`;
}

function describeContents(book: SiteBook): string {
  const lessons = listCoreChapterSteps(book.course).length;
  const others = listChaptersInOrder(book).length - lessons;
  const rest = others === 0 ? "" : `, and ${pluralize(others, "more chapter")} for when you need them`;
  const reasons = book.course.changeReasons.map(
    (why) => `<p class="course-note">This edition changes the course: ${escapeHtml(why)}</p>`,
  );
  return `<p id="units">${pluralize(lessons, "lesson")} to read in order${rest}.</p>${reasons.join("")}`;
}

/** The small print below the contents. The IDs in it keep existing links working. */
const footnotes = `<p class="course-note">To review: <a href="${takeawaysUrl}">the book on one page</a> and <a href="${refresherUrl}">questions from what you’ve read</a>.</p>
<p class="course-note" id="leaders">For leaders: <a id="executives" href="/summary/">one page of questions</a> and <a id="managers" href="/summary/#checklist">every brief and checklist</a>.</p>
<p class="course-note">Times are estimates: ${pace.wordsPerMinute} words per minute, ${pluralize(pace.minutesPerClaim, "minute")} per figure, and ${pace.minutesPerLab} minutes per lab. You get a check mark when you solve an exercise, finish a drill, read to a chapter’s summary, or follow Next from a chapter or lab.</p>
<p class="course-note">To make a PDF, run <code>fieldbook publish pdf --core -o short-book.pdf</code>. The <a href="/docs/guides/publish/#other-formats">publishing guide</a> lists what it needs, and the other formats.</p>`;

/** Builds the table of contents, with the reader's progress and the short book's opening. */
export function buildShortBookPage(book: SiteBook): Page {
  const { course } = book;
  const opening = renderOpening(book);
  const parts = outlineContents(course).map((part) => renderPart(part, course));
  return {
    id: "short-book",
    title: "The short book",
    description: "The lessons in reading order, with the optional chapters and practice under each.",
    html: `<div class="short-book"><div id="start"><h1 id="_top">The short book</h1>
<div class="landing not-content">${renderResumePanel(book, "short-book")}
<p class="opening-link">New here? Read <a href="#opening">${escapeHtml(opening.title)}</a>.</p></div></div>
<div class="book-contents landing not-content"><div data-search-ignore>${renderStartTrack(course)}</div>
<h2 id="chapters">${labels.contents}</h2>${describeContents(book)}
<div data-search-ignore>${parts.join("\n")}${renderAppendix(book)}</div>${footnotes}</div>
<div class="book-opening"><h2 id="opening">${escapeHtml(opening.title)}</h2>${opening.html}</div></div>`,
    headings: [],
    hasToc: false,
    landing: true,
    layout: "index",
  };
}

/**
 * Builds the contents again at their former URL, where a script forwards to the new one. A redirect without JavaScript
 * would lose the link's anchor.
 */
export function buildCoursePage(book: SiteBook): Page {
  const page = buildShortBookPage(book);
  return { ...page, id: "course", html: `${page.html}<a href="/short-book/" data-moved hidden></a>` };
}
