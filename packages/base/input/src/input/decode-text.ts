/** Decodes users' text files. It never guesses an encoding, because a wrong guess silently garbles names. */
import { FileError } from "@fieldbook/kernel";

/** Browsers and Node both have this class, but it isn't part of the language's own types. */
declare const TextDecoder: new (
  encoding: string,
  options: { fatal?: boolean; ignoreBOM?: boolean },
) => { decode(bytes: Uint8Array): string };

/** A file isn't in an encoding that Fieldbook reads or edits. */
export class EncodingError extends FileError {
  override readonly name = "EncodingError";
}

const saveAsUtf8 = "Save it as UTF-8.";

function getEncoding([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

const decodeLeniently = (bytes: Uint8Array): string => new TextDecoder(getEncoding(bytes), {}).decode(bytes);

function createError(bytes: Uint8Array, path: string, hint: string): EncodingError {
  const text = decodeLeniently(bytes);
  const index = text.search(/[\0\uFFFD]/);
  let line = 1;
  for (let at = text.indexOf("\n"); at >= 0 && at < index; at = text.indexOf("\n", at + 1)) line += 1;
  const detail = text[index] === "\0" ? " (it has a NUL character)" : "";
  return new EncodingError({ path, line }, `This file isn't UTF-8 text${detail}.`, hint);
}

interface DecodeOptions {
  /** Whether the text keeps its byte order mark. */
  readonly keepsMark?: boolean;
  /** A sentence to add to the error, for a kind of file that's often given in a binary format. */
  readonly advice?: string;
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark.
 *
 * @throws EncodingError for anything else
 */
export function decodeText(bytes: Uint8Array, path: string, { keepsMark = false, advice }: DecodeOptions = {}): string {
  try {
    const text = new TextDecoder(getEncoding(bytes), { fatal: true, ignoreBOM: keepsMark }).decode(bytes);
    // UTF-16 without a mark, such as what Windows PowerShell's >> appends, is valid UTF-8 that's full of NULs.
    if (!text.includes("\0")) return text;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
  }
  throw createError(bytes, path, advice === undefined ? saveAsUtf8 : `${saveAsUtf8} ${advice}`);
}

/**
 * Decodes a file that will be written back or patched. Encoding the text as UTF-8 gives the same bytes again.
 *
 * @throws EncodingError unless it's UTF-8
 */
export function decodeForEditing(bytes: Uint8Array, path: string): string {
  if (getEncoding(bytes) === "utf-8") return decodeText(bytes, path, { keepsMark: true });
  throw new EncodingError({ path, line: 1 }, "This file is UTF-16, and Fieldbook only edits UTF-8.", saveAsUtf8);
}

/**
 * Returns as much of any file's text as can be read, to search it for ASCII, such as a key or a secret to hide. It's for
 * files that the user didn't ask us to read, or can't fix. The result may be garbled, so never show it.
 */
export const decodeForScanning = (bytes: Uint8Array): string => decodeLeniently(bytes).replaceAll("\0", "");
