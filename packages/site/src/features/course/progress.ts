/** The reader's progress through the course. */
import { getPlayedKey } from "../drill/drill-data.ts";
import { getSolvedKey } from "../exercise/exercise-data.ts";
import { getCardSolvedKey } from "../stage/card-link.ts";
import { deleteItem, storeItem, loadItem, storedEvent } from "../../shared/storage.ts";
import { getCurrentCoreKey, listCountedSteps, listLessons } from "./resume-data.ts";
import type { PathStep, ResumePage } from "./resume-data.ts";

/** Holds "done" or "open". It overrides what the step's own records imply. */
export const getMarkKey = (step: string): string => `fieldbook-step:${step}`;

/** Holds the chapter that was finished most recently. */
export const lastChapterKey = "fieldbook-last-chapter";

/** Prefixes of the keys that record a guess or a skipped question. The claim's ID follows. */
export const answerPrefixes = ["fieldbook-guess:claim-", "fieldbook-read:claim-"] as const;

/** Exercises, drills, and hands-on cards record their own completion under these prefixes, followed by their ID. */
export const recordPrefixes = [
  ["exercise:", getSolvedKey("")],
  ["drill:", getPlayedKey("")],
  ["card:", getCardSolvedKey("")],
] as const;

export function isDone(step: string): boolean {
  const mark = loadItem(getMarkKey(step));
  if (mark !== undefined) return mark === "done";
  return recordPrefixes.some(
    ([kind, prefix]) => step.startsWith(kind) && loadItem(prefix + step.slice(kind.length)) !== undefined,
  );
}

export function setDone(step: string, done: boolean): void {
  const isFirstMark = loadItem(getMarkKey(step)) === undefined;
  storeItem(getMarkKey(step), done ? "done" : "open");
  if (!done || !step.startsWith("chapter:")) return;
  if (isFirstMark) storeItem(getMarkKey(getCurrentCoreKey(step)), "done");
  storeItem(lastChapterKey, step);
}

/** Marks a chapter as done when the reader reaches its summary, unless they've set it themselves. */
export function markDoneIfRead(step: string): void {
  if (loadItem(getMarkKey(step)) === undefined) setDone(step, true);
}

/**
 * Keeps a completion from an earlier release, where answering or skipping every claim finished a chapter.
 *
 * @param claims IDs separated by spaces
 */
export function markDoneIfAnswered(step: string, claims: string): void {
  const isAnswered = (claim: string): boolean =>
    answerPrefixes.some((prefix) => loadItem(prefix + claim) !== undefined);
  if (loadItem(getMarkKey(step)) === undefined && claims.split(" ").every(isAnswered))
    storeItem(getMarkKey(step), "done");
}

/**
 * Returns the first unfinished core step after the most recently finished chapter, or else the first one that was
 * skipped. A reader who's in a unit outside the core finishes that unit first.
 */
export function findNextStep<Step extends PathStep>(steps: readonly Step[]): Step | undefined {
  const lastKey = loadItem(lastChapterKey);
  const last = steps.find(({ key }) => key === lastKey);
  const units = new Set(steps.map(({ unit }) => unit));
  const counted = new Set([...units].flatMap((unit) => listCountedSteps(steps, unit, isDone)));
  return [...steps.slice(last === undefined ? 0 : steps.indexOf(last)), ...steps].find(
    (step) => counted.has(step) && !isDone(step.key) && (step.isCore === true || step.unit === last?.unit),
  );
}

/** Returns where Continue leads. Only the course page continues an optional unit. The others lead back to the book. */
export function findResumeStep<Step extends PathStep>(steps: readonly Step[], page: ResumePage): Step | undefined {
  const isUnfinished = ({ key }: Step): boolean => !isDone(key);
  const coreUnits = new Set(steps.filter(({ isCore }) => isCore === true).map(({ unit }) => unit));
  // An edition can remove the whole core, and then there's no book to lead back to.
  if (coreUnits.size === 0) return findNextStep(steps) ?? steps.find((step) => !step.isOptional && isUnfinished(step));
  const path = steps.filter(({ unit }) => page === "course" || coreUnits.has(unit));
  // A unit that was finished in an earlier release can have unread lessons, which come last.
  return findNextStep(path) ?? listLessons(steps).find(isUnfinished);
}

/** Calls `render` now and whenever progress may have changed, in this tab or another. */
export function watchProgress(render: () => void): void {
  addEventListener(storedEvent, (event) => {
    const key = (event as CustomEvent<string>).detail;
    // Solving an exercise or finishing a drill counts, even if the reader unchecked it earlier.
    for (const [kind, prefix] of recordPrefixes)
      if (key.startsWith(prefix)) deleteItem(getMarkKey(kind + key.slice(prefix.length)));
    // Deferred, because rendering can store a key too.
    queueMicrotask(render);
  });
  addEventListener("storage", render);
  addEventListener("pageshow", render);
  render();
}
