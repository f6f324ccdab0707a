/** The short book: the opening, and the core chapters' lessons and limits. Everything else is a link to the site. */
import { chapterUrl, selectLessonAndLimits } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { listCoreChapters, renderOpening } from "@fieldbook/site/internal";
import type { SiteBook } from "@fieldbook/site/static";
import type { Element } from "hast";
import { buildChapterSection } from "./chapter-section.ts";
import { Proofs } from "./proofs.ts";
import { toSectionName } from "./section.ts";
import type { Section } from "./section.ts";
import { element, getChildren, toStaticTree } from "./tree.ts";
import type { LinkRules } from "./tree.ts";
import { collectTitleFacts } from "./whole-book.ts";
import type { LayoutOptions, WholeBook } from "./whole-book.ts";

/** Where `fieldbook open` serves the site. */
const localSiteUrl = "http://127.0.0.1:4321";

/** @param siteUrl The site's URL, without a trailing slash. */
export function assembleShortBook(book: SiteBook, layout: LayoutOptions, siteUrl = localSiteUrl): WholeBook {
  const lessons = listCoreChapters(book).map(selectLessonAndLimits);
  const proofs = new Proofs("", (claim) => `${siteUrl}/c/${claim}/`, false);
  const buildLinkRules = (page: string): LinkRules => ({
    prefix: layout.prefixOf(toSectionName(page)),
    headingOffset: 0,
    urlOf: (target, fragment) =>
      isPrinted(lessons, target, fragment) ? layout.urlOf(toSectionName(target), fragment) : undefined,
    chapterNumberOf: (target) => (target === page ? undefined : lessons.findIndex(({ id }) => id === target) + 1),
    toSiteUrl: (href) => siteUrl + (href.startsWith("#") ? chapterUrl(page) : "") + href,
  });
  const chapters = lessons.map((chapter, index): Section => {
    const item = { chapter, number: index + 1, isExcerpt: true };
    const section = buildChapterSection(item, book, buildLinkRules(chapter.id), proofs);
    const more = renderNote(["Simulations, runbooks, and practice: ", renderUrl(siteUrl + chapterUrl(chapter.id))]);
    return { ...section, content: [...section.content, more] };
  });
  return {
    ...collectTitleFacts(book, lessons),
    subtitle: "Distributed Systems: A Practitioner’s Guide, the\u00A0short\u00A0book",
    front: [buildOpeningSection(book, buildLinkRules("short-book"), siteUrl), ...chapters],
    parts: [],
    back: [],
  };
}

function isPrinted(lessons: readonly Chapter[], page: string, fragment: string | undefined): boolean {
  const lesson = lessons.find(({ id }) => id === page);
  return lesson !== undefined && (fragment === undefined || lesson.blocks.some(({ id }) => id === fragment));
}

const renderUrl = (url: string): Element => element("a", { href: url }, [url]);

const renderNote = (content: readonly (Element | string)[]): Element =>
  element("p", { className: ["chapter-facts"] }, content);

function buildOpeningSection(book: SiteBook, rules: LinkRules, siteUrl: string): Section {
  const { title, html } = renderOpening(book);
  const note = renderNote([
    "The evidence, the puzzles, and every link marked “online” are at ",
    renderUrl(`${siteUrl}/`),
    ...(siteUrl === localSiteUrl ? [" while you run ", element("code", {}, ["fieldbook open"])] : []),
    ".",
  ]);
  return { name: "opening", title, kind: "opening", content: [...getChildren(toStaticTree(html, rules)), note] };
}
