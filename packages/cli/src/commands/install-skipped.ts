import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../terminal.ts";

/**
 * Completes the install if a package that `npm start` skips is missing. The package and the container have no installer.
 *
 * @param description What the package is, for the error message.
 */
export function installSkipped(name: string, description: string): void {
  const root = join(import.meta.dirname, "../../../..");
  const installer = join(root, "tools", "install", "install-all.mjs");
  if (!existsSync(installer) || existsSync(join(root, "node_modules", name))) return;
  const { status } = spawnSync(process.execPath, [installer], { stdio: ["ignore", process.stderr, process.stderr] });
  if (status !== 0) throw new UserError(`Couldn't install ${description}. Run npm ci, then try again.`);
}
