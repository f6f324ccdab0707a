import { splitCamelCase, splitWords, toTerms } from "./terms.ts";

/** Shorter words join by accident: a server that won't come "back up" has nothing to do with backups. */
const pairPattern = /(?<!\p{L})(\p{L}{3,})[- ](?=(\p{L}{3,}))/gu;

/** Lists each two neighboring words' terms, with the term that they make as one word. */
const listPairs = (text: string): { joined: string; parts: string[] }[] =>
  [...text.toLowerCase().matchAll(pairPattern)].flatMap(([, ...words]) => {
    const parts = words.flatMap(toTerms);
    return parts.length < 2 ? [] : toTerms(words.join("")).map((joined) => ({ joined, parts }));
  });

export interface StoredCompounds {
  readonly words: readonly string[];
  readonly parts: readonly (readonly [joined: string, parts: readonly string[]])[];
}

/** Learns from headings which compounds are one word ("postmortem") and which are two ("health check"). */
export class Compounds {
  readonly #words: Set<string>;
  readonly #parts: Map<string, readonly string[]>;

  constructor(stored?: StoredCompounds) {
    this.#words = new Set(stored?.words);
    this.#parts = new Map(stored?.parts);
  }

  toJSON(): StoredCompounds {
    return { words: [...this.#words], parts: [...this.#parts] };
  }

  add(heading: string): void {
    // "NotReady" is already indexed as two words. As a compound too, it would outrank every "Not Ready."
    const words = splitWords(heading).flatMap(splitCamelCase);
    for (const term of words.flatMap(toTerms)) this.#words.add(term);
    for (const { joined, parts } of listPairs(heading)) this.#parts.set(joined, parts);
  }

  /** Returns the terms that a query writes as two words and a heading writes as one, each with its parts. */
  findJoined(query: string): ReadonlyMap<string, readonly string[]> {
    const pairs = listPairs(query).filter(({ joined }) => this.#words.has(joined));
    return new Map(pairs.map(({ joined, parts }) => [joined, parts]));
  }

  /** Returns a term's parts, if headings only write it as two words. */
  split(term: string): readonly string[] | undefined {
    return this.#words.has(term) ? undefined : this.#parts.get(term);
  }
}
