/** Stops Markdown from dropping a command's asterisks and underscores as emphasis, or its backslashes as escapes. */
import { isPartOfCommand } from "@fieldbook/content/discussion";
import type { StateInline, Token } from "markdown-it";

/** Only text can be part of a name. Anything else, such as a line break or a link's end, separates words. */
const toText = ({ type, content }: Token): string => (type === "text" ? content : "\u{FFFC}");

function isInCommand(tokens: readonly Token[], open: number, close: number): boolean {
  const read = (start: number, end: number): string => tokens.slice(Math.max(0, start), end).map(toText).join("");
  return isPartOfCommand({
    before: read(open - 2, open),
    mark: tokens[open]!.markup,
    inner: read(open + 1, close),
    after: read(close + 1, close + 3),
  });
}

/** Turns those marks back into text, in place. */
export function keepCommandMarks(tokens: readonly Token[]): void {
  const openings: number[] = [];
  for (const [index, token] of tokens.entries()) {
    if (token.tag !== "em" && token.tag !== "strong") continue;
    if (token.nesting === 1) {
      openings.push(index);
      continue;
    }
    const open = openings.pop()!;
    if (!isInCommand(tokens, open, index)) continue;
    for (const mark of [tokens[open]!, token]) Object.assign(mark, { type: "text", content: mark.markup });
  }
}

/** How far to look on each side of a backslash, which keeps parsing linear. */
const maxWordLength = 260;

const escapes = /\\[!-/:-@[-`{-~]/g;

/** Whether a word has a backslash that escapes nothing, as in `C:\tmp\*.log`, or starts at a drive, as in `C:\*.log`. */
const hasLiteralBackslashes = (word: string): boolean =>
  /\\[\p{L}\p{N}]/u.test(word.replaceAll(escapes, " ")) || /^\W*[a-z]:\\(?!\\)/i.test(word);

/** Whether Markdown could read a character as markup. Some only matter at the start of a line, as in `1\. `. */
const isMarkup = (char: string, before: string): boolean =>
  /[\\`*_[\]<>|~&#]/.test(char) || (/[-+=.)]/.test(char) && /(?:^|\n)\d*$/.test(before));

/** An inline rule that shows an escape as it was typed if it's in a path, or isn't needed, as in `-exec rm {} \;`. */
export function keepCommandBackslash(state: StateInline, isSilent: boolean): boolean {
  const { src, pos, posMax } = state;
  if (src[pos] !== "\\") return false;
  const pair = src.slice(pos, Math.min(posMax, pos + 2));
  if (pair.search(escapes) !== 0) return false;
  const [before, after] = [src.slice(Math.max(0, pos - maxWordLength), pos), src.slice(pos, pos + maxWordLength)];
  const word = before.split(/\s/).at(-1)! + after.split(/\s/)[0]!;
  if (isMarkup(pair[1]!, before) && !hasLiteralBackslashes(word)) return false;
  if (!isSilent) state.pending += pair;
  state.pos += pair.length;
  return true;
}
