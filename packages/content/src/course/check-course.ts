import { suggestNames } from "@fieldbook/input";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { listLessonIds, toStepKey } from "./course-file.ts";
import type { CoursePlan, PlannedStep, PlannedUnit, StepKind, Tracks } from "./course-file.ts";
import type { PlannedBridge, PlannedPart } from "./short-book-plan.ts";

/** A chapter, lab, exercise, or drill that exists in the book. */
export interface CatalogEntry {
  readonly kind: StepKind;
  readonly id: string;
  /** The chapter that an exercise or drill is based on. */
  readonly chapter?: string;
}

/** Everything that can be a step, by `toStepKey`. */
export type Catalog = ReadonlyMap<string, CatalogEntry>;

/**
 * Checks that the course has every catalog entry exactly once, after its prerequisites, that the core needs nothing
 * outside it, and that the short book's parts and bridges follow its order.
 *
 * @throws ContentError at the first problem
 */
export function checkCourse({ path, units, appendix, tracks, shortBook }: CoursePlan, catalog: Catalog): void {
  const steps = [...units.flatMap((unit) => unit.steps), ...appendix];
  assertUnitOrder(units);
  assertKnown(steps, catalog);
  assertUnique(steps);
  const listed = new Set(steps.map(({ key }) => key));
  for (const [key, { kind, id }] of catalog) {
    if (listed.has(key)) continue;
    const problem = `The ${kind} "${id}" is missing from the course.`;
    throw new ContentError({ path, line: 1 }, problem, `Add "- ${kind}: ${id}" to the steps of a unit.`);
  }
  const stepsWithChapters = steps.map((step) => {
    const chapter = catalog.get(step.key)?.chapter;
    return chapter === undefined ? step : { ...step, needs: [...step.needs, chapter] };
  });
  assertPrerequisites(stepsWithChapters);
  assertCoreStandsAlone(stepsWithChapters);
  assertPlacement(stepsWithChapters, listLessonIds(units));
  assertTracks(tracks, catalog);
  assertParts(shortBook?.parts ?? [], units);
  assertBridges(shortBook?.bridges ?? [], listLessonIds(units));
  for (const { chapter, location } of [...(shortBook?.rules ?? []), ...(shortBook?.monday ?? [])])
    assertLesson(chapter, listLessonIds(units), location);
}

function assertLesson(id: string, lessons: readonly string[], location: SourceLocation): void {
  if (!lessons.includes(id))
    throw new ContentError(location, `"${id}" isn't a core chapter.`, suggestNames(id, lessons));
}

/** Checks that each `under` names a lesson, and that prerequisites still come first once steps move under theirs. */
function assertPlacement(steps: readonly PlannedStep[], lessons: readonly string[]): void {
  for (const { id, under, isCore, location } of steps) {
    if (under === undefined) continue;
    if (isCore === true) {
      throw new ContentError(location, `"${id}" is in the core, so it can't be under a lesson.`, 'Remove "under".');
    }
    assertLesson(under, lessons, location);
  }
  const listUnder = ({ kind, id }: PlannedStep) => steps.filter(({ under }) => kind === "chapter" && under === id);
  assertPrerequisites(steps.flatMap((step) => (step.under === undefined ? [step, ...listUnder(step)] : [])));
}

function assertParts(parts: readonly PlannedPart[], units: readonly PlannedUnit[]): void {
  const expected = units.filter((unit) => listLessonIds([unit]).length > 0).map(({ id }) => id);
  const listed = parts.flatMap((part) => part.units.map((id) => ({ id, location: part.location })));
  const wrong = listed.find(({ id }, index) => id !== expected[index]);
  if (wrong === undefined) return;
  const hint = `List the units that have core chapters, in this order: ${expected.join(", ")}.`;
  throw new ContentError(wrong.location, `The unit "${wrong.id}" doesn't come next in the short book.`, hint);
}

function assertBridges(bridges: readonly PlannedBridge[], lessons: readonly string[]): void {
  const seen = new Set<string>();
  for (const { from, to, location } of bridges) {
    for (const id of [from, to]) assertLesson(id, lessons, location);
    if (lessons[lessons.indexOf(from) + 1] !== to) {
      const hint = "Rewrite the bridge for the lesson that does, or remove it.";
      throw new ContentError(location, `The lesson "${to}" doesn't come right after "${from}".`, hint);
    }
    if (seen.has(from)) throw new ContentError(location, `"${from}" already has a bridge.`, "Remove one of the two.");
    seen.add(from);
  }
}

function assertCoreStandsAlone(steps: readonly PlannedStep[]): void {
  const core = steps.filter(({ isCore }) => isCore === true);
  const keys = new Set(core.map(({ key }) => key));
  const suggested = steps.filter(({ isSuggested }) => isSuggested === true);
  for (const { kind, id, needs, isCore, location } of [...core, ...suggested]) {
    const skipped = needs.find((chapter) => !keys.has(toStepKey("chapter", chapter)));
    if (skipped === undefined) continue;
    const problem = `The ${isCore === true ? "core" : "suggested"} ${kind} "${id}" needs "${skipped}", which isn't in the core.`;
    throw new ContentError(location, problem, 'Add "core: true" to that chapter, or stop relying on it.');
  }
}

function assertUnitOrder(units: readonly PlannedUnit[]): void {
  const earlier = new Set<string>();
  for (const { id, buildsOn, location } of units) {
    if (earlier.has(id)) throw new ContentError(location, `Two units have the ID "${id}".`, "Rename one of them.");
    const missing = buildsOn.find((other) => !earlier.has(other));
    if (missing !== undefined) {
      const problem = `The unit "${id}" builds on "${missing}", which isn't an earlier unit.`;
      throw new ContentError(location, problem, "Reorder the units, or fix buildsOn.");
    }
    earlier.add(id);
  }
}

export function assertKnown(steps: readonly Pick<PlannedStep, "kind" | "id" | "location">[], catalog: Catalog): void {
  for (const { kind, id, location } of steps) {
    if (catalog.has(toStepKey(kind, id))) continue;
    const ids = [...catalog].flatMap(([key, entry]) => (entry.kind === kind ? key.slice(kind.length + 1) : []));
    throw new ContentError(location, `Unknown ${kind} "${id}".`, suggestNames(id, ids));
  }
}

export function assertUnique(steps: readonly PlannedStep[]): void {
  const firstLines = new Map<string, number>();
  for (const { key, kind, id, location } of steps) {
    const line = firstLines.get(key);
    if (line !== undefined) {
      throw new ContentError(
        location,
        `The ${kind} "${id}" is already listed on line ${line}.`,
        "Remove one of the two.",
      );
    }
    firstLines.set(key, location.line);
  }
}

export function assertPrerequisites(steps: readonly PlannedStep[]): void {
  const chapters = steps.filter(({ kind }) => kind === "chapter").map(({ id }) => id);
  const earlier = new Set<string>();
  for (const { kind, id, needs, location } of steps) {
    const missing = needs.find((chapter) => !earlier.has(chapter));
    if (missing !== undefined) {
      const [problem, hint] = chapters.includes(missing)
        ? [`The ${kind} "${id}" comes before its prerequisite "${missing}".`, "Move it after that chapter."]
        : [`The ${kind} "${id}" needs "${missing}", which isn't in the course.`, suggestNames(missing, chapters)];
      throw new ContentError(location, problem, hint);
    }
    if (kind === "chapter") earlier.add(id);
  }
}

export function assertTracks({ named, manager = [], executive = [] }: Partial<Tracks>, catalog: Catalog): void {
  for (const { steps } of named?.values() ?? []) {
    assertKnown(steps, catalog);
    assertUnique(steps);
  }
  const ranked = [...manager, ...executive].map(({ chapter, location }) => ({
    kind: "chapter" as const,
    id: chapter,
    location,
  }));
  assertKnown(ranked, catalog);
}
