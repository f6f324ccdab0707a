/** A parsed value, or an error with a suggested fix. */
export type ParseResult<Value> = { readonly value: Value } | { readonly message: string; readonly hint: string };

export const invalid = (message: string, hint: string): ParseResult<never> => ({ message, hint });

export const numeral = /^[+-]?\d+(?:\.\d+)?$/;

/** Digit group separators other than commas and periods. */
const groupSeparators = /[\s_'’]/g;

/**
 * Removes digit group separators: "1,000" and "1 000" become 1000, "1.234,5" and "1,234.5" become 1234.5, and "1,5"
 * becomes 1.5. Returns `undefined` if the string isn't a number.
 */
function stripSeparators(text: string): string | undefined {
  const digits = text.replaceAll(groupSeparators, "");
  const marks = digits.replaceAll(/[^.,]/g, "");
  const last = marks.at(-1) ?? "";
  const isGrouping =
    marks.length > 1
      ? marks.indexOf(last) < marks.length - 1
      : last === "," && /^[+-]?[1-9]\d{0,2},\d{3}$/.test(digits);
  const decimal = isGrouping ? -1 : digits.lastIndexOf(last || ".");
  const plain = digits.replaceAll(/[.,]/g, (_mark, at) => (at === decimal ? "." : ""));
  return numeral.test(plain) ? plain : undefined;
}

/**
 * Parses a plain decimal number, with specific errors for octal, exponents, and separators.
 *
 * @param rest The text after the number, such as its unit, which is repeated in the suggested fix.
 */
export function readNumber(text: string, rest = ""): ParseResult<number> {
  const quoted = `"${text}"`;
  if (/^[+-]?0\d/.test(text)) {
    return invalid(
      `${quoted} has a leading zero, which some YAML parsers read as octal.`,
      `Use ${text.replace(/0+(?=\d)/, "")}${rest}.`,
    );
  }
  if (/^[+-]?[\d.]+e[+-]?\d+$/i.test(text)) return invalid(`${quoted} has an exponent.`, "Write the digits out.");
  if (/^0[xob]/i.test(text)) return invalid(`${quoted} isn't decimal.`, "Write it in decimal digits.");
  if (numeral.test(text)) return { value: Number(text) };
  const plain = stripSeparators(text);
  if (plain === undefined) return invalid(`${quoted} isn't a number.`, "Use digits, with a period for decimals.");
  const problem = text.includes(",") ? "has a comma" : "has digit separators";
  return invalid(`${quoted} ${problem}.`, `Use ${plain}${rest}.`);
}

/** Splits "250 ms" and "40/s" into number and unit. */
export function splitUnit(text: string): readonly [digits: string, unit: string] {
  const match = /^([+-]?\d[\d.,_'’]*(?:\s\d{3}(?!\d)[\d.,]*)*(?:e[+-]?\d+)?|[+-]?[\d.,_]+)\s*(.*)$/i.exec(text);
  return match === null ? [text, ""] : [match[1] ?? "", (match[2] ?? "").trim()];
}
