/** A step, as the Continue panel shows it. */
export interface ResumeStep {
  readonly key: string;
  readonly title: string;
  readonly url: string;
  /** Such as "Unit 1 · Chapter 3 · 30 min". */
  readonly meta: string;
  readonly minutes: number;
  readonly unit: number;
}

/** Formats an estimate: "45 min", "1¼ hours", "31 hours". */
export function formatMinutes(minutes: number): string {
  if (minutes < 55) return `${minutes} min`;
  const quarters = minutes >= 600 ? 4 * Math.round(minutes / 60) : Math.round(minutes / 15);
  return quarters === 4 ? "1 hour" : `${Math.floor(quarters / 4)}${["", "¼", "½", "¾"][quarters % 4]!} hours`;
}

/** Returns the progress through one unit: the HTML of a bar per step, and a count. */
export function buildMeter(
  steps: readonly ResumeStep[],
  unit: number,
  isDone: (key: string) => boolean,
): { readonly bars: string; readonly count: string } {
  const inUnit = steps.filter((step) => step.unit === unit);
  const remaining = inUnit.filter(({ key }) => !isDone(key));
  const minutes = remaining.reduce((sum, step) => sum + step.minutes, 0);
  const left = remaining.length === 0 ? "" : ` · ${formatMinutes(minutes)} to go`;
  return {
    bars: inUnit.map(({ key }) => `<span>${isDone(key) ? "<i></i>" : ""}</span>`).join(""),
    count: `Unit ${unit}: ${inUnit.length - remaining.length} of ${inUnit.length} steps${left}`,
  };
}
