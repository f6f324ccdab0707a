/** Where Next and Previous lead. */
import { listStepsInOrder } from "./contents.ts";
import type { Course, Step, Unit } from "./course.ts";

/** Whether a reader at this step is still following the core: it's a core step, or practice for one. */
const isOnCorePath = ({ isCore, isSuggested, kind, chapter }: Step, { steps }: Course): boolean =>
  isCore === true ||
  isSuggested === true ||
  (kind === "exercise" && steps.some((step) => step.isCore === true && step.id === chapter));

function listStepsAfter(course: Course, from: Step): readonly Step[] {
  const steps = listStepsInOrder(course);
  return steps.slice(steps.indexOf(from) + 1);
}

/**
 * Returns the next step, ignoring any start track. It stays in the core. For a reader who has left the core, it skips
 * only exercises until the next lesson.
 */
export function findStepInCourseOrder(course: Course, from: Step): Step | undefined {
  const staysInCore = isOnCorePath(from, course);
  return listStepsAfter(course, from).find(
    ({ isCore, kind, under }) => isCore === true || (!staysInCore && kind !== "exercise" && under === from.under),
  );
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

export function findStepAfterUnit(course: Course, { steps }: Unit): Step | undefined {
  const lastIndex = course.steps.findLastIndex((step) => steps.includes(step));
  const next = course.steps.slice(lastIndex + 1).find(({ isCore }) => isCore === true);
  return skipTrackSteps(course, next);
}

export function findStepBefore(course: Course, from: Step): Step | undefined {
  const [steps, staysInCore] = [listStepsInOrder(course), isOnCorePath(from, course)];
  return steps.slice(0, steps.indexOf(from)).findLast(({ isCore }) => isCore === true || !staysInCore);
}

/** Lists the steps that Next passes over. A skipped chapter's labs and exercises are left out, since it links to them. */
export function listSkippedSteps(course: Course, from: Step, next: Step | undefined): Step[] {
  const later = listStepsAfter(course, from);
  const skipped = later.slice(0, next && later.indexOf(next));
  const firstChapter = skipped.findIndex(({ kind }) => kind === "chapter");
  return skipped.filter(
    ({ kind }, index) => firstChapter < 0 || index < firstChapter || kind === "chapter" || kind === "drill",
  );
}
