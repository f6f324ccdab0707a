import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { UserError } from "../../terminal.ts";

/** Running the probe lab inside the package leaves these directories behind. */
const labLeftovers = new Set(["node_modules", ".venv"]);

/** `cpSync` would keep a read-only directory read-only, and then the copy couldn't be deleted. */
function copyPackageFiles(from: string, to: string): void {
  mkdirSync(to);
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    if (labLeftovers.has(entry.name)) continue;
    const copy = entry.isDirectory() ? copyPackageFiles : copyFileSync;
    copy(join(from, entry.name), join(to, entry.name));
  }
}

function packCopy(installedDir: string, destination: string, workDir: string): string {
  // pnpm installs identical files as hard links, which npm packs but doesn't unpack.
  const copy = join(workDir, "package");
  copyPackageFiles(installedDir, copy);
  const flags = ["--offline", "--ignore-scripts", "--loglevel=error", "--no-json", "--no-dry-run"];
  const paths = ["--cache", join(workDir, "cache"), "--pack-destination", resolve(destination)];
  const { status, stdout, stderr, error } = spawnSync("npm", ["pack", ...flags, ...paths], {
    cwd: copy,
    encoding: "utf8",
  });
  if (status !== 0) throw error ?? new Error(stderr.split("\n")[0]);
  return stdout.trim();
}

/**
 * Packs an installed package into a tarball, offline, and returns the tarball's file name.
 *
 * @throws UserError if the package can't be copied to a temporary directory, or if npm is missing or fails
 */
export function packInstalled(installedDir: string, destination: string): string {
  let workDir: string | undefined;
  try {
    workDir = mkdtempSync(join(tmpdir(), "fieldbook-pack-"));
    return packCopy(installedDir, destination, workDir);
  } catch (error) {
    throw new UserError(`npm couldn't pack this copy (${(error as Error).message})`);
  } finally {
    if (workDir !== undefined) rmSync(workDir, { recursive: true, force: true });
  }
}
