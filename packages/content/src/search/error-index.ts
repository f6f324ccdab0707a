import { unspacedLetter } from "./terms.ts";

/** A part of a message that differs each time, such as `<table>`. */
const variablePattern = /<[\w -]+>/;

/** A path or an ID can split into many words, but a variable part shouldn't span a whole log. */
const maxVariableWords = 40;
const minTruncatedWords = 4;

const unspacedLetters = new RegExp(unspacedLetter, "gu");

/** Ignores case, punctuation, and a JSON log's escapes. Digits are separate words, so `<n>ms` matches "30ms". */
const toWords = (text: string): string[] =>
  text
    .replaceAll(/\\(?:[nrt]|u[\da-fA-F]{4})/g, " ")
    .normalize("NFKC")
    .replaceAll(unspacedLetters, " $& ")
    .toLowerCase()
    .match(/\p{L}+|\p{N}+/gu) ?? [];

export const removeVariables = (message: string): string => message.split(variablePattern).join(" ");

interface FixedWord {
  readonly word: string;
  /** How many words may come between the previous fixed word and this one. */
  readonly maxGap: number;
}

/**
 * Returns how many of a message's fixed words the pasted text has, or zero if it's a different message. The text may
 * stop halfway, but not go on differently: "due to user request" isn't "due to lock timeout".
 */
function countMatch(fixed: readonly FixedWord[], pasted: readonly string[]): number {
  let ends = pasted.flatMap((word, index) => (word === fixed[0]?.word ? [index + 1] : []));
  let truncated = 0;
  for (let count = 1; count < fixed.length && ends.length > 0; count += 1) {
    if (ends.includes(pasted.length) && count >= Math.max(minTruncatedWords, fixed.length / 2)) truncated = count;
    const { word, maxGap } = fixed[count]!;
    const previous = new Set(ends);
    let limit = -1;
    ends = [];
    for (const [index, other] of pasted.entries()) {
      if (previous.has(index)) limit = index + maxGap;
      if (other === word && index <= limit) ends.push(index + 1);
    }
  }
  return ends.length > 0 ? fixed.length : truncated;
}

/** Recognizes known error messages in pasted text, whatever surrounds them. */
export class ErrorIndex<Owner> {
  readonly #errors: { owner: Owner; message: string; fixed: readonly FixedWord[] }[] = [];

  add(owner: Owner, message: string): void {
    const fixed = message
      .split(variablePattern)
      .flatMap((part) => toWords(part).map((word, index) => ({ word, maxGap: index === 0 ? maxVariableWords : 0 })));
    this.#errors.push({ owner, message, fixed });
  }

  /** Returns each owner's best message in the text. The longest match comes first, since it's the most specific. */
  find(text: string): ReadonlyMap<Owner, string> {
    const pasted = toWords(text);
    const matches = this.#errors
      .map((error) => ({ ...error, count: countMatch(error.fixed, pasted) }))
      .filter(({ count }) => count > 0)
      .toSorted((a, b) => b.count - a.count || a.fixed.length - b.fixed.length);
    const found = new Map<Owner, string>();
    for (const { owner, message } of matches) if (!found.has(owner)) found.set(owner, message);
    return found;
  }
}
