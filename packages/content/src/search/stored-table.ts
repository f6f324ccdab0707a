/**
 * A table of terms as one string, such as " disk!#% full!$". Parsing JSON with one long string is nearly free, and a
 * query only decodes the rows that it asks for. Keys can't contain a space or "!", and values can't contain a space.
 */

export const formatTable = (rows: Iterable<readonly [key: string, value: string]>): string =>
  Array.from(rows, ([key, value]) => ` ${key}!${value}`).join("");

function readValue(table: string, start: number): string {
  const end = table.indexOf(" ", start);
  return table.slice(start, end < 0 ? undefined : end);
}

export function findRow(table: string, key: string): string | undefined {
  const start = table.indexOf(` ${key}!`);
  return start < 0 ? undefined : readValue(table, start + key.length + 2);
}

/** Lists the rows whose keys start with a prefix, in the table's order. */
export function listRows(table: string, prefix: string): readonly (readonly [key: string, value: string])[] {
  const rows: [string, string][] = [];
  for (let start = table.indexOf(` ${prefix}`); start >= 0; start = table.indexOf(` ${prefix}`, start + 1)) {
    const keyEnd = table.indexOf("!", start);
    rows.push([table.slice(start + 1, keyEnd), readValue(table, keyEnd + 1)]);
  }
  return rows;
}

/** A number is written in base 32, lowest digit first. Its last digit is from "#" to "B", and the others from "]" to "|". */
const base = 32;
const lastDigits = 35;
const otherDigits = 93;

/** Writes whole numbers as characters that JSON doesn't escape. A number below 32 takes one. */
export function formatNumbers(numbers: readonly number[]): string {
  let text = "";
  for (let rest of numbers) {
    for (; rest >= base; rest = Math.floor(rest / base)) text += String.fromCodePoint(otherDigits + (rest % base));
    text += String.fromCodePoint(lastDigits + rest);
  }
  return text;
}

export function parseNumbers(text: string): readonly number[] {
  const numbers: number[] = [];
  let [value, scale] = [0, 1];
  for (let index = 0; index < text.length; index += 1) {
    const code = text.codePointAt(index)!;
    if (code >= otherDigits) {
      value += (code - otherDigits) * scale;
      scale *= base;
    } else {
      numbers.push(value + (code - lastDigits) * scale);
      value = 0;
      scale = 1;
    }
  }
  return numbers;
}
