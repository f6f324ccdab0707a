import { escapeRegExp } from "@fieldbook/kernel/internal";

/** The book uses curly apostrophes, but people type straight ones. */
export const normalizeApostrophes = (text: string): string => text.replaceAll(/[‘’ʼ]/g, "'");

const normalize = (text: string): string =>
  normalizeApostrophes(text)
    .replaceAll(/["“”„«»]/g, " ")
    .replaceAll(/\s+/g, " ")
    .trim()
    .toLowerCase();

/** Compiling a Unicode pattern is slow, and this rules out most terms without one. */
const hasLetters = (text: string, term: string): boolean =>
  (term.toLowerCase().match(/[a-z\d]+/g) ?? []).every((letters) => text.toLowerCase().includes(letters));

/** Whether `term` appears as a whole word or phrase. */
export const containsWord = (text: string, term: string): boolean =>
  hasLetters(text, term) &&
  new RegExp(
    `(?<![\\p{L}\\p{N}])${escapeRegExp(normalizeApostrophes(term)).replaceAll(" ", "\\s+")}(?![\\p{L}\\p{N}])`,
    "iu",
  ).test(normalizeApostrophes(text));

/** The minimum length for prefix matching. Shorter words match unrelated ones, such as "SLO" and "slowest". */
const minPrefixLength = 5;

/** Strips spaces, hyphens, and apostrophes, so that "postmortem", "post-mortem", and "post mortem" all match. */
const stripSeparators = (words: string): string => normalizeApostrophes(words).replaceAll(/[\s'-]/g, "");

interface Searchable {
  readonly typed: readonly string[];
  readonly url: string;
}

/** Whether the whole query is one of a result's keywords. */
export function isExactKeyword({ typed }: Searchable, query: string): boolean {
  const normalized = stripSeparators(normalize(query));
  return normalized !== "" && typed.some((word) => [word, `${word}s`].map(stripSeparators).includes(normalized));
}

/** Returns keyword results, with exact matches before prefix matches. */
export function findKeywordResults<Result extends Searchable>(
  results: readonly Result[],
  query: string,
): readonly Result[] {
  const text = normalize(query);
  if (text === "") return [];
  const exact = results.filter((result) => isExactKeyword(result, text));
  // Results that cover more of the query rank higher.
  const score = ({ typed }: Result): number =>
    Math.max(
      0,
      ...typed.map((word) =>
        containsWord(text, word)
          ? word.length
          : text.length >= minPrefixLength && normalizeApostrophes(word).startsWith(text)
            ? text.length
            : 0,
      ),
    );
  const partial = results.filter((result) => score(result) > 0).toSorted((a, b) => score(b) - score(a));
  const matches = [...exact, ...partial];
  return matches.filter(({ url }, index) => matches.findIndex((other) => other.url === url) === index);
}
