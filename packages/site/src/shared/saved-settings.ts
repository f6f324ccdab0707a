import { getBrowserKey } from "./browser-work.ts";
import { deleteItem, loadItem, storeItem } from "./storage.ts";

/**
 * The positions of one widget's controls on this page. They're stored as the query of the widget's own link, so the code that reads
 * a link also checks them. A link to the widget takes precedence, and stores nothing until the reader changes something.
 */
export class SavedSettings {
  readonly #key: string;
  readonly #isLinked: () => boolean;

  /** @param parameter The query parameter that names the widget in a link. */
  constructor(parameter: "claim" | "scene", id: string) {
    this.#key = getBrowserKey("setting", `${location.pathname}:${parameter}:${id}`);
    this.#isLinked = () => new URLSearchParams(location.search).get(parameter) === id;
  }

  /** Returns a URL with the settings to start from: the page's own if it links to the widget, or else the stored ones. */
  load(): string {
    const stored = this.#isLinked() ? undefined : loadItem(this.#key);
    return stored === undefined ? location.href : new URL(stored, location.href).href;
  }

  /** @param link The widget's link after the reader's change, or `undefined` if it's back to its defaults. */
  save(link: string | undefined): void {
    if (link === undefined) deleteItem(this.#key);
    else storeItem(this.#key, new URL(link).search);
    // Otherwise, a reload would show the link's settings again.
    if (this.#isLinked()) history.replaceState(history.state, "", location.pathname + location.hash);
  }
}
