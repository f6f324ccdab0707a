// Finds the names that SQL writes to or calls. Only the catalog can say which tables are behind them.
import { quoted } from "./sql-text.ts";

export type Dialect = "postgres" | "mysql";

const word = String.raw`(?:"(?:[^"]|"")+"|[\w$\u0080-\uffff]+)`;
const name = String.raw`${word}(?:\s*\.\s*${word})*`;
const names = String.raw`${name}(?:\s*,\s*${name})*`;
const modifiers = String.raw`(?:(?:into|from|table|only|ignore|quick|delayed|low_priority|high_priority)\b\s*)*`;
const update = String.raw`update(?<!\b(?:for|key|do|then)\s+update)`;
const targetPatterns = [
  String.raw`\b(?:insert|replace|merge|${update}|delete|truncate|into\s+table)\b\s*${modifiers}(${names})`,
  String.raw`\bcopy\b\s*(${name})\s*(?:\([^()]*\)\s*)?\bfrom\b`,
].map((source) => new RegExp(source, "gi"));
/** PostgreSQL cuts off longer names. */
const maxNameLength = 63;

const findAll = (text: string, source: string): RegExpExecArray[] => [...text.matchAll(new RegExp(source, "gi"))];
const removeStrings = (sql: string): string => sql.replaceAll(quoted, (text) => (text.startsWith('"') ? text : " "));

/** Splits a qualified name, and spells each part as the catalog does. */
function splitName(text: string, dialect: Dialect): string[] {
  return findAll(text, word).map(([part]) => {
    const isQuoted = part.startsWith('"');
    const bare = isQuoted ? part.slice(1, -1).replaceAll('""', '"') : part;
    if (dialect === "mysql") return bare;
    return (isQuoted ? bare : bare.replaceAll(/[A-Z]/g, (char) => char.toLowerCase())).slice(0, maxNameLength);
  });
}

const readName = (text: string, dialect: Dialect): string => splitName(text, dialect).at(-1)!;

/** Maps each alias in a list of joined tables to its table. A table without an alias maps to itself. */
function readAliases(joined: string): Map<string, string> {
  const keyword = String.raw`(?:join|straight_join|inner|left|right|cross|natural|on|using|where|use|force|ignore)\b`;
  const start = String.raw`(?:\b(?:from|using|join|straight_join)\b|,|^)[\s(]*`;
  const sources = findAll(joined, String.raw`${start}(${name})(?:\s+(?:as\s+)?(?!${keyword})(${word}))?`);
  return new Map(sources.map(([, table, alias]) => [readName(alias ?? table!, "mysql"), readName(table!, "mysql")]));
}

/** MySQL's UPDATE and DELETE can write to any of the tables that they join. */
function resolveJoins(code: string, named: readonly string[]): string[] {
  const [match] = findAll(code, String.raw`\b${update}\b\s*${modifiers}([^]*?)\bset\b([^]*)`);
  if (match === undefined) {
    const aliases = /\bdelete\b/i.test(code) ? readAliases(code.replace(/^[^]*?(?=\bfrom\b)/i, "")) : undefined;
    return named.map((target) => aliases?.get(target) ?? target);
  }
  const aliases = readAliases(match[1]!);
  return findAll(match[2]!, String.raw`(?:^|,)\s*(${name})\s*:?=`).flatMap(
    // An unqualified column may belong to any of them.
    ([, column]) => aliases.get(splitName(column!, "mysql").at(-2) ?? "") ?? [...aliases.values()],
  );
}

/** Lists the tables and views that one statement writes to, without their schemas. It takes standard quoting. */
export function listTargets(sql: string, dialect: Dialect): string[] {
  const code = removeStrings(sql).replaceAll(".*", "");
  const named = targetPatterns
    .flatMap((pattern) => [...code.matchAll(pattern)])
    .flatMap(([, list]) => findAll(list!, name).map(([text]) => readName(text, dialect)));
  return [...new Set(dialect === "mysql" ? resolveJoins(code, named) : named)];
}

/** Lists the names that one statement may call as a function or procedure, in lowercase. */
export function listCallees(sql: string): string[] {
  const calls = findAll(removeStrings(sql), String.raw`\bcall\s+(${name})|(${name})(\s*\()?`);
  return calls.flatMap(([, procedure, other, parenthesis]) => {
    const callee = procedure ?? (parenthesis && other);
    return callee ? readName(callee, "postgres").toLowerCase() : [];
  });
}
