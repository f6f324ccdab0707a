// What an incident adds to a sandbox before its hosts boot.
import { createReadStream, statSync } from "node:fs";
import type { MountedArchive } from "./archive-cache.ts";

export interface AddedFile {
  /** Absolute, in the sandbox. */
  readonly path: string;
  readonly content: Buffer;
  readonly isExecutable: boolean;
}

/** A large file on this machine, which is streamed so that it's only in memory once. */
export interface CopiedFile extends Omit<AddedFile, "content"> {
  readonly source: string;
}

export interface Additions {
  /** Each host gets its own copy of the ones in /etc. Those in `filesDir` are read-only. */
  readonly files: readonly (AddedFile | CopiedFile)[];
  /** More names for the sandbox's only user. */
  readonly users: readonly string[];
  /** Empty directories in /etc and /var, for every host. */
  readonly dirs: readonly string[];
  readonly archives?: readonly MountedArchive[];
}

export const noAdditions: Additions = { files: [], users: [], dirs: [] };

/** boot.sh makes this directory read-only, if it exists. */
export const filesDir = "/srv/files";

/** Yields the input for unpack.sh. */
export async function* packFiles(files: Additions["files"]): AsyncGenerator<Buffer> {
  for (const file of files) {
    const size = "content" in file ? file.content.length : statSync(file.source).size;
    yield Buffer.from(`${file.isExecutable ? "x" : "-"} ${size} ${file.path}\0`);
    yield* "content" in file ? [file.content] : createReadStream(file.source, { highWaterMark: 1 << 20 });
  }
}
