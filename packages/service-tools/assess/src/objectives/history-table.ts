import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import type { Labels } from "@fieldbook/slo";
import type { Table } from "../input/delimited.ts";
import { isSummaryRow, readTable } from "../input/delimited.ts";
import { ignored, mayHoldFailures, suggestsFailure } from "../input/unread.ts";
import type { ZoneOffset } from "../input/read-time.ts";
import type { MetricsFile } from "./metrics-file.ts";
import { parseSeriesName } from "./series-name.ts";
import type { SeriesBuilder, SeriesWriter } from "./series-builder.ts";
import { createCellReader, createNumberReader } from "./table-numbers.ts";
import { createTableTimeParser } from "./table-times.ts";

const timeNames = /^_?(?:time|timestamp|datetime|date|ts|when|minute|at)$/i;
const valueNames = /^_?value$/i;
const seriesNames = /^(?:__name__|metric|series|name|measurement|_measurement|_field)$/i;

const emptyCell = /^(?:|-|null|none|nan|n\/a|undefined)$/i;

/** Removes totals rows, and a row of units that only repeats what the column names say. */
function keepDataRows(table: Table, path: string, builder: SeriesBuilder): Table {
  const time = table.names.findIndex((name) => timeNames.test(name));
  const isData = ({ cells, line }: Table["rows"][number], index: number): boolean => {
    if (time < 0 || /\d/.test(cells[time] ?? "")) return true;
    if (isSummaryRow(cells)) return false;
    if (index > 0 || cells.some((cell) => /\d/.test(cell))) return true;
    if (cells.every((cell, column) => emptyCell.test(cell) || table.names[column]?.endsWith(`_${cell}`) === true))
      return false;
    throw new FileError(
      { path, line },
      "This looks like a row of units.",
      "Move them into the column names, as in p50_ms.",
    );
  };
  const rows = table.rows.filter((row, index) => {
    const hasData = isData(row, index);
    builder.countRow(hasData);
    return hasData;
  });
  return { ...table, rows };
}

/** Reads a table with a time column and either one column per series, or a `value` column plus label columns. */
export function readValueTable(
  { text, path, as, thousands }: MetricsFile,
  builder: SeriesBuilder,
  zone: ZoneOffset,
): void {
  const table = keepDataRows(readTable(text, path), path, builder);
  const { names, rows, separator } = table;
  const reject = (line: number, problem: string, hint: string): never => {
    throw new FileError({ path, line }, problem, hint);
  };
  const rankDateFirst = (column: number): number => (/^date$/i.test(names[column]!) ? 0 : 1);
  const timeColumns = [...names.keys()].filter((column) => timeNames.test(names[column]!));
  // The date and time may be in separate columns.
  const times = timeColumns.toSorted((a, b) => rankDateFirst(a) - rankDateFirst(b));
  if (times.length === 0 || rows.length === 0) {
    const problem = rows.length === 0 ? "There are no rows." : "There's no time column.";
    reject(1, problem, "The first line must name the columns, such as time,total,errors.");
  }
  const readRow = createRowReader(table, times, { path, line: 1 }, as, builder);
  const timeTexts = rows.map(({ cells }) =>
    times
      .map((column) => cells[column] ?? "")
      .join(" ")
      .trim(),
  );
  const readTime = createTableTimeParser(timeTexts, path, zone);
  const otherColumns = [...names.keys()].filter((column) => !times.includes(column));
  const valueColumns = otherColumns.filter((column) => valueNames.test(names[column]!));
  const numericColumns = valueColumns.length > 0 ? valueColumns : otherColumns;
  const { read, ambiguous } = createNumberReader(rows, numericColumns, separator, thousands);
  if (ambiguous !== undefined)
    rejectAmbiguous(ambiguous, rows.find(({ cells }) => cells.includes(ambiguous))!.line, reject);
  const readNumber = createCellReader(read);
  const isText = (column: number): boolean => {
    const nonEmptyRows = rows.filter(({ cells }) => !emptyCell.test(cells[column] ?? ""));
    return nonEmptyRows.length > 0 && nonEmptyRows.every(({ cells }) => readNumber(cells[column]!) === undefined);
  };
  // A column of notes isn't a series.
  const textColumns = new Set(valueColumns.length > 0 ? [] : otherColumns.filter(isText));
  const skippedNames = [...textColumns].map((column) => `"${names[column]!}"`).join(", ");
  if (textColumns.size > 0) builder.warn({ path, line: 1 }, `Skipped columns that have no numbers: ${skippedNames}.`);
  // Next to a failure count, text such as an error message only describes failures that are already counted.
  const hasCounts = otherColumns.some(
    (column) => !textColumns.has(column) && /^(?:errors|failures|failed|bad|good)$/i.test(names[column]!),
  );
  for (const column of textColumns) {
    const hasFailures =
      !hasCounts && rows.some(({ cells }) => suggestsFailure(names[column]!.toLowerCase(), cells[column] ?? "", false));
    builder.skipColumn(names[column]!, hasFailures ? mayHoldFailures : ignored);
  }
  for (const [index, { line, cells }] of rows.entries()) {
    const time = readTime(timeTexts[index]!, line);
    for (const { column, series } of readRow(cells, { path, line })) {
      const cell = cells[column] ?? "";
      if (textColumns.size < otherColumns.length && textColumns.has(column)) continue;
      if (emptyCell.test(cell)) {
        series.addBlank(time, { path, line });
        continue;
      }
      const hint = 'Write it as 1234.5, without a unit. In Grafana, disable "Formatted data" before you download it.';
      const { value, isRate } = readNumber(cell) ?? reject(line, `"${cell}" isn't a number.`, hint);
      series.add(time, value, isRate);
    }
  }
}

/** Rejects a table where "1.200" is ambiguous, since a wrong guess would be off by a factor of 1,000. */
function rejectAmbiguous(
  cell: string,
  line: number,
  reject: (line: number, problem: string, hint: string) => never,
): never {
  const mark = /[.,]/.exec(cell)![0];
  const integer = cell.replace(mark, "");
  const decimal = String(Number(cell.replace(mark, ".")));
  const problem = `"${cell}" could mean ${integer} or ${decimal}, and no other number in the table shows which.`;
  return reject(line, problem, `Add --thousands ${mark} for ${integer}, or --thousands none for ${decimal}.`);
}

interface SeriesColumn {
  readonly column: number;
  readonly series: SeriesWriter;
}

/** Returns a function that maps a row's cells to their series. */
function createRowReader(
  { names }: Table,
  times: readonly number[],
  location: FileLocation,
  as: MetricsFile["as"],
  builder: SeriesBuilder,
): (cells: readonly string[], location: FileLocation) => readonly SeriesColumn[] {
  const rest = [...names.keys()].filter((column) => !times.includes(column) && names[column] !== "");
  const parseLabels = (text: string): Labels => parseSeriesName(text) ?? { __name__: text };
  const value = rest.find((column) => valueNames.test(names[column]!));
  if (value === undefined) {
    const columns = rest.map((column) => {
      const labels = parseLabels(names[column]!);
      return { column, series: builder.series(as === undefined ? labels : { ...labels, __name__: as }, location) };
    });
    return () => columns;
  }
  const cache = new Map<string, readonly SeriesColumn[]>();
  return (cells, rowLocation) => {
    const key = JSON.stringify(rest.map((column) => (column === value ? "" : cells[column])));
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const labels = rest
      .filter((column) => column !== value && (cells[column] ?? "") !== "")
      .map((column) =>
        seriesNames.test(names[column]!) ? parseLabels(cells[column]!) : { [names[column]!]: cells[column]! },
      );
    const merged = Object.assign({}, ...labels, as === undefined ? {} : { __name__: as }) as Labels;
    const samples = [{ column: value, series: builder.series(merged, rowLocation) }];
    cache.set(key, samples);
    return samples;
  };
}
