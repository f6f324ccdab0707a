import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { UserError } from "../../terminal.ts";

/** Running the probe lab inside the package leaves these behind. */
const labInstalls = new Set(["node_modules", ".venv"]);

/**
 * Packs an installed package into a tarball, offline, and returns the tarball's file name.
 *
 * @throws UserError if npm is missing or fails
 */
export function packInstalled(installedDir: string, destination: string): string {
  const workDir = mkdtempSync(join(tmpdir(), "fieldbook-pack-"));
  try {
    // pnpm installs identical files as hard links, which npm packs but doesn't unpack.
    const copy = join(workDir, "package");
    cpSync(installedDir, copy, { recursive: true, filter: (path) => !labInstalls.has(basename(path)) });
    const flags = ["--offline", "--ignore-scripts", "--loglevel=error", "--no-json", "--no-dry-run"];
    const paths = ["--cache", join(workDir, "cache"), "--pack-destination", resolve(destination)];
    const { status, stdout, stderr, error } = spawnSync("npm", ["pack", ...flags, ...paths], {
      cwd: copy,
      encoding: "utf8",
    });
    if (status !== 0) throw new UserError(`npm couldn't pack this copy (${error?.message ?? stderr.split("\n")[0]})`);
    return stdout.trim();
  } finally {
    rmSync(workDir, { recursive: true, force: true });
  }
}
