import { setPass } from "@fieldbook/content/runbook-tests";
import type { EditionDir, PassRecord } from "@fieldbook/content/runbook-tests";
import { chmodSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeFile } from "../../../files.ts";

/**
 * Sets or removes a runbook's `passed:` line, and returns whether that changed the file. It reads the file again, so
 * that an edit made during the test isn't lost.
 *
 * @throws UserError or ContentError
 */
export function recordPass(dir: EditionDir, file: string, pass: PassRecord | undefined): boolean {
  const text = dir.readToEdit(file);
  const edited = setPass(text, pass, dir.resolvePath(file));
  if (edited === text) return false;
  const path = join(dir.path, file);
  const { mode } = statSync(path);
  writeFile(path, edited, true, mode);
  // The umask may have removed some of the permissions.
  chmodSync(path, mode);
  return true;
}
