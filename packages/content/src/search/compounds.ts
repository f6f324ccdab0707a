import { findRow, formatTable } from "./stored-table.ts";
import { splitCamelCase, splitWords, toTerms } from "./terms.ts";

/** Shorter words join by accident: a server that won't come "back up" has nothing to do with backups. */
const pairPattern = /(?<!\p{L})(\p{L}{3,})[- ](?=(\p{L}{3,}))/gu;

/** Lists each two neighboring words' terms, with the term that they make as one word. */
const listPairs = (text: string): { joined: string; parts: string[] }[] =>
  [...text.toLowerCase().matchAll(pairPattern)].flatMap(([, ...words]) => {
    const parts = words.flatMap(toTerms);
    return parts.length < 2 ? [] : toTerms(words.join("")).map((joined) => ({ joined, parts }));
  });

/** Two tables. A row of `parts` has the index of the last heading with the pair, and the pair's terms. */
export interface StoredCompounds {
  readonly words: string;
  readonly parts: string;
}

export function storeCompounds(headings: readonly string[]): StoredCompounds {
  // "NotReady" is already indexed as two words. As a compound too, it would outrank every "Not Ready."
  const words = new Set(headings.flatMap(splitWords).flatMap(splitCamelCase).flatMap(toTerms));
  const pairs = headings.flatMap((heading, index) =>
    listPairs(heading).map(({ joined, parts }) => [joined, [index, ...parts].join(",")] as const),
  );
  return { words: formatTable([...words].map((term) => [term, ""])), parts: formatTable(new Map(pairs)) };
}

interface CompoundPart {
  readonly stored: StoredCompounds;
  /** The position of each heading's entry. */
  readonly positions: readonly number[];
}

/** Learns from headings which compounds are one word ("postmortem") and which are two ("health check"). */
export class Compounds {
  readonly #parts: readonly CompoundPart[];

  constructor(parts: readonly CompoundPart[]) {
    this.#parts = parts;
  }

  #isWord(term: string): boolean {
    return this.#parts.some(({ stored }) => findRow(stored.words, term) !== undefined);
  }

  /** Returns the terms that a query writes as two words and a heading writes as one, each with its parts. */
  findJoined(query: string): ReadonlyMap<string, readonly string[]> {
    const pairs = listPairs(query).filter(({ joined }) => this.#isWord(joined));
    return new Map(pairs.map(({ joined, parts }) => [joined, parts]));
  }

  /** Returns a term's parts, if headings only write it as two words. If they disagree, the last heading decides. */
  split(term: string): readonly string[] | undefined {
    if (this.#isWord(term)) return undefined;
    const splits = this.#parts.flatMap(({ stored, positions }) => {
      const [index, ...parts] = findRow(stored.parts, term)?.split(",") ?? [];
      return index === undefined ? [] : { position: positions[Number(index)]!, parts };
    });
    return splits.toSorted((a, b) => b.position - a.position)[0]?.parts;
  }
}
