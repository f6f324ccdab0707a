import { dropDuplicateVersions, keepOtherVersion } from "./other-versions.ts";
import { deleteItem, loadItem, storeItem } from "./storage.ts";

/**
 * A document that the reader edits, such as an exercise's code or a playground design.
 *
 * The editor shows either the reader's own text or a borrowed one, which comes from a link, an example, or a blank
 * page. Showing a borrowed text stores nothing. Editing it makes it the reader's own, and their earlier text becomes
 * another version:
 *
 *     stored: A      borrow()   stored: A
 *     save(B)                   stored: B, other versions: A
 *     save(C)                   stored: C, other versions: A
 */
export class SavedText {
  readonly #key: string;
  readonly versionsPrefix: string;
  /** The stored text that the editor last read or wrote. */
  #known: string | undefined;
  #isBorrowed = false;

  constructor(key: string, versionsPrefix: string) {
    this.#key = key;
    this.versionsPrefix = versionsPrefix;
  }

  get stored(): string | undefined {
    return loadItem(this.#key);
  }

  get isBorrowed(): boolean {
    return this.#isBorrowed;
  }

  /** Whether another tab, device, or sign-in has changed the stored text since the editor last read or wrote it. */
  get hasChanged(): boolean {
    return this.stored !== this.#known;
  }

  /** Returns the reader's own text, for the editor to show. */
  load(): string | undefined {
    this.#isBorrowed = false;
    this.#known = this.stored;
    return this.#known;
  }

  /** Records that the editor is showing a text that isn't the reader's own. */
  borrow(): void {
    this.#isBorrowed = true;
  }

  /** Stores an edit. Returns false if storage is blocked or full, in which case the earlier text is still stored. */
  save(text: string): boolean {
    const isReplacing = this.#isBorrowed || this.hasChanged;
    if (isReplacing && this.stored !== text && !this.#setAside()) return false;
    storeItem(this.#key, text);
    if (this.stored !== text) return false;
    this.load();
    if (isReplacing) dropDuplicateVersions(this.versionsPrefix, text);
    return true;
  }

  /** Turns the reader's text into another version. Returns false, and changes nothing, if that can't be stored. */
  startOver(): boolean {
    if (!this.#setAside()) return false;
    deleteItem(this.#key);
    this.load();
    return true;
  }

  #setAside(): boolean {
    const { stored } = this;
    return stored === undefined || keepOtherVersion(this.versionsPrefix, stored);
  }
}
