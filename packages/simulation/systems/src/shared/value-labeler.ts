import type { TimedOperation } from "@fieldbook/engine";

/** Names a zero-based index like a spreadsheet column: A to Z, then AA, AB, and so on. */
const toColumnName = (index: number): string =>
  (index < 26 ? "" : toColumnName(Math.floor(index / 26) - 1)) + String.fromCharCode("A".charCodeAt(0) + (index % 26));

/** Assigns letters to client values in call order. Unknown values map to "". */
export function createValueLabeler(
  history: readonly TimedOperation[],
  getValue: (operation: TimedOperation) => unknown,
): (value: unknown) => string {
  const values: readonly unknown[] = [...new Set(history.map((operation) => getValue(operation)))].filter(
    (value) => value !== undefined,
  );
  return (value) => {
    const index = values.indexOf(value);
    return index < 0 ? "" : toColumnName(index);
  };
}
