/** Writes an inverted index, which `TermIndex` reads. */
import { formatNumbers, formatTable, parseNumbers } from "./stored-table.ts";
import { splitWords, toTerms } from "./terms.ts";

/** A text's fields. A word counts as many times as its field's weight, which is a multiple of a quarter. */
export type WeightedText = readonly (readonly [text: string, weight: number])[];

/** The positions of the texts that have a term, in order, and its count in each. Arrays fill much faster than a Map. */
export interface Postings {
  readonly positions: number[];
  readonly counts: number[];
}

export interface StoredTerms {
  /** A table of each term's postings, in the order that the terms first appear. */
  readonly terms: string;
  /** Each text's weighted number of terms. */
  readonly lengths: string;
}

const quartersPerCount = 4;

/** Writes the gaps between positions. Most counts are 1, so a gap is doubled, and is only odd if a count follows. */
function formatPostings({ positions, counts }: Postings): string {
  const numbers: number[] = [];
  for (const [index, position] of positions.entries()) {
    const gap = position - (positions[index - 1] ?? 0);
    if (counts[index] === 1) numbers.push(2 * gap);
    else numbers.push(2 * gap + 1, counts[index]! * quartersPerCount);
  }
  return formatNumbers(numbers);
}

export function parsePostings(text: string): Postings {
  const numbers = parseNumbers(text);
  const postings: Postings = { positions: [], counts: [] };
  for (let index = 0, position = 0; index < numbers.length; index += 1) {
    const hasCount = numbers[index]! % 2 === 1;
    postings.positions.push((position += Math.floor(numbers[index]! / 2)));
    postings.counts.push(hasCount ? numbers[(index += 1)]! / quartersPerCount : 1);
  }
  return postings;
}

/** No position takes more characters than this. */
const maxDigits = 7;

export const parseFirstPosition = (text: string): number => Math.floor(parseNumbers(text.slice(0, maxDigits))[0]! / 2);

export const parseLengths = ({ lengths }: StoredTerms): readonly number[] =>
  parseNumbers(lengths).map((quarters) => quarters / quartersPerCount);

/** Returns the texts' index, and their distinct words as they're written. */
export function indexTerms(texts: readonly WeightedText[]): { stored: StoredTerms; words: readonly string[] } {
  const terms = new Map<string, Postings>();
  const postingsByWord = new Map<string, readonly Postings[]>();
  const addWord = (word: string): readonly Postings[] => {
    for (const term of toTerms(word)) if (!terms.has(term)) terms.set(term, { positions: [], counts: [] });
    const lists = toTerms(word).map((term) => terms.get(term)!);
    postingsByWord.set(word, lists);
    return lists;
  };
  const lengths = texts.map((fields, position) => {
    let length = 0;
    for (const [text, weight] of fields) {
      for (const word of splitWords(text)) {
        const lists = postingsByWord.get(word) ?? addWord(word);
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
    return length * quartersPerCount;
  });
  const rows = [...terms].map(([term, postings]) => [term, formatPostings(postings)] as const);
  return { stored: { terms: formatTable(rows), lengths: formatNumbers(lengths) }, words: [...postingsByWord.keys()] };
}
