/** Stops Markdown from reading a command's asterisks and underscores as emphasis, which would drop them. */
import type { Token } from "markdown-it";

const getText = (token: Token | undefined): string => (token?.type === "text" ? token.content : "");

/**
 * Whether a pair of marks touches a name or a path, as in `2*3*4`, `__init__.py`, or `*.log tmp*`. Only ASCII counts,
 * because Chinese and Japanese have no spaces around emphasis.
 */
const isInCommand = (tokens: readonly Token[], open: number, close: number): boolean =>
  /[\w/.=]$/.test(getText(tokens[open - 1])) ||
  /^[./]\w/.test(getText(tokens[open + 1])) ||
  /^(?:[\w/]|\.\w)/.test(getText(tokens[close + 1]));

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
