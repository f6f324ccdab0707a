import SearchableMap from "minisearch/SearchableMap";
import { splitWords, toTerms } from "./terms.ts";

/** The usual BM25 constants: how fast repeats stop counting, and how much a text's length matters. */
const k1 = 1.2;
const b = 0.75;

/** The positions of the texts that have a term, in order, and its count in each. Arrays fill much faster than a Map. */
interface Postings {
  readonly positions: number[];
  readonly counts: number[];
}

/** The terms that count as one word of a query, each with a weight from 0 to 1. */
export type Alternatives = ReadonlyMap<string, number>;

interface Match {
  readonly position: number;
  readonly score: number;
  /** The alternative that matched best. */
  readonly term: string;
}

/** A `TermIndex` as JSON. `gaps` and `counts` have one list for each term. */
export interface StoredTerms {
  readonly terms: readonly string[];
  /** The differences between positions, which compress much better than the positions do. */
  readonly gaps: readonly number[][];
  readonly counts: readonly number[][];
  readonly words: readonly string[];
  readonly lengths: number[];
}

const toGaps = (positions: readonly number[]): number[] =>
  positions.map((position, index) => position - (positions[index - 1] ?? 0));

function toPositions(gaps: readonly number[]): number[] {
  let position = 0;
  return gaps.map((gap) => (position += gap));
}

/**
 * An inverted index with BM25 scores. MiniSearch's own scoring measures a text's length in distinct words, which ranks
 * long sections too high, so this uses only its term tree.
 */
export class TermIndex {
  readonly #terms = new Map<string, Postings>();
  /** The lowercase words that differ from their stems. */
  readonly #words: Set<string>;
  /** Stemming every occurrence of a word would dominate the indexing time. */
  readonly #postingsByWord = new Map<string, readonly Postings[]>();
  readonly #lengths: number[];
  #totalLength: number;

  /** Takes ownership of the stored arrays. */
  constructor(stored: StoredTerms = { terms: [], gaps: [], counts: [], words: [], lengths: [] }) {
    for (const [index, term] of stored.terms.entries())
      this.#terms.set(term, { positions: toPositions(stored.gaps[index]!), counts: stored.counts[index]! });
    this.#words = new Set(stored.words);
    this.#lengths = stored.lengths;
    this.#totalLength = stored.lengths.reduce((sum, length) => sum + length, 0);
  }

  toJSON(): StoredTerms {
    const postings = [...this.#terms.values()];
    return {
      terms: [...this.#terms.keys()],
      gaps: postings.map(({ positions }) => toGaps(positions)),
      counts: postings.map(({ counts }) => counts),
      words: [...this.#words],
      lengths: this.#lengths,
    };
  }

  /** Returns the postings of a new word's terms. */
  #addWord(word: string): readonly Postings[] {
    const terms = toTerms(word);
    if (terms[0] !== word.toLowerCase()) this.#words.add(word.toLowerCase());
    for (const term of terms) if (!this.#terms.has(term)) this.#terms.set(term, { positions: [], counts: [] });
    const lists = terms.map((term) => this.#terms.get(term)!);
    this.#postingsByWord.set(word, lists);
    return lists;
  }

  /** Adds one text. A word counts as many times as its field's weight. */
  add(fields: readonly (readonly [text: string, weight: number])[]): void {
    const position = this.#lengths.length;
    let length = 0;
    for (const [text, weight] of fields) {
      for (const word of splitWords(text)) {
        const lists = this.#postingsByWord.get(word) ?? this.#addWord(word);
        for (const { positions, counts } of lists) {
          if (positions.at(-1) === position) counts[counts.length - 1]! += weight;
          else {
            positions.push(position);
            counts.push(weight);
          }
        }
        length += lists.length * weight;
      }
    }
    this.#lengths.push(length);
    this.#totalLength += length;
  }

  has(term: string): boolean {
    return this.#terms.has(term);
  }

  /** Returns the term itself, or if no text has it, its completions and corrections. So "SLO" doesn't match "slow". */
  expand(term: string): readonly string[] {
    if (this.#terms.has(term) || /^\d/.test(term)) return [term];
    const maxEdits = term.length < 5 ? 0 : term.length < 8 ? 1 : 2;
    // Typos are rare in the first two characters, and a difference there usually makes another word.
    const start = term.slice(0, 2);
    const similar = new SearchableMap<true>();
    for (const other of this.#terms.keys()) if (other.startsWith(start)) similar.set(other, true);
    const spellings = [...similar.atPrefix(term).keys(), ...similar.fuzzyGet(term, maxEdits).keys()];
    if (spellings.length > 0) return [...new Set(spellings)];
    // An unfinished word can be longer than its stem, as "replicatio" is.
    const words = [...this.#words].filter((word) => word.startsWith(term));
    return [...new Set(words.flatMap((word) => toTerms(word).slice(0, 1)))];
  }

  /** Returns the inverse document frequency of the best alternatives. It's highest if no text has any. */
  getRarity(alternatives: Alternatives): number {
    const best = Math.max(...alternatives.values());
    const positions = [...alternatives].flatMap(([term, weight]) =>
      weight === best ? (this.#terms.get(term)?.positions ?? []) : [],
    );
    return this.toRarity(new Set(positions).size);
  }

  /** Returns the inverse document frequency of something that this many texts have. */
  toRarity(texts: number): number {
    return Math.log(1 + (this.#lengths.length - texts + 0.5) / (texts + 0.5));
  }

  /** Scores each text by its best alternative. A rare correction doesn't score higher than a common one. */
  score(alternatives: Alternatives): readonly Match[] {
    const maxRarity = this.getRarity(alternatives);
    const meanLength = this.#totalLength / this.#lengths.length;
    const matches = new Map<number, Match>();
    for (const [term, weight] of alternatives) {
      const { positions = [], counts = [] } = this.#terms.get(term) ?? {};
      const rarity = Math.min(maxRarity, this.toRarity(positions.length));
      for (const [index, position] of positions.entries()) {
        const count = counts[index]!;
        const saturation = (count * (k1 + 1)) / (count + k1 * (1 - b + (b * this.#lengths[position]!) / meanLength));
        const score = weight * rarity * saturation;
        if (score > (matches.get(position)?.score ?? 0)) matches.set(position, { position, score, term });
      }
    }
    return [...matches.values()];
  }
}
