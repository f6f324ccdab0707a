import { TokenType } from "sucrase/dist/parser/tokenizer/types.js";
import { isTypeOnly, parseDeclaration } from "./parse-module.ts";
import type { Token } from "./parse-module.ts";

const { parenL, parenR, bracketL, bracketR, braceL, braceR, dollarBraceL, comma, semi, colon, eq, arrow } = TokenType;
const { _abstract, _override, _private, _protected, _public, _readonly, _return, _throw } = TokenType;

/** Type syntax that Sucrase doesn't mark as such. */
const typeSyntax = new Set([
  TokenType.nonNullAssertion,
  _abstract,
  _override,
  _private,
  _protected,
  _public,
  _readonly,
]);

const openers = new Set([parenL, bracketL, braceL, dollarBraceL]);
const closers = new Set([parenR, bracketR, braceR]);

/** Tokens that are followed by a whole expression, and tokens that end one. */
const expressionStarts = new Set([_return, _throw, eq, arrow, parenL, bracketL, comma, colon]);
const expressionEnds = new Set([semi, comma, ...closers]);

/** A line break after one of these words ends the statement. */
const restrictedWords = new Set(["return", "yield", "break", "continue", "async"]);

/**
 * Returns a module's code without comments, types, formatting, or the paths of the project's modules, for hashing. Two
 * modules with the same result behave the same, if they import the same code. The reverse isn't guaranteed: an unusual
 * reformatting only costs a rerun.
 */
export function normalizeCode(runtimeTokens: readonly Token[]): string {
  const all = runtimeTokens.filter(({ type }) => !typeSyntax.has(type));
  const tokens = dropRedundantParentheses(dropProjectPaths(dropTypeDeclarations(all)));
  const words = tokens.flatMap((token, index) => {
    const [previous, next] = [tokens[index - 1], tokens[index + 1]];
    if (isRedundantComma(previous, token, next)) return [];
    const word = token.type === TokenType.string ? token.text.replace(/^'([^"\\]*)'$/, '"$1"') : token.text;
    const isRestricted = restrictedWords.has(previous?.text ?? "") || word === "++" || word === "--";
    return isRestricted && token.startsLine && previous?.type !== semi && previous?.type !== braceL
      ? ["\n", word]
      : [word];
  });
  return JSON.stringify(words);
}

/** Drops `import type` and `export type` statements. */
function dropTypeDeclarations(tokens: readonly Token[]): readonly Token[] {
  const kept: Token[] = [];
  for (let index = 0; index < tokens.length; index += 1) {
    const declaration = parseDeclaration(tokens, index);
    if (declaration === undefined || !isTypeOnly(declaration.clause)) kept.push(tokens[index]!);
    else index = tokens[declaration.end]?.type === semi ? declaration.end : declaration.end - 1;
  }
  return kept;
}

/** Drops the specifiers that name the project's own modules. `CodeGraph` hashes the code that they lead to instead. */
function dropProjectPaths(tokens: readonly Token[]): readonly Token[] {
  const specifiers = new Set(
    tokens.flatMap((_, index) => {
      const declaration = parseDeclaration(tokens, index);
      return declaration !== undefined && /^(?:\.|@fieldbook\/)/.test(declaration.from) ? [declaration.end - 1] : [];
    }),
  );
  return tokens.filter((_, index) => !specifiers.has(index));
}

/** Trailing commas, and the commas that `type` specifiers leave behind in braces. Commas in an array can be holes. */
function isRedundantComma(previous: Token | undefined, token: Token, next: Token | undefined): boolean {
  if (token.type !== comma || previous === undefined || next === undefined) return false;
  if (next.type === bracketR) return previous.type !== comma && previous.type !== bracketL;
  return closers.has(next.type) || previous.type === braceL;
}

/** Drops the parentheses that a formatter adds around a long expression, and that a cast needs around a name. */
function dropRedundantParentheses(tokens: readonly Token[]): readonly Token[] {
  const dropped = new Set<number>();
  const open: { readonly start: number; hasComma: boolean }[] = [];
  for (const [index, { type }] of tokens.entries()) {
    if (openers.has(type)) open.push({ start: index, hasComma: false });
    else if (type === comma && open.length > 0) open.at(-1)!.hasComma = true;
    else if (closers.has(type)) {
      const { start, hasComma } = open.pop()!;
      if (type === parenR && !hasComma && isRedundantGroup(tokens, start, index)) dropped.add(start).add(index);
    }
  }
  // The expression continues the line that its parenthesis started on.
  return tokens.flatMap((token, index) =>
    dropped.has(index)
      ? []
      : [dropped.has(index - 1) ? { ...token, startsLine: tokens[index - 1]!.startsLine } : token],
  );
}

function isRedundantGroup(tokens: readonly Token[], start: number, end: number): boolean {
  const [before, first, after] = [tokens[start - 1], tokens[start + 1]!, tokens[end + 1]];
  if (before === undefined || after === undefined || !expressionStarts.has(before.type)) return false;
  if (end === start + 2 && first.type === TokenType.name) return true;
  // Without its parentheses, an object could be read as a block.
  return end > start + 1 && first.type !== braceL && expressionEnds.has(after.type);
}
