import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/**
 * Creates or replaces a file atomically and durably: after a crash, it has all of its old content or all of the new.
 * Only its owner can read it.
 *
 * @param write Fills the empty file that takes its place.
 */
export async function replaceFile(file: string, write: (partialFile: string) => void | Promise<void>): Promise<void> {
  // The name is fixed so that a retry removes a crashed attempt, and unusual so that it isn't another backup.
  const partialFile = `${file}.fieldbook-partial`;
  rmSync(partialFile, { force: true });
  try {
    writeFileSync(partialFile, "", { mode: 0o600 });
    await write(partialFile);
    sync(partialFile);
    renameSync(partialFile, file);
  } finally {
    rmSync(partialFile, { force: true });
  }
  sync(dirname(file));
}

function sync(path: string): void {
  const descriptor = openSync(path, "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
