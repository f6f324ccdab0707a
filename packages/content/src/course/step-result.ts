/** Works out whether a step is done. The learner's browser and the lead's table both use this, so they always agree. */
import { findLaterPass, isPassDay, undatedPass } from "./passes.ts";

/** The places in a reader's stored work that can show that a step is done. */
export interface StepKeys {
  /** Holds "done" or "open". A rehearsal has none, because only a pass completes it. */
  readonly mark?: string | undefined;
  /** The marks for a page's other names. The first one that's stored counts if `mark` isn't. */
  readonly otherMarks?: readonly string[] | undefined;
  /** Exists once an exercise is solved or a drill is played. Its value can be a score, so it's never shown. */
  readonly record?: string | undefined;
  /** One for each ID that a rehearsal's incident has had. */
  readonly passPrefixes?: readonly string[] | undefined;
}

export type StepResult =
  | { readonly state: "checked" | "recorded" }
  /** `day` is the latest pass's, and `variations` counts the ones that were passed. */
  | { readonly state: "passed"; readonly day: string; readonly variations: number };

/** A reader's stored work, by key. A `Map` is one. */
export interface StoredWork {
  get(key: string): string | undefined;
  keys(): Iterable<string>;
}

function readPasses(prefixes: readonly string[], work: StoredWork): StepResult | undefined {
  const variations = new Set<string>();
  let latest = undatedPass;
  for (const key of work.keys()) {
    const prefix = prefixes.find((start) => key.startsWith(start));
    if (prefix === undefined) continue;
    const day = work.get(key);
    if (!isPassDay(day)) continue;
    variations.add(key.slice(prefix.length));
    latest = findLaterPass(latest, day);
  }
  return variations.size === 0 ? undefined : { state: "passed", day: latest, variations: variations.size };
}

/** Returns `undefined` if the step isn't done. A reader's own mark overrides a record. */
export function readStepResult(keys: StepKeys, work: StoredWork): StepResult | undefined {
  const { mark, otherMarks = [], record, passPrefixes } = keys;
  if (passPrefixes !== undefined) return readPasses(passPrefixes, work);
  const marked = [mark ?? [], otherMarks]
    .flat()
    .flatMap((key) => work.get(key) ?? [])
    .at(0);
  if (marked !== undefined && marked !== "done") return undefined;
  if (record !== undefined && work.get(record) !== undefined) return { state: "recorded" };
  return marked === undefined ? undefined : { state: "checked" };
}

/** A track's step, as its page and its lead's table describe it. */
export interface TrackStep {
  readonly kind: string;
  /** Such as "Lesson" or "Our rehearsal". */
  readonly label: string;
  readonly title: string;
  readonly keys: StepKeys;
  /** The number of a rehearsal's variations. */
  readonly variations?: number | undefined;
}

const dayFormat = /* @__PURE__ */ new Intl.DateTimeFormat("en-US", { dateStyle: "medium", timeZone: "UTC" });

/** Formats a day that isn't `undatedPass`, as in "Jan 5, 2027". */
export const formatPassDay = (day: string): string => dayFormat.format(new Date(day));

/** Describes a result, as in "Played", or "Passed Jan 5, 2027" with the detail "1 of 5 variations". */
export function describeStepResult(
  { kind, variations = 1 }: TrackStep,
  result: StepResult,
): { readonly summary: string; readonly detail?: string } {
  if (result.state !== "passed")
    return { summary: result.state === "checked" ? "Checked" : kind === "drill" ? "Played" : "Solved" };
  const summary = result.day === undatedPass ? "Passed" : `Passed ${formatPassDay(result.day)}`;
  // A later release can have fewer variations.
  const passed = Math.min(result.variations, variations);
  return variations === 1 ? { summary } : { summary, detail: `${passed} of ${variations} variations` };
}
