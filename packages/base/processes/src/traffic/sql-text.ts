/** PostgreSQL's block comments nest. A pattern can't count, so this one spells out each level. */
const matchComment = (depth: number): string =>
  depth === 0 ? String.raw`/\*[^]*?\*/` : String.raw`/\*(?:[^*/]|\*(?!/)|/(?!\*)|${matchComment(depth - 1)})*\*/`;
const stringOrName =
  /(?<![\w$])[eE]'(?:[^'\\]|\\[^]|'')*'|'(?:[^']|'')*'|"[^"]*"|(?<![\w$])(\$(?:[a-zA-Z_]\w*)?\$)[^]*?\1/;

/** Matches a comment, a string, or a quoted name. The first group is a dollar quote's tag. */
export const quoted = new RegExp(String.raw`--[^\n]*|${matchComment(16)}|${stringOrName.source}`, "g");

/** Replaces comments and quoted text with spaces, so that positions stay the same. */
export const blankQuoted = (sql: string): string => sql.replaceAll(quoted, (text) => " ".repeat(text.length));

const mysqlQuoted = /(?:#|--\s)[^\n]*|--|\/\*[^]*?\*\/|`[^`]*`|'[^'\\]*(?:\\[^][^'\\]*)*'|"[^"\\]*(?:\\[^][^"\\]*)*"/g;

/** Rewrites MySQL's comments, strings, and quoted names in standard SQL, so that the other functions can read them. */
export const standardizeMysql = (sql: string): string =>
  sql.replaceAll(mysqlQuoted, (text) => {
    const inner = text.slice(1, -1);
    if (text.startsWith("`")) return `"${inner.replaceAll('"', '""')}"`;
    if (/^['"]/.test(text)) return `'${inner.replaceAll(/\\(['"\\])/g, "$1").replaceAll("'", "''")}'`;
    const executable = /^\/\*M?!\d*([^]*)\*\/$/.exec(text)?.[1];
    if (executable !== undefined) return ` ${standardizeMysql(executable)} `;
    // Without a space after them, two hyphens are two minus signs.
    return text === "--" ? "- -" : " ";
  });

export function splitStatements(sql: string): string[] {
  let start = 0;
  return blankQuoted(sql)
    .split(";")
    .flatMap((part) => {
      const statement = sql.slice(start, (start += part.length + 1) - 1);
      return part.trim() === "" ? [] : statement;
    });
}

/** Words that can precede a parenthesis without being a call to a function that writes. */
const harmlessCalls =
  /^(select|copy|from|where|and|or|not|in|any|all|as|on|using|join|lateral|over|filter|when|then|else|by|values|array|row|cast|exists|union|count|sum|min|max|avg|now|coalesce|ifnull|concat|found_rows|nullif|lower|upper|date_trunc|date_part|extract|to_char|greatest|least|abs|round|floor|ceil|length|substring|trim|unnest|row_number|(to_)?jsonb?(_\w+)?|(array|string)_agg)$/i;

/** Whether a statement changes data, or calls a function or procedure that could. */
export function mayWrite(sql: string): boolean {
  const code = blankQuoted(sql);
  if (/\b(insert|(?<!\b(for|key)\s+)update|delete|merge)\b|^\s*(call|do|execute)\b/i.test(code)) return true;
  return /"\s*\(/.test(sql) || [...code.matchAll(/\b(\w+)\s*\(/g)].some(([, name]) => !harmlessCalls.test(name!));
}
