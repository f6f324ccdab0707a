/** Compares a query's word order with a section's. This reads the text, so use it on sections that have the words. */
import { escapeRegExp } from "@fieldbook/kernel/internal";
import type { SearchEntry } from "./sections.ts";
import { normalizeWord, splitWords, unspacedLetter } from "./terms.ts";

export const toPhrase = (text: string): string =>
  ` ${splitWords(text)
    .flatMap((word) => (unspacedLetter.test(word) ? Array.from(word) : normalizeWord(word)))
    .join(" ")} `;

/** Returns the quoted phrases. In a sentence, one quoted word is usually a name, as in `relation "orders" is full`. */
export function listQuotes(query: string): readonly string[] {
  const isSentence = query.trim().split(/\s+/).length > 3;
  const quotes = query.match(/["“„«][^"“”„«»]+["“”»]/g) ?? [];
  return quotes.filter((quote) => !isSentence || /\s/.test(quote));
}

export const listFields = ({
  heading,
  text,
  code = "",
  questions = [],
  errors = [],
}: SearchEntry): readonly string[] => [heading, text, code, ...questions, ...errors];

export function hasQuote(entry: SearchEntry, quote: string): boolean {
  const phrase = toPhrase(quote);
  return listFields(entry).some((field) => toPhrase(field).includes(phrase));
}

/**
 * Returns a test for an unquoted query as it was typed. Case, hyphens, and a final plural don't matter. Other punctuation
 * does, so "Fastly is down" isn't in "Check where Fastly is. Down the page…"
 */
export function createPhraseTest(query: string): (entry: SearchEntry) => boolean {
  const source = escapeRegExp(query.trim().replace(/s?[.?!]*$/i, ""))
    .replaceAll(/[\s-]+/g, "[ -]+")
    .replaceAll(/['’]/g, "['’]");
  const pattern = new RegExp(String.raw`(?<!\w)${source}s?(?!\w)`, "i");
  return ({ heading, text, questions = [] }) => [heading, text, ...questions].some((field) => pattern.test(field));
}
