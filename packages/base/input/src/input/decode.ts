import { UserError } from "@fieldbook/kernel";
import { decodeText } from "./decode-text.ts";

/** Checks a file's size. Call it before reading the file. */
export function assertInputSize(name: string, bytes: number, maxBytes: number, hint: string): void {
  if (bytes > maxBytes) throw new UserError(`${name} is larger than ${maxBytes / 1e6} MB, which is the limit. ${hint}`);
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
 * Decodes a data file that another tool wrote, and blanks a code fence or a heading that was copied along with it.
 *
 * @throws EncodingError
 */
export function decodeInput(bytes: Uint8Array, path: string): string {
  const text = decodeText(bytes, path, { advice: "Unpack an archive first, or export a spreadsheet as CSV." });
  return removeJsonHeading(removeFence(text.replaceAll(/\r(?!\n)/g, "\n")));
}
