import { bookDir } from "@fieldbook/book/dir";
import { collectReviewFacts, renderManual } from "@fieldbook/content";
import { pluralize } from "@fieldbook/kernel/internal";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { formatMinutes } from "../../features/course/resume-data.ts";
import { listCoreChapters, listCoreChapterSteps } from "../data/course.ts";
import type { SiteBook } from "../data/site-book.ts";
import { sumMinutes } from "./step-html.ts";

/** Renders the short book's opening, with this edition's length and reviews. */
export function renderOpening(book: SiteBook): { readonly title: string; readonly html: string } {
  const chapters = listCoreChapters(book);
  const reviewed = chapters.filter((chapter) => collectReviewFacts(chapter).reviewed !== undefined).length;
  const source = readFileSync(join(bookDir, "opening.md"), "utf8")
    .replace("{chapters}", pluralize(chapters.length, "lesson"))
    .replace("{time}", formatMinutes(sumMinutes(listCoreChapterSteps(book.course))))
    .replace(
      "{reviews}",
      reviewed === 0 ? "no person has reviewed it yet" : `a person has reviewed ${reviewed} of its lessons`,
    );
  const { title, html } = renderManual(source, (url) => url);
  return { title: title!, html };
}
