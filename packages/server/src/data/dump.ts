import { createHash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import * as v from "valibot";
import { stampSchema } from "./backup-stamp.ts";
import type { BackupStamp } from "./backup-stamp.ts";
import { readTables } from "./copy-tables.ts";
import type { TableRows } from "./copy-tables.ts";
import { ownTables } from "./list-tables.ts";
import type { Store } from "./store.ts";
import { StoreError } from "./store-error.ts";

/*
 * A dump is gzipped JSON Lines: a header, one line per batch of rows, and a trailer with the SHA-256 of the preceding
 * lines, which detects truncation and changes. Dumps are streamed in both directions.
 */

const headerSchema = v.object({
  fieldbook: v.literal("dump"),
  version: v.literal(1),
  /** Without it, the dump has every table in the database, including other applications'. */
  ownTablesOnly: v.optional(v.boolean()),
  stamp: v.optional(stampSchema),
});
const tableNameSchema = v.object({ table: v.string() });
const tableSchema = v.object({
  table: v.string(),
  rows: v.array(v.record(v.string(), v.nullable(v.union([v.string(), v.number()])))),
});
const trailerSchema = v.object({ sha256: v.string() });

async function* dumpLines(store: Store, stamp: BackupStamp | undefined): AsyncGenerator<string> {
  const hash = createHash("sha256");
  const serializeAndHash = (content: unknown): string => {
    const line = `${JSON.stringify(content)}\n`;
    hash.update(line);
    return line;
  };
  yield serializeAndHash({ fieldbook: "dump", version: 1, ownTablesOnly: true, stamp });
  for await (const rows of readTables(store)) yield serializeAndHash(rows);
  yield `${JSON.stringify({ sha256: hash.digest("hex") })}\n`;
}

/** Writes a snapshot of our tables to a file that only its owner can read. */
export async function writeDump(store: Store, file: string, stamp?: BackupStamp): Promise<void> {
  await pipeline(Readable.from(dumpLines(store, stamp)), createGzip(), createWriteStream(file, { mode: 0o600 }));
}

/** Checks for gzip's magic bytes (RFC 1952, section 2.3.1). */
export const isDump = (content: Uint8Array): boolean => content[0] === 0x1f && content[1] === 0x8b;

/** Splits only on line feeds, because content can contain other line separators. */
async function* splitLines(file: string): AsyncGenerator<string> {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  let pieces: string[] = [];
  const gunzip = createGunzip();
  // Errors also surface in the loop below, which throws them.
  pipeline(createReadStream(file), gunzip).catch(() => {});
  for await (const chunk of gunzip as AsyncIterable<Uint8Array>) {
    const [first = "", ...rest] = decoder.decode(chunk, { stream: true }).split("\n");
    pieces.push(first);
    for (const piece of rest) {
      yield pieces.join("");
      pieces = [piece];
    }
  }
  if (pieces.join("") !== "") throw new Error("its last line is incomplete");
}

/** Streams a dump's lines and flags the last one. */
async function* decompressLines(file: string): AsyncGenerator<{ readonly line: string; readonly isLast: boolean }> {
  let line: string | undefined;
  for await (const next of splitLines(file)) {
    if (line !== undefined) yield { line, isLast: false };
    line = next;
  }
  if (line !== undefined) yield { line, isLast: true };
}

function throwCorrupt(error: unknown): never {
  const reason = error instanceof Error ? error.message : String(error);
  throw new StoreError(`The backup is corrupt (${reason}). Use a different backup.`, { cause: error });
}

/** @throws StoreError if the dump has no header. */
export async function readDumpStamp(file: string): Promise<BackupStamp | undefined> {
  const lines = splitLines(file);
  try {
    return v.parse(headerSchema, JSON.parse(String((await lines.next()).value))).stamp;
  } catch (error) {
    return throwCorrupt(error);
  } finally {
    await lines.return(undefined);
  }
}

/**
 * Verifies the whole dump, then yields its batches of our tables.
 *
 * @throws StoreError if it's truncated or modified.
 */
export async function* readDump(file: string): AsyncGenerator<TableRows> {
  await checkDump(file).catch(throwCorrupt);
  const parseLine = createLineParser();
  for await (const { line, isLast } of decompressLines(file)) {
    const batch = isLast ? undefined : parseLine(line);
    if (batch !== undefined) yield batch;
  }
}

/**
 * Returns a parser for one dump's lines, which skips the header and other programs' tables. If the dump has only
 * Fieldbook's tables, an unknown one is from a newer release. It's returned, so that the restore fails instead of losing it.
 */
function createLineParser(): (line: string) => TableRows | undefined {
  let header: v.InferOutput<typeof headerSchema> | undefined;
  return (line) => {
    const content: unknown = JSON.parse(line);
    if (header === undefined) {
      header = v.parse(headerSchema, content);
      return undefined;
    }
    const isOurs = header.ownTablesOnly === true || ownTables.has(v.parse(tableNameSchema, content).table);
    return isOurs ? v.parse(tableSchema, content) : undefined;
  };
}

async function checkDump(file: string): Promise<void> {
  const hash = createHash("sha256");
  const parseLine = createLineParser();
  let sha256: string | undefined;
  for await (const { line, isLast } of decompressLines(file)) {
    if (isLast) ({ sha256 } = v.parse(trailerSchema, JSON.parse(line)));
    else parseLine(line);
    if (!isLast) hash.update(`${line}\n`);
  }
  if (sha256 !== hash.digest("hex")) throw new Error("its checksum doesn't match");
}
