import type { Chapter } from "@fieldbook/content";
import type { Element, ElementContent } from "hast";
import { element } from "./tree.ts";

/** A section of the book with a URL-safe name, such as "operate-queues". */
export interface Section {
  readonly name: string;
  readonly title: string;
  /** For example, "Chapter 3" or "Appendix A". */
  readonly label?: string | undefined;
  readonly kind: "opening" | "part" | "chapter" | "drill" | "proofs" | "recipes" | "answers" | "glossary" | "sources";
  readonly content: readonly ElementContent[];
}

export interface NumberedChapter {
  readonly chapter: Chapter;
  readonly number: number;
  /** Whether some of its sections are left out. An excerpt has no appendices to refer to. */
  readonly isExcerpt?: boolean;
}

export const toSectionName = (id: string): string => id.replaceAll("/", "-");

/** Formats a section for a list: "3. Caching" or "Unit 2: Queues". */
export const formatEntry = ({ label, title }: Section): string =>
  label === undefined ? title : `${label}: ${title}`.replace(/^Chapter (\d+):/, "$1.");

export const renderHeading = ({ label, title }: Section, tag: "h1" | "h2", id?: string): readonly Element[] => [
  ...(label === undefined ? [] : [element("p", { className: ["section-label"] }, [label])]),
  element(tag, { id, className: ["section-title"] }, [title]),
];
