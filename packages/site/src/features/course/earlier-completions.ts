/** When progress is merged, a chapter that was reread in one browser mustn't reopen a unit that the other had finished. */
import { getMarkKey } from "./progress.ts";
import { getCurrentCoreKey } from "./resume-data.ts";

/** Lists the chapters that were finished before the core changed. */
export const listEarlierCompletions = (entries: ReadonlyMap<string, string | null>): readonly string[] =>
  [...entries]
    .filter(([key, value]) => key.startsWith(getMarkKey("chapter:")) && value === "done")
    .map(([key]) => key.slice(getMarkKey("").length))
    .filter((step) => entries.get(getMarkKey(getCurrentCoreKey(step))) !== "done");

/** Makes these chapters count as finished before the core changed. */
export function clearCurrentCoreMarks(storage: Storage, steps: readonly string[]): void {
  for (const step of steps) storage.removeItem(getMarkKey(getCurrentCoreKey(step)));
}
