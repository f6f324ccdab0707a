import { diffWords } from "@fieldbook/content/discussion";
import { UserError } from "../../terminal.ts";

const segmenter = new Intl.Segmenter("en", { granularity: "word" });

/**
 * Whether a suggestion restates the quote from end to end: it keeps every use of the quote's first word, last word, and
 * final punctuation, or it repeats the quote with one word swapped.
 */
function coversQuote(quote: string, suggestion: string): boolean {
  const split = (text: string) => [...segmenter.segment(text)].filter(({ segment }) => segment.trim() !== "");
  const [before, after] = [split(quote), split(suggestion)];
  const words = before.filter(({ isWordLike }) => isWordLike);
  const swapped = before.filter(({ segment }, index) => segment !== after[index]?.segment);
  if (words.length > 2 && before.length === after.length && swapped.length <= 1) return true;
  return [words[0], words.at(-1), before.at(-1)].every((end) => {
    const isSame = ({ segment }: Intl.SegmentData): boolean => segment === end?.segment;
    return after.filter(isSame).length >= before.filter(isSame).length;
  });
}

/** Names the words that a replacement removes, which are easy to miss in a long line. Empty if there are none. */
export function describeRemovals(quote: string, replacement: string): string {
  const removed = diffWords(quote, replacement).filter(({ kind, text }) => kind === "removed" && text.trim() !== "");
  return removed.length === 0
    ? ""
    : `It removes ${removed.map(({ text }) => JSON.stringify(text.trim())).join(", ")}.\n`;
}

/**
 * Returns the text that replaces a thread's whole quote. A thread doesn't store which words its author selected, and a
 * suggestion may be meant for only those, so one that doesn't cover the quote needs `--replace`.
 *
 * @param part The part of the quote that the suggestion replaces.
 * @throws UserError
 */
export function completeSuggestion(quote: string, suggestion: string, part: string | undefined): string {
  const texts = `\n  Quoted:    ${JSON.stringify(quote)}\n  Suggested: ${JSON.stringify(suggestion)}\n`;
  if (part === undefined) {
    if (coversQuote(quote, suggestion)) return suggestion;
    throw new UserError(
      `The suggestion may be meant for only part of the quoted text.${texts}Pass --replace with the words that it replaces, or with the whole quote.`,
    );
  }
  const pieces = quote.split(part);
  if (part !== "" && pieces.length === 2) return pieces.join(suggestion.trim());
  throw new UserError(
    `--replace has to match the quoted text exactly once.${texts}Copy the words from it, or edit the page by hand.`,
  );
}
