import { getBrowserKey } from "../../shared/browser-work.ts";
import { deleteItem, loadItem, parseFields, storeItem } from "../../shared/storage.ts";
import { getCardSolvedKey, getMovesKey, joinMoves, splitMoves } from "./card-link.ts";
import type { Card, Moves } from "./card.ts";

/** A list of moves that a jump or a replay replaced, so that Undo can bring it back. */
export interface Replacement {
  readonly before: Moves;
  /** The new moves, joined. */
  readonly after: string;
  /** Whether the new moves came from "Show me". */
  readonly isAnswer: boolean;
  /** Whether the replaced moves were someone else's. Those are never stored. */
  readonly wasFromLink?: boolean;
}

const loadMoves = (id: string): Moves => splitMoves(loadItem(getMovesKey(id)) ?? "");

/** One card's stored moves. If the card has several problems, it also keeps the moves for each of them. */
export class CardStore {
  readonly #id: string;
  readonly #findProblem: Card["findProblem"];
  readonly #replacementKey: string;

  constructor(id: string, findProblem: Card["findProblem"]) {
    this.#id = id;
    this.#findProblem = findProblem;
    this.#replacementKey = getBrowserKey("setting", `undo:${id}`);
  }

  /** Returns the ID of the problem that these moves are for, or else the card's. */
  getProblemId(moves: Moves): string {
    return this.#findProblem?.(moves)?.id ?? this.#id;
  }

  loadLatest(): Moves {
    return loadMoves(this.#id);
  }

  /** Returns the reader's own moves for the same problem as `moves`. */
  loadOwn(moves: Moves): Moves {
    const [id, latest] = [this.getProblemId(moves), this.loadLatest()];
    return this.getProblemId(latest) === id ? latest : loadMoves(id);
  }

  /** If the moves only start a problem, continues it with the reader's own. */
  resume(moves: Moves): Moves {
    const own = this.#findProblem?.(moves)?.start.length === moves.length ? this.loadOwn(moves) : [];
    return own.length > 0 ? own : moves;
  }

  /** Whether the moves are empty, or only start a problem. */
  isStart(moves: Moves): boolean {
    return moves.length === (this.#findProblem?.(moves)?.start.length ?? 0);
  }

  isSolved(moves: Moves): boolean {
    return loadItem(getCardSolvedKey(this.getProblemId(moves))) !== undefined;
  }

  save(moves: Moves): void {
    // The latest moves can be from a release that didn't store them by problem.
    const latest = this.loadLatest();
    if (loadMoves(this.getProblemId(latest)).length === 0) this.#write(this.getProblemId(latest), latest);
    for (const id of new Set([this.getProblemId(moves), this.#id])) this.#write(id, moves);
  }

  loadReplacement(): Replacement | undefined {
    const { before, after, isAnswer } = parseFields(loadItem(this.#replacementKey));
    if (typeof before !== "string" || typeof after !== "string") return undefined;
    return { before: splitMoves(before), after, isAnswer: isAnswer === true };
  }

  saveReplacement(replacement: Replacement | undefined): void {
    if (replacement === undefined || replacement.wasFromLink === true) return deleteItem(this.#replacementKey);
    const { before, after, isAnswer } = replacement;
    storeItem(this.#replacementKey, JSON.stringify({ before: joinMoves(before), after, isAnswer }));
  }

  #write(id: string, moves: Moves): void {
    if (moves.length === 0) deleteItem(getMovesKey(id));
    else storeItem(getMovesKey(id), joinMoves(moves));
  }
}
