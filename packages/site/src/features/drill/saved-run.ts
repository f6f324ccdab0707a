import { getBrowserKey } from "../../shared/browser-work.ts";
import { deleteItem, loadItem, storeItem } from "../../shared/storage.ts";
import { getPlayedKey, getRunKey } from "./drill-data.ts";

/**
 * The reader's latest solo run of a drill, as its URL fragment, and their postmortem note.
 *
 * A run on screen is the reader's own if it's the stored one. Any other run came from a link or a team. Playing on from
 * it is only stored if the reader has nothing that it would replace.
 */
export class SavedRun {
  readonly #id: string;
  readonly #noteKey: string;
  /** The stored note that the page last read or wrote. */
  #knownNote: string | undefined;

  constructor(id: string) {
    this.#id = id;
    this.#noteKey = getBrowserKey("note", id);
  }

  get fragment(): string | undefined {
    return loadItem(getRunKey(this.#id));
  }

  get isUnfinished(): boolean {
    return this.fragment?.includes(",explain.") === false;
  }

  get #hasResult(): boolean {
    return loadItem(getPlayedKey(this.#id)) !== undefined;
  }

  /** Stores a run that the reader has just started. */
  start(fragment: string): void {
    storeItem(getRunKey(this.#id), fragment);
  }

  /** Stores the reader's move, unless it continues someone else's run. */
  advance(before: string, after: string): void {
    const { fragment } = this;
    if (fragment === undefined ? !this.#hasResult : fragment === before) this.start(after);
  }

  /** Whether a run that the reader has just finished becomes their result. A team's run has no fragment. */
  counts(fragment: string | undefined): boolean {
    return !this.#hasResult || (fragment !== undefined && fragment === this.fragment);
  }

  /** Whether another tab or a sign-in has changed the stored note. */
  get hasNewNote(): boolean {
    return loadItem(this.#noteKey) !== this.#knownNote;
  }

  loadNote(): string {
    this.#knownNote = loadItem(this.#noteKey);
    return this.#knownNote ?? "";
  }

  saveNote(text: string): void {
    if (text === "") deleteItem(this.#noteKey);
    else storeItem(this.#noteKey, text);
    this.#knownNote = loadItem(this.#noteKey);
  }
}
