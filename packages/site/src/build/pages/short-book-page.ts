import { listCoreChapterSteps } from "../data/course.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderOpening } from "../sections/opening.ts";
import type { Page } from "./page.ts";

/** Builds the short book's opening and its table of contents. */
export function buildShortBookPage(book: SiteBook): Page {
  const items = listCoreChapterSteps(book.course).map(
    ({ url, title, blurb = "" }) => `<li><a href="${url}">${escapeHtml(title)}</a><br>${escapeHtml(blurb)}</li>`,
  );
  return {
    id: "short-book",
    title: "The short book",
    description: "The core lessons, in reading order.",
    html: `${renderOpening(book).html}
<h2 id="chapters">Chapters</h2>
<ol data-search-ignore>${items.join("\n")}</ol>
<p>You can also <a href="/docs/guides/publish/#other-formats">make it a PDF or an EPUB</a>, or see <a href="/course/">every chapter</a>.</p>`,
    headings: [],
    hasToc: false,
  };
}
