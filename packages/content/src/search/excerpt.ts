import type { SearchHit } from "./search-hit.ts";
import { splitWords, toTerms, unspacedLetter, wordPattern } from "./terms.ts";

export interface ExcerptPart {
  readonly text: string;
  readonly isMatch: boolean;
}

const maxLength = 200;
const capturedWord = new RegExp(`(${wordPattern.source})`, "u");

/** A run of Chinese or Japanese can be a whole sentence, so only its matching letters are marked. */
const markLetters = (run: string, terms: readonly string[]): ExcerptPart[] =>
  Array.from(run).map((text, index, letters) => {
    const spellings = [text, `${letters[index - 1] ?? ""}${text}`, `${text}${letters[index + 1] ?? ""}`];
    return { text, isMatch: spellings.some((spelling) => terms.includes(spelling)) };
  });

/** Returns an answer's or an override's first paragraph, or else the best-matching sentence, split at the matching words. */
export function findExcerpt({ entry, terms, names = [] }: SearchHit): readonly ExcerptPart[] {
  const findTerms = (text: string): string[] => [
    ...splitWords(text)
      .flatMap(toTerms)
      .filter((term) => terms.includes(term)),
    ...names.filter((name) => name.test(text)).map(String),
  ];
  const markMatches = (text: string): readonly ExcerptPart[] =>
    text
      .split(capturedWord)
      .flatMap((part) =>
        unspacedLetter.test(part) ? markLetters(part, terms) : { text: part, isMatch: findTerms(part).length > 0 },
      );
  // Any other part of an answer may be an exception that reverses its advice. But a result that's labeled with the
  // company's name has to show what the company wrote, even if that's further down.
  const { lead = "", change = "" } = entry;
  const opening = lead.includes(change) ? lead : [lead, change].filter(Boolean).join(" … ");
  if (opening !== "") return markMatches(opening);
  // Code is a last resort, for a word that only appears there.
  const { text: prose, code = "" } = entry;
  const source = findTerms(code).length > 0 && findTerms(prose).length === 0 ? code : prose;
  const sentences = source.split(/(?<=[.?!]) |(?<=[。？！])|\n/);
  const counts = sentences.map((sentence) => new Set(findTerms(sentence)).size);
  const best = counts.indexOf(counts.reduce((a, b) => Math.max(a, b)));
  let text = sentences
    .slice(best, best + 2)
    .join(" ")
    .replaceAll(/\s+/g, " ")
    .trim();
  const first = [...text.matchAll(wordPattern)].find(([word]) => findTerms(word).length > 0)?.index ?? 0;
  if (first > maxLength * 0.75)
    text = `…${text.slice(first - maxLength / 4, first).replace(/^\S* /, "")}${text.slice(first)}`;
  if (text.length > maxLength) text = `${text.slice(0, maxLength).replace(/ \S*$/, "")}…`;
  return markMatches(text);
}
