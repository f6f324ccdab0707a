/** Where Next and Previous lead. */
import { findNextUnit, listRequiredSteps } from "./course.ts";
import type { Course, Step, Unit } from "./course.ts";

export const findUnit = ({ units }: Course, step: Step): Unit => units.find(({ steps }) => steps.includes(step))!;

/** Whether a reader at this step is still following the core: it's a core step, or practice for one. */
const isOnCorePath = ({ isCore, isSuggested, kind, chapter }: Step, { steps }: Unit): boolean =>
  isCore === true ||
  isSuggested === true ||
  (kind === "exercise" && steps.some((step) => step.isCore === true && step.id === chapter));

function findStartOfNextUnit(course: Course, unit: Unit): Step | undefined {
  const next = findNextUnit(unit, course);
  return next && (listRequiredSteps(next)[0] ?? next.steps[0]);
}

/**
 * Returns the next step, ignoring any start track. It stays in the core. For a reader who has left the core, it skips
 * only exercises until the unit ends.
 */
export function findStepInCourseOrder(course: Course, from: Step): Step | undefined {
  const unit = findUnit(course, from);
  const later = course.steps.slice(course.steps.indexOf(from) + 1);
  if (isOnCorePath(from, unit)) return later.find(({ isCore }) => isCore === true);
  const inUnit = later.find((step) => unit.steps.includes(step) && (step.isCore === true || step.kind !== "exercise"));
  return inUnit ?? findStartOfNextUnit(course, unit);
}

/** Returns `first`, or the next step outside the start track if `first` is in it. */
function skipTrackSteps(course: Course, first: Step | undefined): Step | undefined {
  let step = first;
  while (step !== undefined && course.start.steps.includes(step)) step = findStepInCourseOrder(course, step);
  return step;
}

/**
 * Returns where Next leads. An edition's start track comes first, and then the rest of the core. For example, with
 * lessons 1 to 5 and a track of 4 and 2, the order is 4, 2, 1, 3, 5.
 */
export function findStepAfter(course: Course, from: Step): Step | undefined {
  const track = course.start.steps;
  if (!track.includes(from)) return skipTrackSteps(course, findStepInCourseOrder(course, from));
  // An edition can remove the whole core.
  const courseStart = course.steps.find(({ isCore }) => isCore === true) ?? course.steps[0];
  return track[track.indexOf(from) + 1] ?? skipTrackSteps(course, courseStart);
}

export const findStepAfterUnit = (course: Course, unit: Unit): Step | undefined =>
  skipTrackSteps(course, findStartOfNextUnit(course, unit));

export function findStepBefore(course: Course, from: Step): Step | undefined {
  const staysInCore = isOnCorePath(from, findUnit(course, from));
  return course.steps.slice(0, course.steps.indexOf(from)).findLast(({ isCore }) => isCore === true || !staysInCore);
}

/** Lists the steps that Next passes over. A skipped chapter's labs and exercises are left out, since it links to them. */
export function listSkippedSteps({ steps }: Course, from: Step, next: Step | undefined): Step[] {
  const skipped = steps.slice(steps.indexOf(from) + 1, next && steps.indexOf(next));
  const firstChapter = skipped.findIndex(({ kind }) => kind === "chapter");
  return skipped.filter(
    ({ kind }, index) => firstChapter < 0 || index < firstChapter || kind === "chapter" || kind === "drill",
  );
}
