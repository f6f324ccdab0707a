import { applySteps } from "./transaction.ts";
import type { State, Step, Transaction } from "./transaction.ts";

/** Strongest first. Snapshot isolation and repeatable read are incomparable. */
export const isolations = [
  "strict serializable",
  "serializable",
  "snapshot isolation",
  "repeatable read",
  "read committed",
  "read uncommitted",
] as const;

export type Isolation = (typeof isolations)[number];

/** Steps of one transaction that happen atomically. */
export interface Piece {
  /** The transaction's index. */
  readonly transaction: number;
  /** The indexes of its steps. Empty for a rollback. */
  readonly steps: readonly number[];
}

export type IsolationVerdict =
  /** An order of pieces that explains every result. */
  | { readonly verdict: "holds"; readonly order: readonly Piece[] }
  | { readonly verdict: "violated" }
  | { readonly verdict: "unknown"; readonly message: string };

const maxSteps = 200_000;

/**
 * Checks whether an isolation level allows these transactions' results. It tries every order, so only pass a few
 * transactions.
 *
 * Each level determines how a transaction is split into atomic pieces. Some order of the pieces must explain every
 * result.
 *
 * - Serializable: one piece.
 * - Snapshot isolation: all reads, then all writes, with no conflicting write in between.
 * - Read committed: each read or count separately, then all writes together.
 * - Repeatable read: the same, but nobody may write a key it has read until it finishes.
 * - Read uncommitted: each write is separate too, and is visible immediately or later. Nobody else may write the same
 *   key until it finishes.
 * @example
 * checkIsolation(transactions, "snapshot isolation").verdict;
 * @see H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995
 */
export function checkIsolation(transactions: readonly Transaction[], level: Isolation): IsolationVerdict {
  const search = new PieceSearch(transactions, level);
  const order = search.run();
  if (order !== undefined) return { verdict: "holds", order };
  if (search.steps <= maxSteps) return { verdict: "violated" };
  return { verdict: "unknown", message: "No order was found within 200,000 steps. Check fewer transactions." };
}

class PieceSearch {
  steps = 0;
  readonly #transactions: readonly Transaction[];
  readonly #level: Isolation;

  constructor(transactions: readonly Transaction[], level: Isolation) {
    this.#transactions = transactions;
    this.#level = level;
  }

  run(): readonly Piece[] | undefined {
    const pieces = this.#transactions.map((transaction, index) =>
      splitIntoPieces(transaction, this.#level).map((steps): Piece => ({ transaction: index, steps })),
    );
    return this.#advance(pieces, [], new Map());
  }

  /** @param remaining Each transaction's remaining pieces. */
  #advance(
    remaining: readonly (readonly Piece[])[],
    order: readonly Piece[],
    state: State,
  ): readonly Piece[] | undefined {
    if (remaining.every((pieces) => pieces.length === 0)) return order;
    for (const index of this.#chronological(remaining, order)) {
      const pieces = remaining[index]!;
      for (const piece of this.#next(pieces)) {
        if (!this.#canRunNext(piece, remaining, order)) continue;
        if ((this.steps += 1) > maxSteps) return undefined;
        const after =
          piece.steps.length === 0
            ? this.#undoWrites(index, order)
            : applySteps(state, this.#transactions[index]!, piece.steps);
        if (after === undefined) continue;
        const rest = remaining.with(
          index,
          pieces.filter((item) => item !== piece),
        );
        const found = this.#advance(rest, [...order, piece], after);
        if (found !== undefined) return found;
      }
    }
    return undefined;
  }

  /** Tries transactions in chronological order, so that the order found is the least surprising one. */
  #chronological(remaining: readonly (readonly Piece[])[], order: readonly Piece[]): readonly number[] {
    const getTime = (index: number): number => {
      const { called, returned } = this.#transactions[index]!;
      return order.some(({ transaction }) => transaction === index) ? returned : called;
    };
    return [...remaining.keys()].toSorted((a, b) => getTime(a) - getTime(b));
  }

  /** Returns the next piece. An uncommitted write may become visible late, so the next read can also go first. */
  #next(pieces: readonly Piece[]): readonly Piece[] {
    const first = pieces.slice(0, 1);
    if (this.#level !== "read uncommitted") return first;
    const read = pieces.find((piece) => this.#writtenKeys(piece).length === 0);
    return read === undefined || read === pieces[0] || read.steps.length === 0 ? first : [...first, read];
  }

  #canRunNext(piece: Piece, remaining: readonly (readonly Piece[])[], order: readonly Piece[]): boolean {
    const { called } = this.#transactions[piece.transaction]!;
    const writtenKeys = this.#writtenKeys(piece);
    const isFinished = (transaction: number): boolean => remaining[transaction]!.length === 0;
    switch (this.#level) {
      case "strict serializable":
        return this.#transactions.every(({ returned }, index) => isFinished(index) || returned >= called);
      case "serializable":
      case "read committed":
        return true;
      case "snapshot isolation": {
        const read = order.findIndex(({ transaction }) => transaction === piece.transaction);
        return read < 0 || !order.slice(read + 1).some((item) => overlaps(writtenKeys, this.#writtenKeys(item)));
      }
      case "repeatable read":
      case "read uncommitted": {
        const locking = this.#level === "repeatable read" ? "read" : "write";
        return !order.some(
          (item) =>
            item.transaction !== piece.transaction &&
            !isFinished(item.transaction) &&
            overlaps(writtenKeys, this.#listKeys(item, locking)),
        );
      }
    }
  }

  #writtenKeys(piece: Piece): readonly string[] {
    return this.#listKeys(piece, "write");
  }

  #listKeys({ transaction, steps }: Piece, kind: Step["f"]): readonly string[] {
    return steps.flatMap((position) => {
      const { f, key } = this.#transactions[transaction]!.steps[position]!;
      return f === kind ? [key] : [];
    });
  }

  /** Computes the state as if this transaction, and any that rolled back earlier, had never written. */
  #undoWrites(aborted: number, order: readonly Piece[]): State {
    const undone = new Set([
      aborted,
      ...order.filter(({ steps }) => steps.length === 0).map((item) => item.transaction),
    ]);
    const writes = order
      .filter(({ transaction }) => !undone.has(transaction))
      .flatMap(({ transaction, steps }) => steps.map((position) => this.#transactions[transaction]!.steps[position]!))
      .filter(({ f }) => f === "write");
    return new Map(writes.map(({ key, value }) => [key, value]));
  }
}

/** Splits a transaction into pieces. An aborted transaction only has pieces if others can see its writes. */
function splitIntoPieces({ steps, aborted = false }: Transaction, level: Isolation): readonly (readonly number[])[] {
  const all = [...steps.keys()];
  const toSingletons = (positions: readonly number[]): readonly (readonly number[])[] =>
    positions.map((position) => [position]);
  if (level === "read uncommitted") return [...toSingletons(all), ...(aborted ? [[]] : [])];
  if (aborted) return [];
  const reads = all.filter((position) => steps[position]!.f !== "write");
  const writes = all.filter((position) => steps[position]!.f === "write");
  const pieces =
    level === "strict serializable" || level === "serializable"
      ? [all]
      : [...(level === "snapshot isolation" ? [reads] : toSingletons(reads)), writes];
  return pieces.filter((piece) => piece.length > 0);
}

const overlaps = (a: readonly string[], b: readonly string[]): boolean => a.some((item) => b.includes(item));
