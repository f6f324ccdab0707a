/** The book's last page, for the site, the PDF, and the EPUB: a rule from each lesson, and what to do on Monday. */
import { chapterUrl, ContentError, hasOriginalSections, typeset } from "@fieldbook/content";
import type { PlannedTakeaway } from "@fieldbook/content/browser";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { outlineShortBook } from "../data/short-book.ts";
import type { Lesson } from "../data/short-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";

/**
 * Whether a takeaway belongs to this lesson, and the edition has kept the text that it comes from.
 *
 * @throws ContentError if the handbook has no such section
 */
function appliesTo({ chapter: id, sections, location }: PlannedTakeaway, { chapter }: Lesson, book: SiteBook): boolean {
  if (id !== chapter.id) return false;
  const unknown = sections.find((section) => !chapter.blocks.some((block) => block.id === section));
  if (unknown !== undefined && book.edition === undefined)
    throw new ContentError(location, `${chapter.path} has no heading "${unknown}".`, "Use a current heading ID.");
  return hasOriginalSections(chapter, sections);
}

/**
 * Returns the line of the lesson's summary that starts with the rule's text, unless an edition has removed it.
 *
 * @throws ContentError if the handbook has no such line
 */
function findRule({ text, location }: PlannedTakeaway, { chapter }: Lesson, book: SiteBook): string | undefined {
  const rule = chapter.blocks
    .filter(({ kind, section }) => kind === "list" && section === "summary")
    .flatMap((list) => list.text.split("\n"))
    .find((line) => line.startsWith(text));
  if (rule !== undefined || book.edition !== undefined) return rule;
  throw new ContentError(
    location,
    `No line of the summary in ${chapter.path} starts with "${text}".`,
    "Copy its first words.",
  );
}

const renderLink = ({ chapter, sections }: PlannedTakeaway, text: string): string =>
  `<a href="${chapterUrl(chapter, sections[0])}">${escapeHtml(typeset(text))}</a>`;

const renderList = (title: string, items: readonly string[]): string =>
  items.length === 0 ? "" : `<h2>${title}</h2><ol>${items.join("\n")}</ol>`;

/** Returns an empty string if an edition has left nothing to list. */
export function renderTakeaways(book: SiteBook): string {
  const { lessons } = outlineShortBook(book);
  const { rules = [], monday = [] } = book.course.shortBook ?? {};
  const ruleItems = lessons.flatMap((lesson) => {
    const planned = rules.find((rule) => appliesTo(rule, lesson, book));
    const rule = planned && findRule(planned, lesson, book);
    if (planned === undefined || rule === undefined) return [];
    return `<li value="${lesson.number}">${escapeHtml(typeset(rule))} ${renderLink(planned, lesson.step.title)}</li>`;
  });
  const tasks = monday.flatMap((task) => {
    const lesson = lessons.find((other) => appliesTo(task, other, book));
    if (lesson === undefined) return [];
    return `<li>${escapeHtml(typeset(task.text))} ${renderLink(task, labels.lessonNumber(lesson.number))}</li>`;
  });
  const html = renderList(labels.rules, ruleItems) + renderList(labels.onMonday, tasks);
  return html === "" ? "" : `<div class="takeaways" data-search-ignore>${html}</div>`;
}
