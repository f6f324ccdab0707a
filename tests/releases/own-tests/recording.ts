import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import type { Summary } from "../summary.ts";
import type { Invocation } from "./invocation.ts";

export interface RecordedInvocation extends Invocation {
  /** The test's title, or the manual's path. */
  readonly source: string;
}

/** The latest release's results on the command lines in its own tests and manuals. */
export interface OwnRecording {
  /** By `nameInvocation`. */
  readonly invocations: Readonly<Record<string, RecordedInvocation>>;
  /** By the same names. */
  readonly results: Readonly<Record<string, Summary>>;
  /** The number of test files, calls, and numbers that weren't recorded, by reason. */
  readonly skipped: Readonly<Record<string, number>>;
}

const file = join(import.meta.dirname, "..", "testdata", "own-tests.json.br");

export const readOwnRecording = (): OwnRecording =>
  JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) as OwnRecording;

export function writeOwnRecording(recording: OwnRecording): void {
  // Many invocations share a large file, and only a large window finds the copies.
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(file, brotliCompressSync(JSON.stringify(recording), { params }));
}
