/** Completes an unfinished word that's longer than its stem, as "replicatio" is. */
import { formatTable, listRows } from "./stored-table.ts";
import { toTerms } from "./terms.ts";

/** Returns a table of the words that their stems don't start with. A table's keys can't hold the space in "on call." */
export function storeWords(words: readonly string[]): string {
  const longer = words.flatMap((word) => {
    const [stem] = toTerms(word);
    const lowercase = word.toLowerCase();
    return stem?.startsWith(lowercase) === true || word.includes(" ") ? [] : lowercase;
  });
  // Sorted words compress better.
  return formatTable([...new Set(longer)].toSorted().map((word) => [word, ""]));
}

/** Returns the stems of the words that start with a prefix. */
export const completeWord = (tables: readonly string[], prefix: string): readonly string[] => [
  ...new Set(tables.flatMap((table) => listRows(table, prefix)).flatMap(([word]) => toTerms(word).slice(0, 1))),
];
