/** Stops Markdown from reading a command's asterisks and underscores as emphasis, which would drop them. */
import { isPartOfCommand } from "@fieldbook/content/discussion";
import type { Token } from "markdown-it";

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
