import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { compareReleases } from "../recordings.ts";
import type { Summary } from "../summary.ts";
import type { Invocation } from "./invocation.ts";

export interface RecordedInvocation extends Invocation {
  /** The test's title, or the manual's path. */
  readonly source: string;
}

/** A release's results on the command lines in its own tests and manuals, and in those of earlier releases. */
export interface OwnRecording {
  /** The invocations that no earlier release had, by `nameInvocation`. */
  readonly invocations: Readonly<Record<string, RecordedInvocation>>;
  /** The results of those and of all earlier invocations, by name. */
  readonly results: Readonly<Record<string, Summary>>;
  /** The number of test files, calls, and numbers that weren't recorded, by reason. */
  readonly skipped: Readonly<Record<string, number>>;
  /** Every page and section that `docs` listed. */
  readonly docsIds: readonly string[];
}

const dir = join(import.meta.dirname, "..", "testdata", "own-tests");

/** Returns the recordings by release, oldest first. */
export const readOwnRecordings = (): ReadonlyMap<string, OwnRecording> =>
  new Map(
    readdirSync(dir)
      .toSorted(compareReleases)
      .map((file) => [
        basename(file, ".json.br"),
        JSON.parse(brotliDecompressSync(readFileSync(join(dir, file))).toString()) as OwnRecording,
      ]),
  );

/** Returns the invocations of all these recordings, by name. */
export const mergeInvocations = (
  recordings: ReadonlyMap<string, OwnRecording>,
): ReadonlyMap<string, RecordedInvocation> =>
  new Map([...recordings.values()].flatMap(({ invocations }) => Object.entries(invocations)));

export function writeOwnRecording(release: string, recording: OwnRecording): void {
  // Many invocations share a large file, and only a large window finds the copies.
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 };
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, `${release}.json.br`), brotliCompressSync(JSON.stringify(recording), { params }));
}
