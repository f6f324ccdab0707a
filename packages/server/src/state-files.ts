/** The small files that a team's server keeps in the `serve` directory, inside its data directory. */
import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { SettingsError } from "./settings.ts";

export type StateEntry = "edition" | "lock" | "secret" | "site" | "store" | "url";

export const locateStateFile = (dataDir: string, entry: StateEntry): string => join(dataDir, "serve", entry);

export function readStateFile(dataDir: string, entry: StateEntry): string | undefined {
  const file = locateStateFile(dataDir, entry);
  return existsSync(file) ? readFileSync(file, "utf8").trim() || undefined : undefined;
}

/**
 * Replaces a file atomically, so neither a crash nor a full disk truncates it. An unchanged value isn't written.
 *
 * @throws SettingsError if the file can't be written.
 */
export function writeStateFile(dataDir: string, entry: StateEntry, value: string): void {
  if ((readStateFile(dataDir, entry) ?? "") === value) return;
  const file = locateStateFile(dataDir, entry);
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileAtomically(file, `${value}\n`, { mode: 0o600 });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new SettingsError(
      code === "ENOSPC" || code === "EDQUOT"
        ? `Can't write ${file}: the disk is full. Free up space, and restart the server.`
        : `Can't write ${file} (${code ?? "unknown"}). Set FIELDBOOK_DATA to a directory this user can write to.`,
      { cause: error },
    );
  }
}

/** Runs a write that a server can do without, so that it still starts on a full disk. The next start tries again. */
export function warnIfUnwritable(write: () => void, warn: (text: string) => void): void {
  try {
    write();
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    warn(`Warning: ${error.message}`);
  }
}
