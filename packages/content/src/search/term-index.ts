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

/**
 * An inverted index with BM25 scores. MiniSearch's own scoring measures a text's length in distinct words, which ranks
 * long sections too high, so this uses only its term tree.
 */
export class TermIndex {
  readonly #terms = new SearchableMap<Postings>();
  /** Stemming every occurrence of a word would dominate the indexing time. */
  readonly #postingsByWord = new Map<string, readonly Postings[]>();
  readonly #lengths: number[] = [];
  #totalLength = 0;

  /** Adds one text. A word counts as many times as its field's weight. */
  add(fields: readonly (readonly [text: string, weight: number])[]): void {
    const position = this.#lengths.length;
    let length = 0;
    for (const [text, weight] of fields) {
      for (const word of splitWords(text)) {
        let lists = this.#postingsByWord.get(word);
        if (lists === undefined) {
          lists = toTerms(word).map((term) => this.#terms.fetch(term, () => ({ positions: [], counts: [] })));
          this.#postingsByWord.set(word, lists);
        }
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
    const corrections = [...this.#terms.fuzzyGet(term, maxEdits).keys()].filter((other) =>
      other.startsWith(term.slice(0, 2)),
    );
    const spellings = [...this.#terms.atPrefix(term).keys(), ...corrections];
    if (spellings.length > 0) return [...new Set(spellings)];
    // An unfinished word can be longer than its stem, as "replicatio" is.
    const words = [...this.#postingsByWord.keys()].filter((word) => word.toLowerCase().startsWith(term));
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
