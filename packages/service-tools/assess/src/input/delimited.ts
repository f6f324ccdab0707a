import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import { escapeRegExp } from "@fieldbook/kernel/internal";
import Papa from "papaparse";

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

const quotedText = '"[^"]*(?:""[^"]*)*"';

/** Matches a quoted cell, along with the separator and any spaces before it. */
const matchQuotedCells = (separator: string): RegExp => new RegExp(`(^|${separator}) *(${quotedText})`, "gm");

const isBlank = (text: string): boolean => !/[^\s,;"]/.test(text);

/** A row at the top of a file. Its quoted cells have no separators or line breaks, so it can be split at any of them. */
interface SampleRow {
  readonly content: string;
  readonly offset: number;
}

/** Returns the first rows that aren't blank, to find the header and the separator in. */
function sampleRows(text: string): readonly SampleRow[] {
  const masked = text
    .slice(0, 200_000)
    .replaceAll(
      matchQuotedCells("[,;\t]"),
      (match, separator: string) => separator + match.slice(separator.length).replaceAll(/[,;\t\n]/g, " "),
    );
  const rows: SampleRow[] = [];
  for (const { 0: content, index } of masked.matchAll(/[^\n]+/g)) {
    if (!isBlank(content)) rows.push({ content, offset: index });
    if (rows.length >= 50 && !isComment(content)) break;
  }
  return rows;
}

/** Matches comments and InfluxDB annotations above the header. */
const isComment = (line: string): boolean => /^#(?:\s|datatype|group|default)/.test(line);

/** Excel may declare the separator on the first line. */
const separatorLine = /^\s*"?sep=(.)"?[\s,;]*$/i;

/**
 * Picks the separator that gives the most rows as many cells as the header, or else the one that's most common in the
 * header. `time;hits{a=1,b=2,c=3}` has more commas, but the rows below it don't.
 */
function detectSeparator([header = "", ...rows]: readonly string[]): string {
  const candidates = separators.map((separator) => {
    const cells = header.split(separator).length;
    // Some exporters end every row but the header with a separator.
    const fits = (row: readonly string[]): boolean => row.length >= cells && row.slice(cells).every(isBlank);
    const fitting = cells === 1 ? 0 : rows.filter((row) => fits(row.split(separator))).length;
    return { separator, cells, fitting };
  });
  return candidates.toSorted((a, b) => b.fitting - a.fitting || b.cells - a.cells)[0]!.separator;
}

const countNonEmptyCells = (line: string): number =>
  line.split(detectSeparator([line])).filter((cell) => !/^[\s"]*(?:-[\s"]*)?$/.test(cell)).length;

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

const countLineBreaks = (text: string): number => (text.includes("\n") ? text.split("\n").length - 1 : 0);

/** @throws FileError for a quoted cell that doesn't end properly, because it would swallow the rows after it. */
function parseRows(text: string, separator: string, { path, line: firstLine }: FileLocation): Table["rows"] {
  // Papa Parse only takes a quote as the first character of a cell, but people write `a, "b"`.
  const unpadded = text.includes(' "') ? text.replaceAll(matchQuotedCells(escapeRegExp(separator)), "$1$2") : text;
  // It also only allows spaces after a closing quote if a separator or a line break follows.
  const { data, errors } = Papa.parse<string[]>(`${unpadded}\n`, { delimiter: separator, newline: "\n" });
  const rows: { line: number; cells: readonly string[] }[] = [];
  const hasQuotes = text.includes('"');
  let line = firstLine;
  for (const [index, cells] of data.entries()) {
    if (index === errors[0]?.row) {
      const hint = 'Put quotes around the whole cell, and write each quote inside it as "".';
      throw new FileError({ path, line }, "A cell starts with a quote, but doesn't end with one.", hint);
    }
    const rowLine = line;
    line += 1;
    // This is the hot loop of a large table, so it trims in place.
    for (let column = 0; column < cells.length; column += 1) {
      if (hasQuotes) line += countLineBreaks(cells[column]!);
      cells[column] = cells[column]!.trim();
    }
    if (!cells.every(isBlank)) rows.push({ line: rowLine, cells });
  }
  return rows;
}

/**
 * Parses a table with a header row.
 *
 * @throws FileError for a stray quote, or for a row with more cells than the header unless `allowsExtraCells` is set.
 */
export function readTable(original: string, path: string, { allowsExtraCells = false } = {}): Table {
  const text = toHalfWidth(original).replaceAll(/\r\n?/g, "\n");
  const sample = sampleRows(text);
  const contents = sample.map(({ content }) => content);
  // The sample has no separators in quotes, and Excel may write "sep=;" that way.
  const declared = separatorLine.exec(sample[0] ? text.slice(sample[0].offset).split("\n", 1)[0]! : "")?.[1];
  const skipped = declared === undefined ? 0 : 1;
  const headerIndex = skipped + countPreambleLines(contents.slice(skipped));
  const separator = declared ?? detectSeparator(contents.slice(headerIndex));
  const start = sample[headerIndex]?.offset ?? text.length;
  const line = 1 + countLineBreaks(text.slice(0, start));
  const [head, ...rows] = parseRows(text.slice(start), separator, { path, line });
  const table = { separator, names: head?.cells ?? [], rows };
  if (!allowsExtraCells) assertAligned(table, path);
  return table;
}

/** Like `readTable`, but keys each row's cells by lowercase column name. Empty cells are omitted. */
export function readDelimited(text: string, path: string, options?: { allowsExtraCells: boolean }): readonly Row[] {
  const { names: rawNames, rows } = readTable(text, path, options);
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
