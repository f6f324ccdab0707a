import { assertInputSize, decodeInput, describeForeignFormat } from "@fieldbook/input";
import { decodeForEditing, decodeText } from "@fieldbook/input/decode-text";
import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { appendFileSync, existsSync, readFileSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { UserError } from "./terminal.ts";

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "no such file",
  EISDIR: "it's a directory, not a file",
  EACCES: "permission denied",
  ENOSPC: "the disk is full",
};

function describeFileError(error: unknown): string {
  const code = (error as NodeJS.ErrnoException).code ?? "";
  return reasons[code] ?? (error instanceof Error ? error.message : String(error));
}

/** Just under the longest string that Node can hold. */
const maxTextBytes = 500_000_000;

/** @throws UserError if the file can't be read or is larger than `maxBytes`. */
export function readFileBytes(
  path: string,
  maxBytes = maxTextBytes,
  hint = "Split it into several files.",
): Uint8Array {
  const attempt = <Value>(read: () => Value): Value => {
    try {
      return read();
    } catch (error) {
      throw new UserError(`Can't read ${path}: ${describeFileError(error)}.`);
    }
  };
  assertInputSize(
    path,
    attempt(() => statSync(path).size),
    maxBytes,
    hint,
  );
  const bytes = attempt(() => readFileSync(path));
  // A pipe has no size until it's read.
  assertInputSize(path, bytes.length, maxBytes, hint);
  return bytes;
}

/** Reads another tool's file: checks its size, decodes it, and rejects known unsupported formats. */
export function readInputFile(path: string, sizeHint?: string): string {
  const text = decodeInput(readFileBytes(path, maxTextBytes, sizeHint), path);
  const foreign = describeForeignFormat(text);
  if (foreign !== undefined) throw new UserError(`Can't read ${path}. ${foreign}`);
  return text;
}

/** @throws UserError that names the file and the fix. */
export const readTextFile = (path: string): string => decodeText(readFileBytes(path), path);

/** Reads a file to change or patch it. Unlike `readTextFile`, this keeps a byte order mark, and rejects UTF-16. */
export const readFileToEdit = (path: string): string => decodeForEditing(readFileBytes(path), path);

/**
 * Writes a file atomically.
 *
 * @param mode The file permissions. Defaults to the system's.
 * @throws UserError if the file exists and `force` isn't set, or if it can't be written.
 */
export function writeFile(path: string, content: string | Uint8Array, force: boolean, mode = 0o666): void {
  assertWritable(path, force);
  try {
    writeFileAtomically(path, content, { mode });
  } catch (error) {
    throw new UserError(`Can't write ${path}: ${describeFileError(error)}.`);
  }
}

/**
 * Validates an output path before any expensive work starts.
 *
 * @throws UserError if the file exists and can't be overwritten, or if the path is invalid.
 */
export function assertWritable(path: string, force: boolean): void {
  if (path.trim() === "") throw new UserError("The output file name is empty.");
  const dir = dirname(resolve(path));
  if (!existsSync(dir)) throw new UserError(`No such directory: ${dir}. Create it or choose another path.`);
  if (force || !existsSync(path)) return;
  throw new UserError(`${path} already exists. Use --force to overwrite it, or choose another name.`);
}

/** Appends the lines that a file such as `.gitignore` lacks, creating it if necessary. */
export function addLines(path: string, lines: readonly string[]): void {
  const text = existsSync(path) ? readFileToEdit(path).replace(/^\uFEFF/, "") : "";
  const missing = lines.filter((line) => !text.split(/\r?\n/).includes(line));
  if (missing.length > 0) appendFileSync(path, `${/[^\n]$/.test(text) ? "\n" : ""}${missing.join("\n")}\n`);
}
