import { TokenType } from "sucrase/dist/parser/tokenizer/types.js";
import { listRuntimeTokens } from "./parse-module.ts";

const { parenL, parenR, bracketL, bracketR, braceL, braceR, dollarBraceL, colon, arrow, string } = TokenType;
const openers = new Set([parenL, bracketL, braceL, dollarBraceL]);
const closers = new Set([parenR, bracketR, braceR]);

/** Lists the IDs that a module may define. It's much faster than parsing the module. */
export const listMentionedIds = (text: string): readonly string[] =>
  [...text.matchAll(/\bid\s*:\s*["']([^"']*)["']/g)].map((match) => match[1]!);

/**
 * Lists the `id` strings of a module's outermost object literals. An object inside another object or an array is only
 * part of a definition, such as a system's property, so its ID doesn't count.
 *
 * @throws SyntaxError with the file and line
 */
export function listDefinedIds(text: string, path: string): readonly string[] {
  const tokens = listRuntimeTokens(text, path);
  const open: ("array" | "object" | "other")[] = [];
  const ids: string[] = [];
  for (const [index, { type, text: word }] of tokens.entries()) {
    if (openers.has(type)) {
      const previous = tokens[index - 1]?.type;
      const isObject = type === braceL && previous !== parenR && previous !== arrow;
      open.push(isObject ? "object" : type === bracketL ? "array" : "other");
    } else if (closers.has(type)) open.pop();
    else if (word === "id" && tokens[index + 1]?.type === colon && tokens[index + 2]?.type === string) {
      const isOutermost = open.at(-1) === "object" && open.slice(0, -1).every((kind) => kind === "other");
      if (isOutermost) ids.push(tokens[index + 2]!.text.slice(1, -1));
    }
  }
  return ids;
}
