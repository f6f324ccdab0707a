/**
 * The reader's place: a heading on each page, and the lesson that they read last. Both use keys that earlier releases
 * already export, sync, and reset.
 */
import { loadItem, storeItem } from "../../shared/storage.ts";
import { isDone, lastChapterKey } from "./progress.ts";

/** Holds a heading's ID. `pathname` includes the root of a static copy. */
export const getPlaceKey = (pathname: string): string => `fieldbook-position:${pathname}`;

/** Every write starts a sync, and most checks find the reader where they were. */
function storeIfChanged(key: string, value: string): void {
  if (loadItem(key) !== value) storeItem(key, value);
}

export const isLastRead = (step: string | undefined): boolean =>
  step !== undefined && loadItem(lastChapterKey) === step;

/** @param step The page's step, if Continue can lead to it. Rereading a finished step doesn't move Continue. */
export function savePlace(pathname: string, heading: string, step: string | undefined): void {
  storeIfChanged(getPlaceKey(pathname), heading);
  if (step !== undefined && !isDone(step)) storeIfChanged(lastChapterKey, step);
}
