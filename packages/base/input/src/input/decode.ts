import { UserError } from "@fieldbook/kernel";

/** Browsers and Node both have this class, but it isn't part of the language's own types. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

/** Checks a file's size. Call it before reading the file. */
export function assertInputSize(name: string, bytes: number, maxBytes: number, hint: string): void {
  if (bytes > maxBytes) throw new UserError(`${name} is larger than ${maxBytes / 1e6} MB, which is the limit. ${hint}`);
}

const binaryFormats = [
  ["\u001F\u008B", "is compressed with gzip. Decompress it first."],
  ["(\u00B5/\u00FD", "is compressed with Zstandard. Decompress it first."],
  ["PK\u0003\u0004", "is a spreadsheet or a ZIP archive. Save it as CSV, or extract it."],
  ["\u00D0\u00CF\u0011\u00E0", "is an Office file. Save it as CSV."],
  ["PAR1\u0015", "is a Parquet file. Export it as CSV."],
  ["SQLite format 3", "is a SQLite database. Export the table as CSV."],
] as const;

function detectUnicodeEncoding([a, b, c, d]: Uint8Array): string {
  if ((a === 0xff && b === 0xfe) || (b === 0 && d === 0)) return "utf-16le";
  return (a === 0xfe && b === 0xff) || (a === 0 && c === 0) ? "utf-16be" : "utf-8";
}

function decodeStrictly(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/**
 * Decodes Excel's default in Western locales. Any bytes are valid in it, so this only accepts text with scattered
 * accents. Other scripts have long runs of high bytes, and partly valid UTF-8 would spell one name in two ways.
 */
function decodeWestern(bytes: Uint8Array): string | undefined {
  const isHigh = (index: number): boolean => (bytes[index] ?? 0) >= 0x80;
  const isOther = bytes.some(
    (byte, index) =>
      byte < 9 || (isHigh(index) && isHigh(index + 1) && (isHigh(index + 2) || bytes[index + 1]! < 0xc0)),
  );
  return isOther ? undefined : decodeStrictly(bytes, "windows-1252");
}

/** Blanks the code fence around text that was copied from Markdown. Line numbers don't change. */
export function removeFence(text: string): string {
  const opening = /^```[\w-]*(?=\r?\n)/.exec(text);
  return opening !== null && text.trimEnd().endsWith("\n```") ? text.trimEnd().slice(opening[0].length, -3) : text;
}

/** Blanks the comment lines above JSON. Line numbers don't change. */
const removeJsonHeading = (text: string): string =>
  text.replace(/^(?:(?:\/\/|#)[^\n]*\n){1,20}(?=[\s[]*\{\s*"[^"]*"\s*:)/, (lines) => lines.replaceAll(/[^\n]/g, ""));

/**
 * Decodes UTF-8, UTF-16, or Windows-1252.
 *
 * @throws UserError for any other encoding, and with the format's name for a known binary format.
 */
export function decodeText(bytes: Uint8Array, name: string): string {
  const magic = String.fromCodePoint(...bytes.subarray(0, 16));
  const binary = binaryFormats.find(([prefix]) => magic.startsWith(prefix));
  if (binary !== undefined) throw new UserError(`${name} ${binary[1]}`);
  const text = decodeStrictly(bytes, detectUnicodeEncoding(bytes)) ?? decodeWestern(bytes);
  if (text === undefined || text.slice(0, 4).includes("\0"))
    throw new UserError(`${name} isn't a UTF-8 text file. Save it as UTF-8, or export it as JSON or CSV.`);
  return text.replaceAll(/\r(?!\n)/g, "\n");
}

/**
 * Like `decodeText`, but also blanks a code fence or a heading that was copied along with the data.
 *
 * @throws UserError
 */
export const decodeInput = (bytes: Uint8Array, name: string): string =>
  removeJsonHeading(removeFence(decodeText(bytes, name)));
