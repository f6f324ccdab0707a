import { closeSync, openSync, readdirSync, readSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { readProc } from "@fieldbook/processes";

const header = Buffer.from("SQLite format 3\0");

export const listEntries = (dir: string) => readProc(() => readdirSync(dir, { withFileTypes: true })) ?? [];

/** Lists the files under `dir` that were created or changed after a time. It skips the ones that it can't read. */
export function listChangedFiles(dir: string, sinceMs: number): string[] {
  return listEntries(dir).flatMap((entry) => {
    const path = join(dir, entry.name);
    if (entry.isDirectory()) return listChangedFiles(path, sinceMs);
    return entry.isFile() && readProc(() => statSync(path).ctimeMs >= sinceMs) ? path : [];
  });
}

/** Reads up to `length` bytes. A negative position counts from the end. */
export function readBytes(path: string, position: number, length: number): Buffer {
  const [file, bytes] = [openSync(path, "r"), Buffer.alloc(length)];
  try {
    const start = position < 0 ? Math.max(0, statSync(path).size + position) : position;
    return bytes.subarray(0, readSync(file, bytes, { position: start }));
  } finally {
    closeSync(file);
  }
}

/** Lists the SQLite databases among these files, unless they're ignored. In WAL mode, a write may only have changed the log. */
export const listSqliteFiles = (paths: readonly string[], ignored: readonly string[]): string[] =>
  [...new Set(paths.map((path) => path.replace(/-wal$/, "")))].filter(
    (path) => !ignored.includes(basename(path)) && readProc(() => readBytes(path, 0, header.length).equals(header)),
  );

export const suggestIgnoring = (name: string): string => `If your requests don't need it, add --ignore ${name}.`;

export const describeSqlite = (subject: string, path: string): string =>
  `${subject} used the SQLite file ${path}, which can't be probed. Have it use $DATABASE_URL instead. ` +
  suggestIgnoring(basename(path));
