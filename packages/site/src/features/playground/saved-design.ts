import { getBrowserKey } from "../../shared/browser-work.ts";
import { SavedText } from "../../shared/saved-text.ts";
import { deleteItem, loadItem, storeItem } from "../../shared/storage.ts";
import { examples } from "./examples.ts";
import { maxLinkedLength } from "./link.ts";
import type { Link } from "./link.ts";

const faultKey = getBrowserKey("setting", "playground-fault");

/** The reader's design and its fault. A blank page, an example, or a link's design only becomes theirs once they edit it. */
export class SavedDesign {
  readonly text = new SavedText(getBrowserKey("design", "current"), getBrowserKey("design", "other:"));
  readonly #borrowed = new Set(["", ...examples.values()]);

  load(): Link | undefined {
    const text = this.text.load();
    return text === undefined ? undefined : { text, fault: loadItem(faultKey) };
  }

  /** Records that a link's design is on screen. It's someone else's, unless it's the same as the stored one. */
  open({ text, applied }: Link): void {
    if (text === this.text.stored) return void this.text.load();
    this.#borrowed.add(text).add(applied?.before ?? text);
    this.text.borrow();
  }

  /** Prepares to show a design that isn't an edit of the stored one, such as a file or another version. */
  replace(text?: string): void {
    if (text !== undefined) this.#borrowed.delete(text);
    this.text.borrow();
  }

  /** Stores the design on screen, if it's the reader's. Returns false if it's theirs and couldn't be stored. */
  save(text: string, fault: string | undefined): boolean {
    if (this.#borrowed.has(text) && text !== this.text.stored) {
      this.text.borrow();
      return true;
    }
    // A larger design could fill the storage that the reader's progress needs.
    if (text.length > maxLinkedLength || !this.text.save(text)) return false;
    if (fault === undefined) deleteItem(faultKey);
    else storeItem(faultKey, fault);
    return true;
  }
}

/** Names a design by its `name` field and its size, which is usually enough to tell two versions apart. */
export const describeDesign = (text: string): string =>
  `${/^name:[ \t]*(.{1,60})/m.exec(text)?.[1] ?? "Unnamed"}, ${text.trimEnd().split("\n").length} lines of YAML.`;
