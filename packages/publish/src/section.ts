import type { Chapter } from "@fieldbook/content";
import type { Element, ElementContent } from "hast";
import { element } from "./tree.ts";

/** A section of the book with a URL-safe name, such as "operate-queues". */
export interface Section {
  readonly name: string;
  readonly title: string;
  /** For example, "Chapter 3" or "Appendix A". */
  readonly label?: string | undefined;
  readonly kind:
    | "opening"
    | "part"
    | "chapter"
    | "drill"
    | "takeaways"
    | "answer-key"
    | "proofs"
    | "recipes"
    | "answers"
    | "glossary"
    | "sources";
  /** Only set for a chapter. */
  readonly isLesson?: boolean;
  /** A second anchor, such as "unit-load", that keeps older links working. */
  readonly formerName?: string | undefined;
  readonly content: readonly ElementContent[];
}

export interface NumberedChapter {
  readonly chapter: Chapter;
  /** "5" for a lesson, and "5a" for the first optional chapter under it. */
  readonly number: string;
  readonly isLesson: boolean;
  /** Whether some of its sections are left out. An excerpt has no appendices to refer to. */
  readonly isExcerpt?: boolean;
}

/** How sections are laid out and linked in the output. */
export interface LayoutOptions {
  readonly headingOffset: number;
  /** Whether the appendix has each claim's evidence, or only says where to find it. Default: true. */
  readonly hasProofs?: boolean;
  readonly prefixOf: (name: string) => string;
  readonly urlOf: (name: string, fragment: string | undefined) => string;
}

export const toSectionName = (id: string): string => id.replaceAll("/", "-");

/** Shortens "Chapter 3" or "Lesson 3" to "3". Returns `undefined` for any other section. */
export const getChapterNumber = ({ kind, label }: Section): string | undefined =>
  kind === "chapter" ? label?.split(" ").at(-1) : undefined;

/** Formats a section for a list: "3. Caching" or "Appendix A: Evidence". */
export function formatEntry(section: Section): string {
  const { label, title } = section;
  const number = getChapterNumber(section);
  if (number !== undefined) return `${number}. ${title}`;
  return label === undefined ? title : `${label}: ${title}`;
}

interface PartEntry {
  readonly section: Section;
  readonly url: string;
  readonly summary: string;
}

/** Renders the page that introduces a part: its summary, and a list of its sections. */
export function renderPartIntro(summary: string, entries: readonly PartEntry[]): readonly Element[] {
  const items = entries.map((entry) =>
    element("li", {}, [
      element("a", { href: entry.url }, [formatEntry(entry.section)]),
      element("p", {}, [entry.summary]),
    ]),
  );
  return [
    element("p", { className: ["chapter-subtitle"] }, [summary]),
    element("ul", { className: ["part-chapters"] }, items),
  ];
}

export const renderHeading = ({ label, title }: Section, tag: "h1" | "h2", id?: string): readonly Element[] => [
  ...(label === undefined ? [] : [element("p", { className: ["section-label"] }, [label])]),
  element(tag, { id, className: ["section-title"] }, [title]),
];
