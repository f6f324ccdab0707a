import { chapterUrl, getChapterSubject, renderChapter } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { formatMinutes } from "../../features/course/resume-data.ts";
import { renderGuess } from "../../features/guess/static-guess.ts";
import { groupChaptersByUnit, listRequiredSteps } from "../data/course.ts";
import type { Unit } from "../data/course.ts";
import { findStepAfterUnit, findUnit } from "../data/reading-order.ts";
import { reuseForChapter } from "../result-store/reuse-rendered.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderOptions } from "../sections/render-options.ts";
import { renderUnitEnd } from "../sections/step-end.ts";
import { sumMinutes } from "../sections/step-html.ts";
import { listReviewGuesses, renderUnitResults } from "../sections/unit-results.ts";
import type { Page } from "./page.ts";

/** Renders a chapter's Summary section, or its description if it has none. */
function renderSummary(chapter: Chapter, book: SiteBook): string {
  const url = chapterUrl(chapter.id);
  const blocks = chapter.blocks.filter(
    ({ section, kind }) => section === "summary" && (kind === "list" || kind === "paragraph"),
  );
  const { html } = renderChapter({ ...chapter, blocks, sources: [] }, renderOptions(book));
  // Citations and section links point into the chapter.
  const summary =
    blocks.length === 0
      ? `<p>${escapeHtml(chapter.summary)}</p>`
      : html.replaceAll(/(?<=<a [^<>]*href=")#/g, `${url}#`);
  return `<h3><a href="${url}">${escapeHtml(getChapterSubject(chapter))}</a></h3>\n${summary}`;
}

function renderGuesses(chapter: Chapter, book: SiteBook): string {
  return listReviewGuesses(chapter, book)
    .map(([id, guess]) => {
      const link = `<a href="${chapterUrl(chapter.id, guess.claim)}">${escapeHtml(getChapterSubject(chapter))}</a>`;
      return `${renderGuess(id, guess)}<p class="review-source">From ${link}</p>`;
    })
    .join("\n");
}

/** Folds away the questions on optional chapters, which the reader may have skipped. */
function renderQuestions(unit: Unit, chapters: readonly Chapter[], book: SiteBook): string {
  const required = new Set(listRequiredSteps(unit).map(({ id }) => id));
  const render = (isRequired: boolean): string =>
    chapters
      .filter(({ id }) => required.has(id) === isRequired)
      .map((chapter) => renderGuesses(chapter, book))
      .join("");
  const optional = render(false);
  const folded = `<details class="optional-questions"><summary>Questions on the optional chapters</summary>${optional}</details>`;
  return render(true) + (optional === "" ? "" : folded);
}

const describeNext = (next: Unit | undefined): string =>
  next === undefined
    ? '<p>That’s the last unit on this path. Now <a href="/tools/">point the tools at your own system</a>, or <a href="/practice/#drills">replay the drills</a> in hard mode.</p>'
    : `<p><b>Unit ${next.number}: ${escapeHtml(next.title)}.</b> ${escapeHtml(next.goal)} It takes about ${formatMinutes(sumMinutes(listRequiredSteps(next)))}.</p>`;

/** The guesses that a released review had, by unit. A link to one now leads to the unit's other questions. */
const formerGuesses = new Map([
  ["production", "guess-clean-runs"],
  ["security", "guess-missed-commands"],
]);

function renderFormerAnchor(unit: Unit, guesses: string): string {
  const id = formerGuesses.get(unit.id);
  return id === undefined || guesses.includes(`id="${id}"`) ? "" : `<span id="${id}"></span>`;
}

function buildUnitPage(unit: Unit, chapters: readonly Chapter[], book: SiteBook): Page {
  const nextStep = findStepAfterUnit(book.course, unit);
  const next = nextStep && findUnit(book.course, nextStep);
  const guesses = renderQuestions(unit, chapters, book);
  const score = `<div class="review-score not-content" data-review="${escapeHtml(unit.title)}"><p role="status"></p></div>`;
  const sections = [
    {
      slug: "questions",
      text: "Check yourself",
      html: guesses === "" ? "" : renderFormerAnchor(unit, guesses) + guesses + score,
    },
    {
      slug: "learned",
      text: "What you learned",
      html:
        chapters.length === 0
          ? ""
          : `<details><summary>Each chapter’s summary</summary>${chapters.map((chapter) => reuseForChapter(chapter, book, ["summary"], () => renderSummary(chapter, book))).join("\n")}</details>`,
    },
    { slug: "next", text: "What’s next", html: describeNext(next) + renderUnitEnd(unit, book.course) },
  ].filter(({ html }) => html !== "");
  return {
    id: `course/${unit.id}`,
    title: `Unit ${unit.number} review: ${unit.title}`,
    description: unit.goal,
    html: [
      renderUnitResults(unit, chapters, book),
      '<div class="unit-after prose">',
      ...sections.map(({ slug, text, html }) => `<h2 id="${slug}">${text}</h2>\n${html}`),
      "</div>",
    ].join("\n"),
    headings: sections.map(({ slug, text }) => ({ depth: 2, slug, text })),
    hasToc: false,
    landing: true,
  };
}

/** Returns each unit's review. It isn't a step, so Next skips it, and it doesn't count toward progress. */
export const buildUnitPages = (book: SiteBook): readonly Page[] =>
  groupChaptersByUnit(book).flatMap(({ unit, chapters }) =>
    unit === undefined ? [] : buildUnitPage(unit, chapters, book),
  );
