/** Finds the names in a query that splitting into words, stemming, or dropping stop words would lose. */
import { escapeRegExp } from "@fieldbook/kernel/internal";
import { stemmer } from "stemmer";
import { foldText, toTerms } from "./terms.ts";

export interface ExactName {
  readonly text: string;
  /** Matches the name in folded text. */
  readonly pattern: RegExp;
  readonly isWholeQuery: boolean;
}

const maxNames = 5;

/** Such as `retry-queue-drain`, `max_conn`, `db.internal`, `1.2.3`, `I/O`, `--force`, `.NET`, `@types`, or `C++`. */
const namePattern = /(?:(?<![^\s"`(])(?:--|[.@$#]))?\w+(?:(?:[-./&@]|::?)\w+)*(?:\+\+|#)?/g;

/** In "multi-region" or "pub/sub", the mark is only one way to spell two ordinary words. */
const isPlainWord = (name: string): boolean => /^(?:[a-z\d]+|[a-z]+-[a-z]+|[a-z]{3,}\/[a-z]{2,}|e\.g|i\.e)$/.test(name);

function toPattern(name: string, flags: string): RegExp {
  const source = escapeRegExp(name).replaceAll(/[-_]/g, "[-_]");
  return new RegExp(`(?<![A-Za-z\\d])${source}s?(?![A-Za-z\\d])`, flags);
}

export function listExactNames(input: string): readonly ExactName[] {
  const query = foldText(input);
  const tokens: readonly string[] = query.match(namePattern) ?? [];
  const names = [...new Set(tokens.map((token) => token.toLowerCase()))];
  const isWholeQuery = names.length === 1 && !/\p{L}/u.test(query.replaceAll(namePattern, ""));
  const isAllCaps = names.length > 3 && !/[a-z]/.test(query);
  const exact = names.flatMap((name) => {
    if (!isPlainWord(name) || (isWholeQuery && /[-/]/.test(name))) return { text: name, pattern: toPattern(name, "i") };
    if (!/^[a-z]{2,5}$/.test(name)) return [];
    const isUppercase = !isAllCaps && tokens.includes(name.toUpperCase()) && !tokens.includes(name);
    // "IT" isn't the stop word "it," and "IDS" isn't the plural of "ID."
    const isAcronym =
      toTerms(name).length === 0 ? isUppercase || isWholeQuery : isUppercase && isWholeQuery && stemmer(name) !== name;
    return isAcronym ? { text: name, pattern: toPattern(name.toUpperCase(), "") } : [];
  });
  return exact.slice(0, maxNames).map((name) => ({ ...name, isWholeQuery }));
}

export const isStopWord = (word: string): boolean => /^[a-z]+$/.test(word) && toTerms(word).length === 0;

/** Lists the stop words that a text writes as acronyms, such as "IT," in lowercase. */
export const listStopWordAcronyms = (text: string): readonly string[] =>
  (foldText(text).match(/(?<![A-Za-z\d])[A-Z]{2,5}(?=s?(?![A-Za-z\d]))/g) ?? [])
    .map((acronym) => acronym.toLowerCase())
    .filter(isStopWord);
