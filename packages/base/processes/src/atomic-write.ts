/**
 * Replaces a file so that readers, even after a power failure, see all of its old content or all of the new. The file
 * is always a new one: it doesn't inherit the old mode, and a link at its path is replaced instead of written through.
 */
import { randomUUID } from "node:crypto";
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export interface AtomicWriteOptions {
  /** The permissions, before the umask. Default: 0o666. */
  readonly mode?: number;
  /**
   * The temporary file, on the same file system. With a fixed name, a retry removes what a crash left behind, but there
   * can only be one writer. Default: a random name next to the file, which can't be one of the user's files.
   */
  readonly tempPath?: string;
  /** Whether to sync. Only turn it off for a file that nothing reads after a crash. Default: true. */
  readonly isDurable?: boolean;
}

/** Some file systems can't sync a directory, and a directory can be writable without being readable. */
const unsupportedCodes = new Set(["EACCES", "EINVAL", "EISDIR", "ENOTSUP", "EPERM"]);

function syncDirectory(dir: string): void {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(dir, "r");
    fsyncSync(descriptor);
  } catch (error) {
    if (!unsupportedCodes.has((error as NodeJS.ErrnoException).code ?? "")) throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function startReplacing(path: string, options: AtomicWriteOptions) {
  const { mode = 0o666, tempPath = join(dirname(path), `.fieldbook-${randomUUID()}`), isDurable = true } = options;
  // A leftover file would keep its own mode, and a link would be followed.
  rmSync(tempPath, { force: true });
  const descriptor = openSync(tempPath, "wx", mode);
  const commit = (): void => {
    if (isDurable) fsyncSync(descriptor);
    renameSync(tempPath, path);
    // The rename isn't durable until the directory is synced.
    if (isDurable) syncDirectory(dirname(path));
  };
  const cleanUp = (): void => {
    closeSync(descriptor);
    rmSync(tempPath, { force: true });
  };
  return { tempPath, descriptor, commit, cleanUp };
}

export function writeFileAtomically(
  path: string,
  content: string | Uint8Array,
  options: AtomicWriteOptions = {},
): void {
  const { descriptor, commit, cleanUp } = startReplacing(path, options);
  try {
    writeFileSync(descriptor, content);
    commit();
  } finally {
    cleanUp();
  }
}

/**
 * Like `writeFileAtomically`, for content that's streamed or that a library writes.
 *
 * @param fill Writes to the empty temporary file, without replacing it.
 */
export async function fillFileAtomically(
  path: string,
  fill: (tempPath: string) => Promise<void>,
  options: AtomicWriteOptions = {},
): Promise<void> {
  const { tempPath, commit, cleanUp } = startReplacing(path, options);
  try {
    await fill(tempPath);
    commit();
  } finally {
    cleanUp();
  }
}
