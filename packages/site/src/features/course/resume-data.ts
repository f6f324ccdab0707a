export const refresherUrl = "/short-book/questions/";
export const takeawaysUrl = "/short-book/one-page/";

/** The number of questions that a returning reader is offered. */
export const refresherSize = 5;

/** A step, as the Continue panel shows it. */
export interface ResumeStep {
  readonly key: string;
  readonly isCore?: boolean | undefined;
  readonly title: string;
  readonly url: string;
  /** Such as "Lesson 3 of 20 · 15 min". */
  readonly meta: string;
  readonly minutes: number;
  /** The number of a lesson's questions that can be asked again. */
  readonly questions?: number | undefined;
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
  const lessons = steps.filter(({ key, isCore }) => isCore === true && key.startsWith("chapter:"));
  if (lessons.length === 0) return { bars: "", count: "" };
  const remaining = lessons.filter(({ key }) => !isDone(key));
  const minutes = remaining.reduce((sum, step) => sum + step.minutes, 0);
  const left = remaining.length === 0 ? "" : ` · ${formatMinutes(minutes)} to go`;
  return {
    bars: lessons.map(({ key }) => `<span>${isDone(key) ? "<i></i>" : ""}</span>`).join(""),
    count: `${lessons.length - remaining.length} of ${lessons.length} read${left}`,
  };
}
