import { getBrowserKey } from "../../shared/browser-work.ts";
import { deleteItem, loadItem, parseFields, storeItem } from "../../shared/storage.ts";
import { getAttemptKey, getPlayedKey, getResultKey, getRunKey } from "./drill-data.ts";

/**
 * The reader's latest run of a drill, alone or in one role of a team, as its URL fragment, and their postmortem note.
 *
 * A run is the reader's own if they acknowledged its page. They can play on from someone else's link, but that's never
 * stored, because the score comes from the other player's actions.
 */
export class SavedRun {
  readonly #id: string;
  readonly #isTeam: boolean;
  readonly #runKey: string;
  readonly #noteKey: string;
  /** The stored note that the page last read or wrote. */
  #knownNote: string | undefined;
  /** The reader's run on this page. It isn't the stored one if storage is blocked, or another tab has started a run. */
  #current: string | undefined;

  constructor(id: string, roleId?: string) {
    this.#id = id;
    this.#isTeam = roleId !== undefined;
    this.#runKey = this.#isTeam ? getBrowserKey("setting", `team:${id}:${roleId}`) : getRunKey(id);
    this.#noteKey = getBrowserKey("note", id);
  }

  get fragment(): string | undefined {
    return loadItem(this.#runKey);
  }

  get isUnfinished(): boolean {
    return this.fragment?.includes(",explain.") === false;
  }

  /** The attempt that the reader's next solo run starts with. */
  get nextAttempt(): number {
    const stored = loadItem(getAttemptKey(this.#id)) ?? "";
    return /^\d{1,3}$/.test(stored) ? Number(stored) : 0;
  }

  setNextAttempt(attempt: number): void {
    storeItem(getAttemptKey(this.#id), String(attempt));
  }

  /** Stores a run that the reader has just started. */
  start(fragment: string): void {
    this.#current = fragment;
    storeItem(this.#runKey, fragment);
  }

  /** Stores the reader's move, unless it continues someone else's run or would replace another unfinished one. */
  advance(before: string, after: string): void {
    // The end of a unit links to the run behind the reader's result.
    const { moves: resultMoves } = parseFields(loadItem(getResultKey(this.#id)));
    if (![this.#current, this.fragment, resultMoves].includes(before)) return;
    if (before === this.fragment || !this.isUnfinished) this.start(after);
    else this.#current = after;
  }

  /** Stops offering a run that has ended without a debrief, as it does for most of a team's roles. */
  end(fragment: string): void {
    if (fragment === this.fragment) deleteItem(this.#runKey);
  }

  isOwn(fragment: string): boolean {
    return fragment === this.#current || fragment === this.fragment;
  }

  /** Whether a run that the reader has just finished becomes their result. A team's run never replaces one. */
  counts(fragment: string): boolean {
    return this.isOwn(fragment) && !(this.#isTeam && loadItem(getPlayedKey(this.#id)) !== undefined);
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
