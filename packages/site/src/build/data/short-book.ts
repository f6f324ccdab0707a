/** The short book's parts, lessons, and bridges, for the site, the PDF, and the EPUB. */
import type { Chapter } from "@fieldbook/content";
import type { PlannedBridge } from "@fieldbook/content/browser";
import { outlineContents } from "./contents.ts";
import type { ContentsPart } from "./contents.ts";
import { listCoreChaptersWithSteps } from "./course.ts";
import type { Course, Step } from "./course.ts";
import type { SiteBook } from "./site-book.ts";

export interface Lesson {
  /** From 1, across all parts. */
  readonly number: number;
  readonly chapter: Chapter;
  readonly step: Step;
  /** Only set if it leads to the lesson that follows in this edition. */
  readonly bridge: PlannedBridge | undefined;
}

export interface ShortBook {
  readonly parts: readonly (ContentsPart & { readonly lessons: readonly Lesson[] })[];
  readonly lessons: readonly Lesson[];
}

/** A bridge refers to both lessons' text, so it doesn't fit once an edition replaces either one. */
function findBridge({ shortBook }: Course, from: Chapter, to: Chapter | undefined): PlannedBridge | undefined {
  if (to === undefined || from.isEditionPage || to.isEditionPage) return undefined;
  return shortBook?.bridges.find((bridge) => bridge.from === from.id && bridge.to === to.id);
}

/** Returns the short book in this edition's order. */
export function outlineShortBook(book: Pick<SiteBook, "parts" | "course">): ShortBook {
  const core = listCoreChaptersWithSteps(book);
  const lessons = core.map(({ chapter, step }, index): Lesson => ({
    number: index + 1,
    chapter,
    step,
    bridge: findBridge(book.course, chapter, core[index + 1]?.chapter),
  }));
  const parts = outlineContents(book.course)
    .map((part) => ({ ...part, lessons: lessons.filter(({ step }) => part.entries.includes(step)) }))
    .filter((part) => part.lessons.length > 0);
  return { parts, lessons };
}
