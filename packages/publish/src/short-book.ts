/** The short book: the opening, and each part's lessons, questions, bridges, and limits. Everything else is a link to the site. */
import { chapterUrl, selectLessonAndLimits } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import {
  findRecall,
  outlineShortBook,
  planRecall,
  renderBridge,
  renderOpening,
  renderPrintedRecall,
} from "@fieldbook/site/book-text";
import type { Lesson } from "@fieldbook/site/book-text";
import type { SiteBook } from "@fieldbook/site/static";
import type { Element, ElementContent } from "hast";
import assert from "node:assert";
import { extractAnswerKey } from "./answer-key.ts";
import { buildTakeawaysSection } from "./back-matter.ts";
import { buildChapterSection } from "./chapter-section.ts";
import { renderPartIntro, toSectionName } from "./section.ts";
import type { LayoutOptions, Section } from "./section.ts";
import { element, getChildren, hasClass, toStaticTree } from "./tree.ts";
import type { LinkRules } from "./tree.ts";
import { collectTitleFacts } from "./whole-book.ts";
import type { WholeBook } from "./whole-book.ts";

/** Where `fieldbook open` serves the site. */
const localSiteUrl = "http://127.0.0.1:4321";

/** @param siteUrl The site's URL, without a trailing slash. */
export function assembleShortBook(book: SiteBook, layout: LayoutOptions, siteUrl = localSiteUrl): WholeBook {
  const outline = outlineShortBook(book);
  const lessons = outline.lessons.map(({ chapter }) => selectLessonAndLimits(chapter));
  const buildLinkRules = (page: string): LinkRules => ({
    prefix: layout.prefixOf(toSectionName(page)),
    headingOffset: layout.headingOffset,
    urlOf: (target, fragment) =>
      isPrinted(lessons, target, fragment) ? layout.urlOf(toSectionName(target), fragment) : undefined,
    chapterNumberOf: (target) => (target === page ? undefined : lessons.findIndex(({ id }) => id === target) + 1),
    toSiteUrl: (href) => siteUrl + (href.startsWith("#") ? chapterUrl(page) : "") + href,
  });
  const parts = outline.parts.map((part) => {
    const entries = part.lessons.map((lesson) => {
      const section = buildLessonSection(lesson, book, buildLinkRules(lesson.chapter.id), siteUrl);
      return { section, url: layout.urlOf(section.name, undefined), summary: lesson.chapter.summary };
    });
    const { id: name, label, title, summary } = part;
    const piece: Section = { name, label, title, kind: "part", content: renderPartIntro(summary, entries) };
    return { piece, chapters: entries.map(({ section }) => section) };
  });
  return {
    ...collectTitleFacts(book, lessons),
    subtitle: "Distributed Systems: A Practitioner’s Guide, the\u00A0short\u00A0book",
    front: [buildOpeningSection(book, { ...buildLinkRules("short-book"), headingOffset: 0 }, siteUrl)],
    parts,
    back: [
      ...buildTakeawaysSection(book, buildLinkRules("one-page")),
      ...extractAnswerKey(
        parts.flatMap((part) => part.chapters),
        layout,
      ),
    ],
  };
}

function isPrinted(lessons: readonly Chapter[], page: string, fragment: string | undefined): boolean {
  const lesson = lessons.find(({ id }) => id === page);
  return lesson !== undefined && (fragment === undefined || lesson.blocks.some(({ id }) => id === fragment));
}

const renderUrl = (url: string): Element => element("a", { href: url }, [url]);

const renderNote = (content: readonly (Element | string)[]): Element =>
  element("p", { className: ["chapter-facts"] }, content);

/** Reports whether a block is one of the notes after a lesson: its Limits heading, its sources, or its review. */
const isNote = (block: ElementContent, { prefix }: LinkRules): boolean =>
  block.type === "element" &&
  (block.properties["id"] === `${prefix}limits` || hasClass(block, "sources") || hasClass(block, "chapter-facts"));

/** Builds a lesson in the site's order: its text, its questions, the bridge to the next lesson, and then its notes. */
function buildLessonSection(lesson: Lesson, book: SiteBook, rules: LinkRules, siteUrl: string): Section {
  const { chapter, number, bridge } = lesson;
  const excerpt = { chapter: selectLessonAndLimits(chapter), number: String(number), isLesson: true, isExcerpt: true };
  const section = buildChapterSection(excerpt, book, rules);
  const notesStart = section.content.findIndex((block) => isNote(block, rules));
  // The last page has no room for its questions, so they follow the last lesson's.
  const isLast = number === outlineShortBook(book).lessons.length;
  const recall = findRecall(book, chapter.id);
  assert(recall !== undefined, "The recall plan has every lesson, even one with no questions.");
  const questions = renderPrintedRecall(recall, book, isLast ? planRecall(book).ending : []);
  const content = [
    ...section.content.slice(0, notesStart),
    ...getChildren(toStaticTree(questions, rules)),
    ...(bridge === undefined ? [] : getChildren(toStaticTree(renderBridge(bridge), rules))),
    element("hr", { className: ["lesson-notes"] }, []),
    ...section.content.slice(notesStart),
    renderNote(["The evidence for this lesson, and more practice: ", renderUrl(siteUrl + chapterUrl(chapter.id))]),
  ];
  return { ...section, content };
}

function buildOpeningSection(book: SiteBook, rules: LinkRules, siteUrl: string): Section {
  const { title, html } = renderOpening(book);
  const note = renderNote([
    "Each simulation’s evidence and assumptions, the puzzles, and the chapters that aren’t printed here are at ",
    renderUrl(`${siteUrl}/`),
    ...(siteUrl === localSiteUrl ? [" while you run ", element("code", {}, ["fieldbook open"])] : []),
    ".",
  ]);
  return { name: "opening", title, kind: "opening", content: [...getChildren(toStaticTree(html, rules)), note] };
}
