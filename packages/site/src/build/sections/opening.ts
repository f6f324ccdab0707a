import { bookDir } from "@fieldbook/book/dir";
import { renderManual } from "@fieldbook/content";
import { pluralize } from "@fieldbook/kernel/internal";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { formatMinutes } from "../../features/course/resume-data.ts";
import { listCoreChapters, listCoreChapterSteps } from "../data/course.ts";
import type { SiteBook } from "../data/site-book.ts";
import { renderReviewNotice, toChapterReview } from "./review-notice.ts";
import { sumMinutes } from "./step-html.ts";

/** Renders the short book's opening, with this edition's length and reviews. */
export function renderOpening(book: SiteBook): { readonly title: string; readonly html: string } {
  const chapters = listCoreChapters(book);
  const source = readFileSync(join(bookDir, "opening.md"), "utf8")
    .replace("{chapters}", pluralize(chapters.length, "lesson"))
    .replace("{time}", formatMinutes(sumMinutes(listCoreChapterSteps(book.course))));
  const { title, html } = renderManual(source, (url) => url);
  const notice = renderReviewNotice({ kind: "lessons", chapters: chapters.map((chapter) => toChapterReview(chapter)) });
  return { title: title!, html: html.replace("{reviews}", () => notice) };
}
