/** The fields that progress depends on. See `Step` for the flags. */
export interface PathStep {
  readonly key: string;
  readonly unit: number;
  readonly isCore?: boolean | undefined;
  readonly isOptional?: boolean | undefined;
  readonly wasRequired?: true | undefined;
  readonly isNew?: boolean | undefined;
}

/** A step, as the Continue panel shows it. */
export interface ResumeStep extends PathStep {
  readonly title: string;
  readonly url: string;
  /** Such as "Lesson 3 of 20 · 15 min". */
  readonly meta: string;
  readonly minutes: number;
}

/** The pages that have a Continue panel. */
export type ResumePage = "front" | "course" | "short-book";

export const listLessons = <Step extends PathStep>(steps: readonly Step[]): readonly Step[] =>
  steps.filter(({ key, isCore }) => isCore === true && key.startsWith("chapter:"));

/** Returns the key of a second mark, which says that a chapter was first finished with today's core. */
export const getCurrentCoreKey = (step: string): string => `core-2:${step}`;

/**
 * Whether the reader finished a unit before its core changed. For example, the security unit used to end after two
 * chapters. It stays finished for someone who read both back then, but someone who reads them today has a third to go.
 */
function hasFinishedFormerCore(inUnit: readonly PathStep[], isDone: (key: string) => boolean): boolean {
  const former = inUnit.filter(({ wasRequired }) => wasRequired === true);
  return former.length > 0 && former.every(({ key }) => isDone(key) && !isDone(getCurrentCoreKey(key)));
}

/** Whether the reader did everything that a unit had before it gained its new steps. */
function hasFinishedOlderSteps(inUnit: readonly PathStep[], isDone: (key: string) => boolean): boolean {
  const older = inUnit.filter(({ isNew }) => isNew !== true);
  return older.length > 0 && older.every(({ key }) => isDone(key));
}

/** Returns the steps that finish a unit. A change to the course doesn't reopen a unit that the reader had finished. */
export function listCountedSteps<Step extends PathStep>(
  steps: readonly Step[],
  unit: number,
  isDone: (key: string) => boolean,
): readonly Step[] {
  const inUnit = steps.filter((step) => step.unit === unit);
  const wasFinished = hasFinishedFormerCore(inUnit, isDone) || hasFinishedOlderSteps(inUnit, isDone);
  const candidates = inUnit.filter(({ key }) => !wasFinished || isDone(key));
  const required = candidates.filter(({ isOptional }) => isOptional !== true);
  return required.length > 0 ? required : candidates;
}

/** Formats an estimate: "45 min", "1¼ hours", "31 hours". */
export function formatMinutes(minutes: number): string {
  if (minutes < 55) return `${minutes} min`;
  const quarters = minutes >= 600 ? 4 * Math.round(minutes / 60) : Math.round(minutes / 15);
  return quarters === 4 ? "1 hour" : `${Math.floor(quarters / 4)}${["", "¼", "½", "¾"][quarters % 4]!} hours`;
}

/** Returns the progress through the short book: the HTML of a bar per lesson, and a count. */
export function buildMeter(
  steps: readonly ResumeStep[],
  isDone: (key: string) => boolean,
): { readonly bars: string; readonly count: string } {
  const lessons = listLessons(steps);
  if (lessons.length === 0) return { bars: "", count: "" };
  const remaining = lessons.filter(({ key }) => !isDone(key));
  const minutes = remaining.reduce((sum, step) => sum + step.minutes, 0);
  const left = remaining.length === 0 ? "" : ` · ${formatMinutes(minutes)} to go`;
  return {
    bars: lessons.map(({ key }) => `<span>${isDone(key) ? "<i></i>" : ""}</span>`).join(""),
    count: `${lessons.length - remaining.length} of ${lessons.length} read${left}`,
  };
}
