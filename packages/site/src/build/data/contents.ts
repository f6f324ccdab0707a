/**
 * The table of contents. `course.yaml` lists steps in units, but readers see them regrouped:
 *
 *     Part 2               a part, which is one or more consecutive units
 *       Lesson 5           an entry, which is any step at the top level
 *         A chapter        optional steps, which are `under` that lesson
 *         A lab
 */
import type { Chapter } from "@fieldbook/content";
import type { PlannedPart } from "@fieldbook/content/browser";
import assert from "node:assert";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { appendixId, getFirstStep, groupChapters, isLesson } from "./course.ts";
import type { ChapterGroup, Course, Step, Unit } from "./course.ts";
import type { SiteBook } from "./site-book.ts";

export interface ContentsPart {
  /** Such as "part-2". */
  readonly id: string;
  /** "Part 2" or "Finale". Only an edition can have a part without lessons, which has no label. */
  readonly label: string | undefined;
  readonly title: string;
  readonly summary: string;
  /** The edition's own unit, if that's what the part is. */
  readonly unit?: Unit;
  /** The lessons, and any other steps that an edition put on the path or left without a lesson. */
  readonly entries: readonly Step[];
}

/** Lists the optional steps under a lesson. Drills go last, since the chapter above one would look like its cause. */
export const listStepsUnder = ({ steps }: Course, { kind, id }: Step): readonly Step[] =>
  steps
    .filter(({ under }) => kind === "chapter" && under === id)
    .toSorted((a, b) => Number(a.kind === "drill") - Number(b.kind === "drill"));

/** Lists the top level of the contents: the steps that aren't under a lesson. */
const listEntries = (steps: readonly Step[]): readonly Step[] => steps.filter(({ under }) => under === undefined);

/** Lists steps as the contents show them, with each lesson followed by its optional steps. */
export const listStepsInOrder = (course: Course, entries = listEntries(course.steps)): readonly Step[] =>
  entries.flatMap((entry) => [entry, ...listStepsUnder(course, entry)]);

/** Returns the handbook's part for a unit, unless an edition took away all the lessons that its title describes. */
function findPlannedPart(unit: Unit, { units, shortBook }: Course): PlannedPart | undefined {
  const part = unit.isOwn === true ? undefined : shortBook?.parts.find((other) => other.units.includes(unit.id));
  const steps = units.flatMap((other) => (other.isOwn !== true && part?.units.includes(other.id) ? other.steps : []));
  return steps.some((step) => isLesson(step) && part?.lessons.includes(step.id)) ? part : undefined;
}

/** Consecutive units that make up one part. */
interface UnitRun {
  /** Unset for a unit that's in none of the handbook's parts. */
  readonly planned: PlannedPart | undefined;
  readonly firstUnit: Unit;
  readonly entries: Step[];
}

function groupUnits(course: Course): readonly UnitRun[] {
  const runs: UnitRun[] = [];
  for (const unit of course.units) {
    const [planned, entries] = [findPlannedPart(unit, course), listEntries(unit.steps)];
    const last = runs.at(-1);
    if (planned !== undefined && planned === last?.planned) last.entries.push(...entries);
    else if (entries.length > 0) runs.push({ planned, firstUnit: unit, entries: [...entries] });
  }
  return runs;
}

/** Returns the parts in this edition's order. A unit that's in none, such as an edition's own, is a part by itself. */
export function outlineContents(course: Course): readonly ContentsPart[] {
  const runs = groupUnits(course);
  const numbered = runs.filter(({ entries }) => entries.some(isLesson));
  return runs.map((run, index) => {
    const { planned, firstUnit, entries } = run;
    const number = numbered.indexOf(run) + 1;
    const label = planned?.finale === true && number === numbered.length ? labels.finale : `${labels.part} ${number}`;
    // An edition can put other units in the middle of a part.
    const isContinued = planned !== undefined && runs.findIndex((other) => other.planned === planned) < index;
    return {
      id: number === 0 ? `part-${firstUnit.id}` : `part-${number}`,
      label: number === 0 ? undefined : label,
      title: isContinued ? `${planned.title}, ${labels.continued}` : (planned ?? firstUnit).title,
      summary: planned?.summary ?? firstUnit.goal,
      ...(firstUnit.isOwn === true && { unit: firstUnit }),
      entries,
    };
  });
}

/** "Part 2 · Maintainable: living with it". */
export const formatPartTitle = ({ label, title }: Pick<ContentsPart, "label" | "title">): string =>
  label === undefined ? title : `${label} · ${title}`;

/** Returns the lesson that a step is listed under, or else the step itself. */
export const findEntry = ({ steps }: Course, step: Step): Step =>
  steps.find(({ kind, id }) => kind === "chapter" && id === step.under) ?? step;

export function findPart(course: Course, step: Step): ContentsPart {
  const part = outlineContents(course).find(({ entries }) => entries.includes(findEntry(course, step)));
  assert(part !== undefined, `Every step of the course is in a part, but ${step.key} isn't.`);
  return part;
}

export const getEntryAnchor = ({ key }: Step): string => key.replaceAll(/[:/]/g, "-");

/** Returns the URL of a step's place in the contents. */
export const getContentsUrl = (course: Course, step: Step): string =>
  `/short-book/#${getEntryAnchor(findEntry(course, step))}`;

/** Returns where an old link to a unit leads: its first entry, or else the lesson that its first step is under. */
export const findUnitEntry = (course: Course, unit: Unit): Step =>
  listEntries(unit.steps)[0] ?? findEntry(course, getFirstStep(unit));

/** Groups the book's chapters as the contents do. The last group has the appendix. */
export const groupChaptersByPart = (book: Pick<SiteBook, "parts" | "course">): readonly ChapterGroup[] =>
  groupChapters(
    book,
    outlineContents(book.course).map((part) => ({ ...part, steps: listStepsInOrder(book.course, part.entries) })),
  );

/** Returns the group after the last part: the appendix, and any chapters that an edition removed from the course. */
export const findAppendix = (book: Pick<SiteBook, "parts" | "course">): ChapterGroup | undefined =>
  groupChaptersByPart(book).find(({ id }) => id === appendixId);

/** Lists the chapters as the contents do. */
export const listChaptersInOrder = (book: Pick<SiteBook, "parts" | "course">): readonly Chapter[] =>
  groupChaptersByPart(book).flatMap(({ chapters }) => chapters);
