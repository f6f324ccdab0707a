/** Text that something else replaced, such as a link, an example, or another device's edit. It's kept until the reader deletes it. */
import { make, makeButton } from "./dom.ts";
import { deleteItem, listStoredKeys, loadItem, storeItem } from "./storage.ts";

/** Returns their storage keys, oldest first. */
export const listOtherVersions = (prefix: string): readonly string[] =>
  listStoredKeys()
    .filter((key) => key.startsWith(prefix) && loadItem(key) !== undefined)
    .toSorted();

/** Returns false if the browser couldn't store it. */
export function keepOtherVersion(prefix: string, text: string): boolean {
  const isKept = (): boolean => listOtherVersions(prefix).some((key) => loadItem(key) === text);
  if (isKept()) return true;
  let time = Date.now();
  while (loadItem(prefix + time) !== undefined) time += 1;
  storeItem(prefix + time, text);
  return isKept();
}

/** Deletes any other version that's the same as the text in use. */
export function dropDuplicateVersions(prefix: string, text: string): void {
  for (const key of listOtherVersions(prefix)) if (loadItem(key) === text) deleteItem(key);
}

interface VersionActions {
  describe(text: string): string;
  /** Makes this text the one in use, and keeps the text that it replaces. */
  swap(text: string): void;
}

export const renderOtherVersions = (prefix: string, actions: VersionActions): readonly HTMLElement[] =>
  listOtherVersions(prefix).map((key) => {
    const text = loadItem(key)!;
    const row = make(
      "p",
      { class: "other-version" },
      make("span", {}, actions.describe(text)),
      makeButton("Swap versions", () => actions.swap(text)),
      makeButton("Delete the other version", () => {
        if (!confirm("Delete the other version? You can’t undo this.")) return;
        deleteItem(key);
        row.remove();
      }),
    );
    return row;
  });
