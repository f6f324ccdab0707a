import { createErrorAt, HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import { emitRecord } from "./read-json.ts";
import type { JsonSink } from "./read-json.ts";
import { readValue } from "./read-value.ts";

interface Header {
  readonly separator: string;
  readonly names: readonly string[];
  /** The offset of the first data row. */
  readonly end: number;
}

interface Row {
  readonly cells: readonly string[];
  readonly end: number;
}

const maxTitleRows = 10;

/** Finds the header: one of the first few rows that has a process column and an operation column. */
export function findHeader(text: string): Header | undefined {
  let start = text.startsWith("\uFEFF") ? 1 : 0;
  for (let row = 0; row < maxTitleRows && start < text.length; row += 1) {
    const newline = text.indexOf("\n", start);
    const line = text.slice(start, newline === -1 ? text.length : newline);
    for (const separator of [",", ";", "\t"]) {
      const { cells, end } = readRow(text, start, separator);
      const names = cells.map((cell) => cell.trim().toLowerCase());
      const has = (...candidates: readonly string[]): boolean => candidates.some((name) => names.includes(name));
      if (has("process", "client", "client_id", "clientid") && has("f", "op", "operation"))
        return { separator, names, end };
    }
    start += line.length + 1;
  }
  return undefined;
}

/**
 * Reads a table whose columns have the same names as the JSON fields. A cell is a number, a JSON value, or a string.
 */
export function readCsv(text: string, sink: JsonSink): void {
  const header = findHeader(text);
  if (header === undefined) throw new HistoryError("This table has no header row");
  for (let start = header.end; start < text.length;) {
    const { cells, end } = readRow(text, start, header.separator);
    if (cells.some((cell) => cell.trim() !== "")) {
      if (cells.length > header.names.length) {
        const expected = `expected ${header.names.length} cells, as in the first row; got ${cells.length}`;
        throw createErrorAt(text, start, `${expected}. Put cells that contain the separator in double quotes`);
      }
      const fields = cells.map((cell, column): [string, Value | undefined] => [header.names[column]!, parseCell(cell)]);
      const present = fields.filter((field): field is [string, Value] => field[1] !== undefined);
      const problem = emitRecord(new Map(present), start, sink);
      if (problem !== undefined) throw createErrorAt(text, start, problem);
    }
    start = end;
  }
}

function parseCell(cell: string): Value | undefined {
  const text = cell.trim();
  if (text === "") return undefined;
  if (text === "nil") return null;
  if (!/^(?:[-\d[{"]|true$|false$|null$)/.test(text)) return text;
  try {
    return readValue(text);
  } catch (error) {
    // It's a date, or a string that starts with a digit.
    if (error instanceof HistoryError) return text;
    throw error;
  }
}

/** Reads one row. Quoted cells may span lines. */
function readRow(text: string, start: number, separator: string): Row {
  const cells: string[] = [];
  for (let index = start; ;) {
    let cell = "";
    if (text[index] === '"') {
      let quote = index + 1;
      for (; quote < text.length && !(text[quote] === '"' && text[quote + 1] !== '"'); quote += 1) {
        if (text[quote] === '"') quote += 1;
      }
      cell = text.slice(index + 1, quote).replaceAll('""', '"');
      index = quote + 1;
    }
    const from = index;
    while (index < text.length && text[index] !== separator && text[index] !== "\n") index += 1;
    cells.push(cell + text.slice(from, index).replace(/\r$/, ""));
    if (text[index] !== separator) return { cells, end: index + 1 };
    index += 1;
  }
}
