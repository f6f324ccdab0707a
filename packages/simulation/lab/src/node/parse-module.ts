// Sucrase is already in the npm package, and a second parser would push the archive over its size limit.
import { parse } from "sucrase/dist/parser/index.js";
import { TokenType } from "sucrase/dist/parser/tokenizer/types.js";

const { _import: importKeyword, _export: exportKeyword, _as: asKeyword } = TokenType;

/** The tokens that can appear outside the braces of an import or re-export clause. */
const clauseTokens = new Set([TokenType.name, TokenType.star, TokenType.comma, TokenType.braceL, asKeyword]);

interface Import {
  readonly from: string;
  /** The imported names, or undefined if the whole module is imported. */
  readonly names: readonly string[] | undefined;
}

/** A module's static runtime dependencies. Type-only imports and exports are omitted. */
export interface ModuleLinks {
  readonly imports: readonly Import[];
  /** Named re-exports, keyed by exported name. */
  readonly reexports: ReadonlyMap<string, { readonly from: string; readonly name: string }>;
  /** The specifiers of `export *` statements. */
  readonly starExports: readonly string[];
  /** Whether the module contains anything besides imports, re-exports, and types. */
  readonly hasCode: boolean;
}

export interface Token {
  readonly type: TokenType;
  readonly text: string;
  /** Whether a line break precedes it. */
  readonly startsLine: boolean;
}

/** An import or re-export, such as `import { a as b } from "./a.ts"`. */
interface Declaration {
  readonly isImport: boolean;
  /** The tokens between the keyword and `from`. */
  readonly clause: readonly Token[];
  readonly from: string;
  /** The index of the first token after the specifier. */
  readonly end: number;
}

/**
 * Parses the imports and re-exports of a JavaScript or TypeScript module.
 *
 * @throws SyntaxError with the file and line
 */
export const parseModule = (text: string, path: string): ModuleLinks => {
  if (parsed.get(path)?.text !== text) parsed.set(path, { text, links: findLinks(listRuntimeTokens(text, path)) });
  return parsed.get(path)!.links;
};

/** The latest parse of each path, because finding one claim's experiment reads every claims file. */
const parsed = new Map<string, { readonly text: string; readonly links: ModuleLinks }>();

/** Finds the imports and re-exports in a module's tokens. */
export function findLinks(tokens: readonly Token[]): ModuleLinks {
  const imports: Import[] = [];
  const reexports = new Map<string, { from: string; name: string }>();
  const starExports: string[] = [];
  let hasCode = false;
  for (let index = 0; index < tokens.length;) {
    const declaration = parseDeclaration(tokens, index);
    hasCode ||= declaration === undefined && tokens[index]!.type !== TokenType.semi;
    index = declaration?.end ?? index + 1;
    if (declaration === undefined || isTypeOnly(declaration.clause)) continue;
    const { isImport, clause, from } = declaration;
    const bindings = parseNamedBindings(clause);
    if (isImport) imports.push({ from, names: bindings?.map(({ name }) => name) });
    else if (bindings !== undefined) for (const { name, alias } of bindings) reexports.set(alias, { from, name });
    else if (clause.length === 1) starExports.push(from);
    else {
      // `export * as name` builds an object from the whole module.
      imports.push({ from, names: undefined });
      hasCode = true;
    }
  }
  return { imports, reexports, starExports, hasCode };
}

/**
 * Returns the module's tokens, without comments and type annotations.
 *
 * @throws SyntaxError with the file and line
 */
export function listRuntimeTokens(text: string, path: string): readonly Token[] {
  try {
    return parse(text, false, true, false)
      .tokens.filter(({ type, isType }) => !isType && type !== TokenType.eof)
      .map(({ type, start, end }, index, all) => ({
        type,
        text: text.slice(start, end),
        startsLine: text.slice(all[index - 1]?.end ?? start, start).includes("\n"),
      }));
  } catch (cause) {
    throw new SyntaxError(`Can't read the imports of ${path}: ${(cause as Error).message}`, { cause });
  }
}

/** Reads the import or re-export that starts at this token, if there is one. */
export function parseDeclaration(tokens: readonly Token[], start: number): Declaration | undefined {
  const isImport = tokens[start]!.type === importKeyword;
  if (!isImport && tokens[start]!.type !== exportKeyword) return undefined;
  const first = tokens[start + 1];
  if (isImport && first?.type === TokenType.string)
    return { isImport, clause: [], from: unquote(first), end: start + 2 };
  let inBraces = false;
  for (let index = start + 1; index < tokens.length; index += 1) {
    const { type, text } = tokens[index]!;
    const next = tokens[index + 1];
    if (!inBraces && text === "from" && next?.type === TokenType.string) {
      return { isImport, clause: tokens.slice(start + 1, index), from: unquote(next), end: index + 2 };
    }
    if (!inBraces && !clauseTokens.has(type) && text !== "type") break;
    inBraces = type === TokenType.braceL || (inBraces && type !== TokenType.braceR);
  }
  return undefined;
}

/** `import type from "./a.ts"` and `import type, { b } from "./a.ts"` import a value that's named "type". */
export const isTypeOnly = ([first, second]: readonly Token[]): boolean =>
  first?.text === "type" && second !== undefined && second.type !== TokenType.comma;

/** Lists the bindings in `{ a, b as c }`. Returns undefined for a default, namespace, or side-effect import. */
function parseNamedBindings(clause: readonly Token[]): readonly { name: string; alias: string }[] | undefined {
  if (clause[0]?.type !== TokenType.braceL) return undefined;
  const bindings: Token[][] = [[]];
  for (const token of clause.slice(1, -1)) {
    if (token.type === TokenType.comma) bindings.push([]);
    else bindings.at(-1)!.push(token);
  }
  return bindings
    .filter((binding) => binding.length > 0)
    .map((binding) => ({ name: unquote(binding[0]!), alias: unquote(binding.at(-1)!) }));
}

const unquote = ({ type, text }: Token): string => (type === TokenType.string ? text.slice(1, -1) : text);
