import { describeAttribution, getChapterSubject, listAnswerPages, renderChapterMarkdown } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { addAttributions, addQuestions, unsearchedMark } from "@fieldbook/content/browser";
import { describeEditionClaim } from "../../features/claim/edition-claim.ts";
import { escapeMarkdown } from "../../features/decision/memo.ts";
import { formatLeadersNumbers } from "../sections/leaders-section.ts";
import { formatRehearsalNote } from "../sections/rehearsal-note.ts";
import { formatOwnTest, formatTestStatus } from "../sections/test-status.ts";
import { answersSummary, formatAnswersMarkdown } from "./answers.ts";
import { groupChaptersByPart, listChaptersInOrder } from "./contents.ts";
import { formatRedirects } from "./docs-redirects.ts";
import { groupManuals, isForReaders } from "./manuals.ts";
import type { Manual } from "./manuals.ts";
import { formatRetiredMarkdown, listRetiredPages } from "./retired-pages.ts";
import { reuseForChapter } from "../result-store/reuse-rendered.ts";
import { getBookTitle, getEditionNumber, getPublisher } from "./site-book.ts";
import type { SiteBook } from "./site-book.ts";

/** Returns the name that labels an edition's own text. */
const getCompanyName = (book: SiteBook): string => book.edition?.edition.company ?? getBookTitle(book);

/** Adds the `questions` of an edition's page or answers, and each answer's former title, to the book's questions. */
function collectQuestions(chapter: Chapter, book: SiteBook): SiteBook["questions"] {
  const questions = new Map(book.questions);
  if (chapter.questions !== undefined) questions.set(chapter.id, chapter.questions);
  for (const block of chapter.blocks) {
    if (block.kind !== "heading" || block.answer === undefined) continue;
    const { questions: own = [], formerTitle } = block.answer;
    const formerTitles = formerTitle === undefined ? [] : [formerTitle];
    const id = `${chapter.id}#${block.id}`;
    questions.set(id, [...own, ...formerTitles, ...(questions.get(id) ?? [])]);
  }
  return questions;
}

/** Returns the line that says who wrote each of a chapter's stock answers, by section ID. */
const collectAttributions = (chapter: Chapter, book: SiteBook): ReadonlyMap<string, string> =>
  new Map(
    listAnswerPages(book).flatMap((page) => {
      const line = page.chapter === chapter ? describeAttribution(page, getPublisher(book)) : undefined;
      return line === undefined ? [] : [[`${chapter.id}#${page.heading.id}`, line] as const];
    }),
  );

export function formatChapter(chapter: Chapter, book: SiteBook): string {
  const describeClaim = (id: string) => {
    const { description, control, leavesOut, experiment } = book.claims.get(id)!;
    const edited = book.here.get(id);
    return {
      description,
      control: control.description,
      leavesOut: [leavesOut, experiment.leavesOut].filter(Boolean).join(" "),
      ...(edited?.override.action === "parameters" && { edition: describeEditionClaim(edited).join(": ") }),
    };
  };
  const { status, date } = book.edition?.records?.get(chapter.id) ?? {};
  const isEdited = chapter.isEditionPage ?? chapter.overrides !== undefined;
  const facts = isEdited
    ? { company: getCompanyName(book), status, date, testNote: formatOwnTest(chapter) }
    : undefined;
  const render = () =>
    renderChapterMarkdown(
      chapter,
      describeClaim,
      (number) => getEditionNumber(book, number),
      (box) => formatLeadersNumbers(box, chapter, book),
      (blockId) => formatRehearsalNote(blockId, chapter) || (isEdited ? formatTestStatus(blockId, chapter, book) : ""),
      facts,
    );
  const markdown = reuseForChapter(chapter, book, ["markdown", facts], render, "text");
  const attributed = addAttributions(chapter.id, markdown, collectAttributions(chapter, book));
  return addQuestions(chapter.id, attributed, collectQuestions(chapter, book)) + formatRedirects(chapter, book);
}

const formatManual = (manual: Manual): string =>
  isForReaders(manual) ? manual.markdown : `${manual.markdown}\n${unsearchedMark}`;

/** Lists an edition's ordinary pages, and the chapters that it wrote or changed a passage in. */
export const listCompanyPages = (book: SiteBook): readonly Chapter[] => [
  ...book.pages,
  ...listChaptersInOrder(book).filter(
    ({ isEditionPage, blocks }) => isEditionPage ?? blocks.some(({ override }) => override),
  ),
];

/** A build needs the Markdown twice: for its files, and for search. */
const markdownByBook = new WeakMap<SiteBook, ReadonlyMap<string, string>>();

/** Returns the Markdown of every page that `llms.txt` lists, by page ID and in the same order. */
export function buildMarkdownPages(book: SiteBook, manuals: readonly Manual[]): ReadonlyMap<string, string> {
  const chapters =
    markdownByBook.get(book) ??
    new Map([...book.pages, ...listChaptersInOrder(book)].map((chapter) => [chapter.id, formatChapter(chapter, book)]));
  markdownByBook.set(book, chapters);
  return new Map([
    ...listCompanyPages(book).map(({ id }) => [id, chapters.get(id)!] as const),
    ["answers", formatAnswersMarkdown(book, chapters)],
    ...chapters,
    ...groupManuals(manuals)
      .flatMap((group) => group.manuals)
      .map((manual) => [`docs/${manual.name}`, formatManual(manual)] as const),
    ...listRetiredPages(book).map((page) => [page.id, formatRetiredMarkdown(page)] as const),
  ]);
}

/** Escapes an author's text. With a space in "](", not even a simple parser takes it for the end of a link. */
const toListText = (text: string): string => escapeMarkdown(text.replaceAll(/\s+/g, " ").replaceAll("](", "] ("));

/** Returns a page's summary, or for a chapter of the handbook, the sections that the edition changed. */
function describeCompanyPage({ isEditionPage, summary, blocks }: Chapter, company: string): string {
  if (isEditionPage) return summary;
  const edited = new Set(
    blocks.flatMap(({ override, kind, id, section }) => (override ? [kind === "heading" ? id : section] : [])),
  );
  const headings = blocks.filter(({ id }) => edited.has(id)).map(({ text }) => `"${text}"`);
  return `${summary} ${company} changed ${headings.join(", ") || "the introduction"}.`;
}

const formatListItem = (title: string, url: string, summary: string): string => `- [${title}](${url}): ${summary}`;

export const formatCompanyLink = (page: Chapter, book: SiteBook, getUrl: (page: string) => string): string =>
  formatListItem(
    toListText(getChapterSubject(page)),
    getUrl(page.id),
    toListText(describeCompanyPage(page, getCompanyName(book))),
  );

/** Returns `llms.txt`, the list of Markdown pages that coding assistants and `fieldbook docs` read. */
export function formatPageList(book: SiteBook, manuals: readonly Manual[], getUrl: (page: string) => string): string {
  const formatLink = (page: string, title: string, summary: string): string =>
    formatListItem(title, getUrl(page), summary);
  const company = getCompanyName(book);
  const own = listCompanyPages(book);
  const groups = [
    {
      title: `From ${toListText(company)} (read these first)`,
      links: own.map((page) => formatCompanyLink(page, book, getUrl)),
    },
    { title: "Start here", links: [formatLink("answers", "Answers", answersSummary)] },
    ...groupChaptersByPart(book).map(({ title, chapters }) => ({
      title,
      links: chapters
        .filter((chapter) => !own.includes(chapter))
        .map((chapter) => formatLink(chapter.id, getChapterSubject(chapter), chapter.summary)),
    })),
    ...groupManuals(manuals).map((group) => ({
      title: `Manuals: ${group.title}`,
      links: group.manuals.map(({ name, title, summary }) => formatLink(`docs/${name}`, title, summary)),
    })),
    {
      title: "Moved pages",
      links: listRetiredPages(book).map(({ id, title }) => formatLink(id, title, "Replaced by Answers.")),
    },
  ];
  const lists = groups
    .filter(({ links }) => links.length > 0)
    .map(({ title, links }) => `## ${title}\n\n${links.join("\n")}\n`);
  const about =
    "> A handbook on distributed systems in which every claim is a simulation with a control. Each claim lists what its model leaves out.";
  return `# ${getBookTitle(book)}\n\n${about}\n\n${lists.join("\n")}`;
}

/** Points a manual's links at the site's copies of chapters and examples, whose paths differ from the repository's. */
export const withSiteLinks = (markdown: string): string =>
  markdown
    .replaceAll("](../../book/", "](../../")
    .replaceAll(/\]\(\.\.\/(examples\/[^)#]+\.\w+)\)/g, "](../files/$1.txt)");
