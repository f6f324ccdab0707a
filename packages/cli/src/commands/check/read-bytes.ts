import { decodeText } from "@fieldbook/input/decode-text";
import { constants } from "node:buffer";
import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { UserError } from "../../terminal.ts";

/** The longest string that Node can hold. */
const maxFileBytes = constants.MAX_STRING_LENGTH;
export const sizeLimit = "512 MiB";

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "no such file",
  EACCES: "permission denied",
};

/** Thrown for a history that's within `sizeLimit` but larger than the caller has memory for. */
export class OverBudgetError extends Error {}

/** Reads a history file as text. See `readBytes` and `decode`. */
export const readText = async (file: string): Promise<string> => decode(file, await readBytes(file));

/**
 * Reads a history file, and decompresses it if it's gzipped. Stops as soon as the content is known to be too large.
 *
 * @param file A path, or - for stdin.
 * @throws UserError if the file can't be read, and OverBudgetError if it has more than `budget` bytes.
 */
export async function readBytes(file: string, budget = Infinity): Promise<Uint8Array> {
  const assertSize = (size: number, name = file === "-" ? "Standard input" : file): void => {
    if (size > maxFileBytes) {
      throw new UserError(
        `${name} is larger than ${sizeLimit}, the limit for a history. Check part of it, such as one key.`,
      );
    }
    if (size > budget) throw new OverBudgetError();
  };
  let bytes: Uint8Array;
  try {
    if (file !== "-") bytes = readFile(file, assertSize);
    else bytes = fstatSync(0).isFile() ? readAll(0, assertSize) : await readPipe(assertSize);
  } catch (error) {
    if (error instanceof UserError || error instanceof OverBudgetError) throw error;
    const code = (error as NodeJS.ErrnoException).code ?? "";
    throw new UserError(
      `Can't read ${file}: ${code === "EISDIR" ? formatDirectoryHint(file) : (reasons[code] ?? String(error))}.`,
    );
  }
  if (!startsWith(bytes, 0x1f, 0x8b)) return bytes;
  const maxOutputLength = Math.min(budget, maxFileBytes);
  try {
    return gunzipSync(bytes, { maxOutputLength });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ERR_BUFFER_TOO_LARGE") assertSize(maxOutputLength + 1, `${file}, decompressed,`);
    throw new UserError(`${file} can't be decompressed: ${message}. It may be truncated or corrupt.`);
  }
}

async function readPipe(assertSize: (size: number) => void): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk as Buffer);
    size += (chunk as Buffer).length;
    assertSize(size);
  }
  return Buffer.concat(chunks);
}

function readFile(file: string, assertSize: (size: number) => void): Uint8Array {
  const descriptor = openSync(file, "r");
  try {
    return readAll(descriptor, assertSize);
  } finally {
    closeSync(descriptor);
  }
}

/** Reads a regular file into one buffer without copying it. A FIFO reports no size, so it's read in chunks. */
function readAll(descriptor: number, assertSize: (size: number) => void): Uint8Array {
  const stat = fstatSync(descriptor);
  assertSize(stat.size);
  const chunks: Buffer[] = [];
  for (let size = 0; ;) {
    const chunk = Buffer.allocUnsafe(Math.max(1 << 16, stat.size - size));
    const length = readSync(descriptor, chunk);
    if (length === 0) return chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, length));
    size += length;
    assertSize(size);
  }
}

/** Suggests the history files in a directory, such as a Jepsen store. */
function formatDirectoryHint(dir: string): string {
  const histories = findHistories(dir, 3);
  if (histories.length === 0) return "it's a directory; pass a file in it, such as history.edn";
  return `it's a directory; pass a file in it: ${histories.slice(0, 3).join(" or ")}`;
}

function findHistories(dir: string, depth: number): readonly string[] {
  for (const name of ["history.edn", "latest/history.edn"]) {
    if (existsSync(join(dir, name))) return [join(dir, name)];
  }
  if (depth === 0) return [];
  const dirs = readdirSync(dir, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  // Runs are named by timestamp, so this puts the latest first.
  const names = dirs
    .map(({ name }) => name)
    .sort()
    .toReversed()
    .slice(0, 20);
  return names.flatMap((name) => findHistories(join(dir, name), depth - 1));
}

const startsWith = (bytes: Uint8Array, ...start: readonly number[]): boolean =>
  start.every((byte, index) => bytes[index] === byte);

/**
 * Decodes a history strictly. Lenient decoding would turn all invalid bytes into U+FFFD and make different values
 * equal.
 */
export function decode(file: string, bytes: Uint8Array): string {
  if (startsWith(bytes, ...Buffer.from("JEPSEN"))) {
    const sibling = join(dirname(file), "history.edn");
    const siblingNote = existsSync(sibling) ? "" : ", which Jepsen writes next to it";
    throw new UserError(`${file} is Jepsen's binary store. Check the history itself: ${sibling}${siblingNote}.`);
  }
  return decodeText(bytes, file === "-" ? "Standard input" : file, {
    advice: "If it's an archive other than gzip, unpack it first.",
  });
}
