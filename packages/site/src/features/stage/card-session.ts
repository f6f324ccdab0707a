import { loadItem, storeItem } from "../../shared/storage.ts";
import { getCardSolvedKey, joinMoves, maxMoves, parseCardLink, parseResumeLink, setLinkMoves } from "./card-link.ts";
import { CardStore } from "./card-store.ts";
import type { Replacement } from "./card-store.ts";
import type { Card, CardView, Moves } from "./card.ts";

const urlDelayMs = 200;

/**
 * The reader's moves on one card. A link's moves are shown first, and changes to them go in the page's URL.
 *
 * A run that builds on someone else's moves is never stored, and never counts as a solve. A run from the start, as after
 * a challenge's link or "Start over", is the reader's own. It's stored unless it would replace their moves or result.
 */
export class CardSession {
  readonly #id: string;
  readonly #store: CardStore;
  #moves: Moves;
  #isTouched: boolean;
  readonly #hasLink: boolean;
  /** Whether the moves are a link's, or build on a link's, and aren't being stored. */
  #showsLink: boolean;
  /** The problems that were solved on this page, in case storage is blocked. */
  readonly #solved = new Set<string>();
  #isFromLink: boolean;
  #urlTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #replaced: Replacement[] = [];
  readonly #listeners: (() => void)[] = [];

  constructor(id: string, href: string, findProblem?: Card["findProblem"]) {
    const [linked, resumed] = [parseCardLink(href, id), parseResumeLink(href, id)];
    const store = new CardStore(id, findProblem);
    this.#id = id;
    this.#store = store;
    this.#hasLink = (linked ?? resumed) !== undefined;
    this.#showsLink = linked !== undefined && joinMoves(linked) !== joinMoves(store.loadOwn(linked));
    this.#moves = linked ?? (resumed === undefined ? store.loadLatest() : store.resume(resumed));
    this.#isTouched = this.#moves.length > 0;
    // The end of a unit links to the reader's own win.
    const isOwnWin = loadItem(getCardSolvedKey(id)) === joinMoves(this.#moves);
    this.#isFromLink = this.#showsLink && !isOwnWin && !store.isStart(this.#moves);
    const replacement = this.#showsLink ? undefined : store.loadReplacement();
    if (replacement !== undefined) this.#replaced.push(replacement);
  }

  get moves(): Moves {
    return this.#moves;
  }

  /** Whether the reader has started on the card. If not, it shows its answer when they scroll to the explanation. */
  get isTouched(): boolean {
    return this.#isTouched;
  }

  /** Whether the reader has ever solved the card, or its problem on screen, with a move of their own. */
  get wasSolved(): boolean {
    return this.#solved.has(this.#store.getProblemId(this.#moves)) || this.#store.isSolved(this.#moves);
  }

  /** Whether the moves are those of someone else's link, or build on them. */
  get isFromLink(): boolean {
    return this.#isFromLink;
  }

  /** Whether the moves came from "Show me" or from someone else's link, so they aren't the reader's solution. */
  get isBorrowed(): boolean {
    const [last, joined] = [this.#replaced.at(-1), joinMoves(this.#moves)];
    return this.#isFromLink || (last?.isAnswer === true && `${joined}~`.startsWith(`${last.after}~`));
  }

  get canUndo(): boolean {
    return this.#moves.length > 0 || this.#replaced.at(-1)?.after === "";
  }

  /** Loads moves from another tab or device, so that the next move doesn't overwrite them. Returns whether any came. */
  reload(): boolean {
    const hasProblem = this.#store.getProblemId(this.#moves) !== this.#id;
    // Another tab may be on another problem, which mustn't replace this one.
    const stored = hasProblem ? this.#store.loadOwn(this.#moves) : this.#store.loadLatest();
    if (this.#showsLink || (hasProblem && stored.length === 0) || joinMoves(stored) === joinMoves(this.#moves))
      return false;
    this.#moves = stored;
    this.#isTouched = true;
    for (const listener of this.#listeners) listener();
    return true;
  }

  /** Adds a move. Returns false if the list is full. */
  add(move: string, replaces?: string): boolean {
    const isReplacing = replaces !== undefined && this.#moves.at(-1)?.startsWith(replaces) === true;
    if (!isReplacing && this.#moves.length >= maxMoves) return false;
    this.#set(this.#resumeIfNew([...(isReplacing ? this.#moves.slice(0, -1) : this.#moves), move]));
    return true;
  }

  replace(requested: Moves, isAnswer = false): void {
    const moves = this.#resumeIfNew(requested);
    const after = joinMoves(moves);
    if (after !== joinMoves(this.#moves))
      this.#replaced.push({ before: this.#moves, after, isAnswer, wasFromLink: this.#isFromLink });
    this.#set(moves);
  }

  undo(): void {
    const isReplacement = this.#replaced.at(-1)?.after === joinMoves(this.#moves);
    const replacement = isReplacement ? this.#replaced.pop() : undefined;
    const moves = replacement?.before ?? this.#moves.slice(0, -1);
    // The moves from before a switch to another problem may be a link's, so the reader's own come first.
    const own = this.#isOtherProblem(moves) ? this.#store.loadOwn(moves) : [];
    if (own.length > 0) this.#set(own);
    else this.#set(moves, replacement?.wasFromLink);
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  touch(): void {
    this.#isTouched = true;
  }

  /** Records that the reader made the winning move, even if they saw an answer earlier. */
  markSolved(result?: CardView["result"]): void {
    if (this.#isFromLink) return;
    const last = this.#replaced.pop();
    if (last !== undefined) this.#replaced.push({ ...last, isAnswer: false });
    if (!this.#showsLink) this.#store.saveReplacement(this.#replaced.at(-1));
    const keepsResult = this.#showsLink && this.#store.isSolved(this.#moves);
    this.#solved.add(this.#store.getProblemId(this.#moves));
    if (keepsResult) return;
    if (result?.id !== this.#id) storeItem(getCardSolvedKey(this.#id), "1");
    if (result !== undefined) storeItem(getCardSolvedKey(result.id), result.value);
  }

  #isOtherProblem(moves: Moves): boolean {
    return this.#store.getProblemId(moves) !== this.#store.getProblemId(this.#moves);
  }

  #resumeIfNew(moves: Moves): Moves {
    return this.#isOtherProblem(moves) ? this.#store.resume(moves) : moves;
  }

  #continuesLink(moves: Moves): boolean {
    return this.#isFromLink && !this.#store.isStart(moves) && !this.#isOtherProblem(moves);
  }

  #set(moves: Moves, isFromLink = this.#continuesLink(moves)): void {
    const store = this.#store;
    const hasOwnWork = store.loadOwn(moves).length > 0 || store.isSolved(moves);
    this.#showsLink = isFromLink || (this.#showsLink && hasOwnWork && !this.#isOtherProblem(moves));
    this.#isFromLink = isFromLink;
    this.#moves = moves;
    this.#isTouched = true;
    if (!this.#showsLink) {
      store.save(moves);
      store.saveReplacement(this.#replaced.at(-1));
    }
    for (const listener of this.#listeners) listener();
    if (this.#hasLink) this.#updateUrl();
  }

  /** Waits for a pause, because browsers limit history updates and a slider makes many moves. */
  #updateUrl(): void {
    clearTimeout(this.#urlTimer);
    const update = (): void =>
      history.replaceState(history.state, "", setLinkMoves(location.href, this.#id, this.#moves));
    this.#urlTimer = setTimeout(update, urlDelayMs);
  }
}
