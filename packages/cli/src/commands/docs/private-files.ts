/** Files that only their user can read. They're in the home directory, so a project can't commit them. */
import { createHash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";
import type { Environment } from "../../command-line.ts";
import { writeFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";

const baseDirs = { docs: ["XDG_CACHE_HOME", ".cache"], tokens: ["XDG_CONFIG_HOME", ".config"] } as const;

export const hashText = (text: string): string => createHash("sha256").update(text).digest("hex");

export function locatePrivateFile(kind: keyof typeof baseDirs, key: string, environment: Environment): string {
  const [variable, defaultDir] = baseDirs[kind];
  const dir = environment[variable] ?? "";
  return join(isAbsolute(dir) ? dir : join(homedir(), defaultDir), "fieldbook", kind, hashText(key));
}

/** @throws UserError */
export function writePrivateFile(file: string, content: string | Uint8Array): void {
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  } catch (error) {
    throw new UserError(`Can't create ${dirname(file)} (${(error as NodeJS.ErrnoException).code}).`);
  }
  writeFile(file, content, true, 0o600);
}
