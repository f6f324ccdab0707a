/** Matches numbers with an unambiguous thousands separator: 1.078.529, 1,078,529, or 1.078,5. */
const grouped = /^[-+]?\d{1,3}(?:([.,])\d{3}(?:\1\d{3})+|([.,])\d{3}(?!\2)[.,]\d+)$/;

/** "1.200" could be 1.2 or 1,200. */
const ambiguous = /^[-+]?[1-9]\d{0,2}([.,])\d{3}$/;

interface Cells {
  readonly cells: readonly string[];
}

/** A thousands separator. */
export type ThousandsSeparator = "." | "," | "none";

interface Separators {
  /** The thousands separator, if any number reveals it. */
  readonly thousands?: string;
  /** An ambiguous number that the rest of the table doesn't resolve. */
  readonly ambiguous?: string;
}

/** Detects a table's number format. */
function detectSeparators(rows: readonly Cells[], columns: readonly number[], separator: string): Separators {
  let unresolved: RegExpExecArray | undefined;
  let decimal: string | undefined;
  let isPlain = false;
  let hasInteger = false;
  let hasZero = false;
  for (const { cells } of rows) {
    for (const column of columns) {
      const cell = cells[column] ?? "";
      const groupedMatch = grouped.exec(cell);
      if (groupedMatch !== null) return { thousands: groupedMatch[1] ?? groupedMatch[2] };
      const match = ambiguous.exec(cell);
      // In a comma-separated file, a comma inside a number is a thousands separator.
      if (match?.[1] === "," && separator === ",") return { thousands: "," };
      if (match !== null) {
        unresolved ??= match;
        hasZero ||= cell.endsWith("0");
      } else {
        decimal ??= /^[-+]?\d*([.,])\d+$/.exec(cell)?.[1];
        isPlain ||= /^[-+]?\d{4,}$/.test(cell);
        hasInteger ||= /^[-+]?[1-9]\d{0,2}$/.test(cell);
      }
    }
  }
  const mark = unresolved?.[1];
  if (unresolved === undefined || isPlain || decimal === mark) return {};
  // Next to "950", a decimal would be written "1.2" rather than padded with zeros.
  return decimal !== undefined || (hasInteger && hasZero) ? { thousands: mark } : { ambiguous: unresolved[0] };
}

/** A parser for a table's number format. */
export interface NumberReader {
  /** @returns Undefined if the cell isn't a number. */
  readonly read: (cell: string) => number | undefined;
  /** An ambiguous number that the rest of the table doesn't resolve. */
  readonly ambiguous: string | undefined;
}

/**
 * Creates a number parser for a table. "2.828" is ambiguous by itself, but a "1.078.529" elsewhere settles it.
 *
 * @param columns The numeric columns.
 * @param specified The thousands separator, if the user specified it.
 */
export function createNumberReader(
  rows: readonly Cells[],
  columns: readonly number[],
  separator: string,
  specified?: ThousandsSeparator,
): NumberReader {
  const separators: Separators =
    specified === undefined ? detectSeparators(rows, columns, separator) : { thousands: specified };
  const { thousands } = separators;
  const groupedPattern =
    thousands === "." ? /^[-+]?\d{1,3}(?:\.\d{3})+(?:,\d+)?$/ : /^[-+]?\d{1,3}(?:,\d{3})+(?:\.\d+)?$/;
  const read = (cell: string): number | undefined => {
    const stripped = cell.replaceAll(/(?<=\d)[ '’\u00a0\u202f](?=\d{3}(?!\d))/g, "");
    if ((thousands === "." || thousands === ",") && groupedPattern.test(stripped)) {
      return Number(stripped.replaceAll(thousands, "").replace(",", "."));
    }
    if (/^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/i.test(stripped)) return Number(stripped);
    if ((separator !== "," || thousands === "none") && /^[-+]?\d+,\d+$/.test(stripped))
      return Number(stripped.replace(",", "."));
    return groupedPattern.test(stripped) ? Number(stripped.replaceAll(",", "")) : undefined;
  };
  return { read, ambiguous: separators.ambiguous };
}

/** A number parsed from a cell. */
export interface CellNumber {
  readonly value: number;
  /** Whether its unit marks it as a per-second rate. */
  readonly isRate: boolean;
}

const factors: Readonly<Record<string, number>> = { k: 1e3, mil: 1e6, m: 1e6, bil: 1e9, b: 1e9, g: 1e9 };

/** Matches Grafana's "1.20 K req/s", "3 Mil", and "250 ops/s". */
const formatted = /^([-+\d.,]+)\s*(K|Mil|M|Bil|B|G)?\s*((?:[a-z]+\/s(?:ec)?)|rps|reqps|\/s)?$/i;

/** Extends a number parser to accept dashboard units. */
export const createCellReader =
  (readNumber: (cell: string) => number | undefined) =>
  (cell: string): CellNumber | undefined => {
    const number = readNumber(cell);
    if (number !== undefined) return { value: number, isRate: false };
    const [, digits = "", size = "", unit] = formatted.exec(cell) ?? [];
    const value = digits === "" ? undefined : readNumber(digits);
    if (value === undefined) return undefined;
    return { value: value * (factors[size.toLowerCase()] ?? 1), isRate: unit !== undefined };
  };
