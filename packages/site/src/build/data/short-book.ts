/** The short book's parts, lessons, and bridges, for the site, the PDF, and the EPUB. */
import type { Chapter } from "@fieldbook/content";
import type { PlannedBridge, PlannedPart } from "@fieldbook/content/internal";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { isLesson, listCoreChapters, listCoreChapterSteps } from "./course.ts";
import type { Course, Step, Unit } from "./course.ts";
import type { SiteBook } from "./site-book.ts";

export interface Lesson {
  /** From 1, across all parts. */
  readonly number: number;
  readonly chapter: Chapter;
  readonly step: Step;
  /** Only set if it leads to the lesson that follows in this edition. */
  readonly bridge: PlannedBridge | undefined;
}

export interface ShortBookPart {
  /** Such as "part-2". */
  readonly id: string;
  /** "Part 2" or "Finale". */
  readonly label: string;
  readonly title: string;
  readonly summary: string;
  readonly lessons: readonly Lesson[];
}

export interface ShortBook {
  readonly parts: readonly ShortBookPart[];
  readonly lessons: readonly Lesson[];
}

/** A bridge refers to both lessons' text, so it doesn't fit once an edition replaces either one. */
function findBridge({ shortBook }: Course, from: Chapter, to: Chapter | undefined): PlannedBridge | undefined {
  if (to === undefined || from.isEditionPage || to.isEditionPage) return undefined;
  return shortBook?.bridges.find((bridge) => bridge.from === from.id && bridge.to === to.id);
}

/** Whether an edition has kept a part's units together, with at least one of its lessons. */
function isIntact(part: PlannedPart, units: readonly Unit[]): boolean {
  const own = units.filter(({ id }) => part.units.includes(id));
  const hasLesson = own.some(({ steps }) => steps.some((step) => isLesson(step) && part.lessons.includes(step.id)));
  return hasLesson && units.indexOf(own.at(-1)!) - units.indexOf(own[0]!) === own.length - 1;
}

/** Groups the lessons into parts. A unit that's in no intact part, such as an edition's own, is a part by itself. */
function groupIntoParts(course: Course, lessons: readonly Lesson[]): readonly ShortBookPart[] {
  const units = course.units.filter(({ steps }) => steps.some(isLesson));
  const intact = (course.shortBook?.parts ?? []).filter((part) => isIntact(part, units));
  const groups = Map.groupBy(
    units,
    ({ id, title, goal }) => intact.find((part) => part.units.includes(id)) ?? { title, summary: goal, finale: false },
  );
  return [...groups].map(([{ title, summary, finale }, members], index) => ({
    id: `part-${index + 1}`,
    label: finale === true && index === groups.size - 1 ? labels.finale : `${labels.part} ${index + 1}`,
    title,
    summary,
    lessons: lessons.filter(({ step }) => members.some(({ steps }) => steps.includes(step))),
  }));
}

/** Returns the short book in this edition's order. */
export function outlineShortBook(book: Pick<SiteBook, "parts" | "course">): ShortBook {
  const chapters = listCoreChapters(book);
  const lessons = listCoreChapterSteps(book.course).map((step, index): Lesson => {
    const chapter = chapters[index]!;
    return { number: index + 1, chapter, step, bridge: findBridge(book.course, chapter, chapters[index + 1]) };
  });
  return { parts: groupIntoParts(book.course, lessons), lessons };
}
