import { FileError } from "@fieldbook/kernel";

/** A table row, keyed by column name. */
export interface Row {
  readonly line: number;
  readonly cells: Readonly<Record<string, string>>;
}

/** A table's header and rows. */
export interface Table {
  readonly separator: string;
  readonly names: readonly string[];
  readonly rows: readonly { readonly line: number; readonly cells: readonly string[] }[];
}

const separators = [",", ";", "\t"] as const;

/** Splits a row into cells. A quoted cell can contain separators, line breaks, and doubled quotes. */
function splitCells(line: string, separator: string): readonly string[] {
  if (!line.includes('"')) return line.split(separator).map((cell) => cell.trim());
  const cells: string[] = [];
  let cell = "";
  let quoted = false;
  for (let index = 0; index < line.length; index += 1) {
    const char = line[index]!;
    if (char === '"' && quoted && line[index + 1] === '"') {
      cell += char;
      index += 1;
    } else if (char === '"' && (quoted || cell.trim() === "")) quoted = !quoted;
    else if (char === separator && !quoted) {
      cells.push(cell.trim());
      cell = "";
    } else cell += char;
  }
  return [...cells, cell.trim()];
}

const hasOpenQuote = (line: string): boolean => line.split('"').length % 2 === 0;

/**
 * Splits text into numbered lines, joining those that a quoted cell spans. An unclosed quote is a literal character.
 */
function splitLines(text: string): readonly { readonly content: string; readonly line: number }[] {
  const rawLines = text.split(/\r\n|\n|\r/);
  const lines: { content: string; line: number }[] = [];
  for (let index = 0; index < rawLines.length; index += 1) {
    const first = index;
    if (hasOpenQuote(rawLines[first]!) && /(?:^|[,;\t])\s*"(?:[^"]|"")*$/.test(rawLines[first]!)) {
      let last = first + 1;
      while (last < rawLines.length && !hasOpenQuote(rawLines[last]!)) last += 1;
      if (last < rawLines.length) index = last;
    }
    lines.push({ content: rawLines.slice(first, index + 1).join("\n"), line: first + 1 });
  }
  return lines;
}

/** Matches comments and InfluxDB annotations above the header. */
const isComment = (line: string): boolean => /^#(?:\s|datatype|group|default)/.test(line);

/** Excel may declare the separator on the first line. */
const separatorLine = /^\s*"?sep=(.)"?[\s,;]*$/i;

const detectSeparator = (line: string): string => {
  const count = (separator: string): number => line.split(separator).length;
  return separators.toSorted((a, b) => count(b) - count(a))[0]!;
};

const countNonEmptyCells = (line: string): number =>
  splitCells(line, detectSeparator(line)).filter((cell) => cell !== "" && cell !== "-").length;

/** Counts the lines above the header: comments, and titles with one or two cells. */
function countPreambleLines(lines: readonly string[]): number {
  let skipped = 0;
  while (skipped < lines.length - 1) {
    const [cellCount, ...next] = lines.slice(skipped, skipped + 3).map(countNonEmptyCells);
    const isTitle =
      (cellCount === 1 && next.some((count) => count > 1)) || (cellCount === 2 && next.every((count) => count > 3));
    if (!isComment(lines[skipped]!) && !isTitle) return skipped;
    skipped += 1;
  }
  return isComment(lines[skipped] ?? "") ? skipped + 1 : skipped;
}

/** Converts full-width letters and digits to ASCII. */
export const toHalfWidth = (text: string): string =>
  text.replaceAll(/[．０-９Ａ-Ｚａ-ｚ]/g, (char) => char.normalize("NFKC"));

/** Whether a row with no timestamp is a spreadsheet's totals row, or only has placeholders. */
export const isSummaryRow = (cells: readonly unknown[]): boolean =>
  cells.some((cell) => typeof cell === "string" && /^(?:(?:grand |sub)?totals?|sum|average):?$/i.test(cell)) ||
  cells.every((cell) => cell === "" || cell === "-");

/** An unquoted separator shifts every later cell into the wrong column. It's only harmless in a final text column. */
function assertAligned({ names, rows, separator }: Table, path: string): void {
  if (names.length < 2 || /title|description|summary|notes?$|message|comment/i.test(names.at(-1)!)) return;
  const row = rows.find(({ cells }) => cells.findLastIndex((cell) => cell !== "") >= names.length);
  if (row === undefined) return;
  const problem = `This row has ${row.cells.length} cells, but the header has ${names.length}.`;
  throw new FileError(
    { path, line: row.line },
    problem,
    `Put quotes around any value that contains ${JSON.stringify(separator)}.`,
  );
}

/**
 * Parses a table with a header row, using the separator that's most common in the header.
 *
 * @param path If set, a row with more cells than the header is a `FileError`.
 */
export function readTable(text: string, path?: string): Table {
  const lines = splitLines(toHalfWidth(text)).filter(({ content }) => /[^\s,;"]/.test(content));
  const declared = separatorLine.exec(lines[0]?.content ?? "")?.[1];
  if (declared !== undefined) lines.shift();
  const [head, ...rows] = lines.slice(countPreambleLines(lines.slice(0, 50).map(({ content }) => content)));
  const separator = declared ?? detectSeparator(head?.content ?? "");
  const table = {
    separator,
    names: head === undefined ? [] : splitCells(head.content, separator),
    rows: rows.map(({ content, line }) => ({ line, cells: splitCells(content, separator) })),
  };
  if (path !== undefined) assertAligned(table, path);
  return table;
}

/** Parses a table into rows keyed by lowercase column name. Empty cells are omitted. */
export function readDelimited(text: string, path?: string): readonly Row[] {
  const { names: rawNames, rows } = readTable(text, path);
  const names = rawNames.map((name) => name.toLowerCase());
  return rows.map(({ line, cells }) => {
    const values = new Map<string, string>();
    for (const [index, name] of names.entries()) {
      const value = cells[index] ?? "";
      // A repeated name gets a suffix, so that the second column is reported instead of replacing the first.
      if (name !== "" && value !== "") values.set(values.has(name) ? `${name} column ${index + 1}` : name, value);
    }
    return { line, cells: Object.fromEntries(values) };
  });
}
