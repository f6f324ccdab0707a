// A request is made of strings, but a file that it uploads may not be text. As in Python's surrogateescape, the lone
// surrogate U+DCxx stands for the byte xx. Decoded text never contains one, and it survives JSON.
import { isUtf8 } from "node:buffer";
import { readFileSync, statSync } from "node:fs";
import { UserError } from "@fieldbook/kernel";

const rawByte = /([\uDC00-\uDCFF]+)/u;
const escapeByte = (char: string): string => String.fromCodePoint(0xdc00 + char.codePointAt(0)!);

export const hasRawBytes = (text: string): boolean => rawByte.test(text);

/** Escapes every byte that isn't ASCII. */
export const toRawBytes = (bytes: Buffer): string => bytes.toString("latin1").replaceAll(/[\x80-\xFF]/g, escapeByte);

/** Returns a string that's sent as exactly these bytes, even if they look like a `{{…}}` placeholder. */
export const toVerbatim = (bytes: Buffer): string =>
  (isUtf8(bytes) ? bytes.toString() : toRawBytes(bytes)).replaceAll(/(?<=\{)\{/g, escapeByte);

export const toBytes = (text: string): Buffer =>
  // Encoding as Latin-1 keeps each character's low byte.
  Buffer.concat(text.split(rawByte).map((part, index) => Buffer.from(part, index % 2 === 0 ? "utf8" : "latin1")));

/** Like `encodeURIComponent`, but it also takes raw bytes. */
export const percentEncode = (text: string): string =>
  text.replaceAll(/[^\w.!~*'()-]+/g, (run) => toBytes(run).toString("hex").toUpperCase().replaceAll(/../g, "%$&"));

const maxFileBytes = 10_000_000;

/** Reads a file that a request names. */
export function readNamedFile(path: string, where: string): Buffer {
  let problem: string;
  try {
    const stats = statSync(path);
    if (stats.isFile() && stats.size <= maxFileBytes) return readFileSync(path);
    problem = stats.isFile() ? "it's larger than 10 MB. Use a smaller sample" : "it isn't a regular file. Name one";
  } catch (error) {
    problem = `${(error as NodeJS.ErrnoException).code}. Give its path relative to the file of requests`;
  }
  throw new UserError(`${where}: Can't read ${path}: ${problem}.`);
}
