import { getBrowserKey } from "../../shared/browser-work.ts";
import { deleteItem, loadItem, parseFields, storeItem } from "../../shared/storage.ts";
import { getPlayedKey, getResultKey, getRunKey } from "./drill-data.ts";

/**
 * The reader's latest solo run of a drill, as its URL fragment, and their postmortem note.
 *
 * A run is the reader's own if they acknowledged its page. They can play on from someone else's link, but that's never
 * stored, because the score comes from the other player's actions.
 */
export class SavedRun {
  readonly #id: string;
  readonly #noteKey: string;
  /** The stored note that the page last read or wrote. */
  #knownNote: string | undefined;
  /** The reader's run on this page. It isn't the stored one if storage is blocked, or another tab has started a run. */
  #current: string | undefined;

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

  /** Stores a run that the reader has just started. */
  start(fragment: string): void {
    this.#current = fragment;
    storeItem(getRunKey(this.#id), fragment);
  }

  /** Stores the reader's move, unless it continues someone else's run or would replace another unfinished one. */
  advance(before: string, after: string): void {
    // The end of a unit links to the run behind the reader's result.
    const { moves: resultMoves } = parseFields(loadItem(getResultKey(this.#id)));
    if (![this.#current, this.fragment, resultMoves].includes(before)) return;
    if (before === this.fragment || !this.isUnfinished) this.start(after);
    else this.#current = after;
  }

  /** Whether a run that the reader has just finished becomes their result. A team's run has no fragment. */
  counts(fragment: string | undefined): boolean {
    return fragment === undefined ? loadItem(getPlayedKey(this.#id)) === undefined : fragment === this.#current;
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
