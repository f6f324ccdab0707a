import SearchableMap from "minisearch/SearchableMap";
import { findRow, listRows } from "./stored-table.ts";
import { parseFirstPosition, parseLengths, parsePostings } from "./stored-terms.ts";
import type { Postings, StoredTerms } from "./stored-terms.ts";
import { completeWord } from "./unfinished-words.ts";

/** The usual BM25 constants: how fast repeats stop counting, and how much a text's length matters. */
const k1 = 1.2;
const b = 0.75;

/** A worker lives as long as its page, and each keystroke looks up new terms. */
const maxCachedTerms = 1_000;

/** The terms that count as one word of a query, each with a weight from 0 to 1. */
export type Alternatives = ReadonlyMap<string, number>;

interface Match {
  readonly position: number;
  readonly score: number;
  /** The alternative that matched best. */
  readonly term: string;
}

interface TermPart {
  readonly stored: StoredTerms;
  /** The position in the whole index of each of the part's texts, in ascending order. */
  readonly positions: readonly number[];
}

/**
 * An inverted index with BM25 scores. It sums its parts' statistics, so a score doesn't depend on how the texts are split.
 * MiniSearch's own scoring measures a text's length in distinct words, which ranks long sections too high, so this uses
 * only its term tree.
 */
export class TermIndex {
  readonly #parts: readonly TermPart[];
  readonly #words: readonly string[];
  readonly #lengths: Float64Array;
  readonly #meanLength: number;
  readonly #postings = new Map<string, Postings>();

  /** @param words Tables from `storeWords`. */
  constructor(parts: readonly TermPart[], words: readonly string[] = []) {
    this.#parts = parts;
    this.#words = words;
    const lengths = new Float64Array(parts.reduce((sum, { positions }) => sum + positions.length, 0));
    for (const { stored, positions } of parts)
      parseLengths(stored).forEach((length, index) => (lengths[positions[index]!] = length));
    this.#lengths = lengths;
    this.#meanLength = lengths.reduce((sum, length) => sum + length, 0) / lengths.length;
  }

  #getPostings(term: string): Postings {
    const cached = this.#postings.get(term);
    if (cached !== undefined) return cached;
    const counts = new Map<number, number>();
    for (const { stored, positions } of this.#parts) {
      const own = parsePostings(findRow(stored.terms, term) ?? "");
      own.positions.forEach((position, index) => counts.set(positions[position]!, own.counts[index]!));
    }
    const positions = [...Uint32Array.from(counts.keys()).toSorted()];
    const postings = { positions, counts: positions.map((position) => counts.get(position)!) };
    if (this.#postings.size >= maxCachedTerms) this.#postings.clear();
    this.#postings.set(term, postings);
    return postings;
  }

  /** Returns the positions of the texts that have a term, in order. */
  find(term: string): readonly number[] {
    return this.#getPostings(term).positions;
  }

  has(term: string): boolean {
    return this.find(term).length > 0;
  }

  /** Lists the terms with a prefix in the order that they first appear, which breaks ties the same way for any split. */
  #listTerms(prefix: string): ReadonlySet<string> {
    const found = this.#parts.flatMap(({ stored, positions }) =>
      listRows(stored.terms, prefix).map(([term, row]) => ({ term, first: positions[parseFirstPosition(row)]! })),
    );
    return new Set(found.toSorted((left, right) => left.first - right.first).map(({ term }) => term));
  }

  /** Returns the term itself, or if no text has it, its completions and corrections. So "SLO" doesn't match "slow". */
  expand(term: string): readonly string[] {
    if (this.has(term) || /^\d/.test(term)) return [term];
    const maxEdits = term.length < 5 ? 0 : term.length < 8 ? 1 : 2;
    const similar = new SearchableMap<true>();
    // Typos are rare in the first two characters, and a difference there usually makes another word.
    for (const other of this.#listTerms(term.slice(0, 2))) similar.set(other, true);
    const spellings = [...similar.atPrefix(term).keys(), ...similar.fuzzyGet(term, maxEdits).keys()];
    if (spellings.length > 0) return [...new Set(spellings)];
    return completeWord(this.#words, term).toSorted(
      (left, right) => (this.find(left)[0] ?? 0) - (this.find(right)[0] ?? 0) || (left < right ? -1 : 1),
    );
  }

  /** Returns the inverse document frequency of the best alternatives. It's highest if no text has any. */
  getRarity(alternatives: Alternatives): number {
    const best = Math.max(...alternatives.values());
    const lists = [...alternatives].flatMap(([term, weight]) => (weight === best ? [this.find(term)] : []));
    return this.toRarity(lists.length === 1 ? lists[0]!.length : new Set(lists.flat()).size);
  }

  /** Returns the inverse document frequency of something that this many texts have. */
  toRarity(texts: number): number {
    return Math.log(1 + (this.#lengths.length - texts + 0.5) / (texts + 0.5));
  }

  /** Scores each text by its best alternative. A rare correction doesn't score higher than a common one. */
  score(alternatives: Alternatives): readonly Match[] {
    const maxRarity = this.getRarity(alternatives);
    const matches = new Map<number, Match>();
    for (const [term, weight] of alternatives) {
      const { positions, counts } = this.#getPostings(term);
      const rarity = Math.min(maxRarity, this.toRarity(positions.length));
      positions.forEach((position, index) => {
        const count = counts[index]!;
        const lengthFactor = 1 - b + (b * this.#lengths[position]!) / this.#meanLength;
        const score = weight * rarity * ((count * (k1 + 1)) / (count + k1 * lengthFactor));
        if (score > (matches.get(position)?.score ?? 0)) matches.set(position, { position, score, term });
      });
    }
    return [...matches.values()];
  }
}
