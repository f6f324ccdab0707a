import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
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
  // pnpm installs identical files as hard links, which tar packs but npm doesn't unpack.
  const copy = join(workDir, "package");
  copyPackageFiles(installedDir, copy);
  // A package that was linked from its build directory has its own archives beside it.
  for (const name of readdirSync(copy)) if (/\.(?:tgz|tar\.gz)$/.test(name)) rmSync(join(copy, name));
  // `npm pack` takes several times as long, to select files that it already selected and to compress them hardest.
  const { status, stderr, error } = spawnSync("tar", ["--numeric-owner", "-cf", "package.tar", "package"], {
    cwd: workDir,
    // Otherwise, macOS adds a ._ file for each file that has extended attributes.
    env: { ...process.env, COPYFILE_DISABLE: "1", TAR_OPTIONS: "" },
    encoding: "utf8",
  });
  if (status !== 0) throw error ?? new Error(stderr.split("\n")[0]);
  const { name, version } = JSON.parse(readFileSync(join(copy, "package.json"), "utf8")) as Record<string, string>;
  const file = `${name}-${version}.tgz`;
  writeFileSync(join(destination, file), gzipSync(readFileSync(join(workDir, "package.tar")), { level: 4 }));
  return file;
}

/**
 * Packs an installed package into a tarball, offline, and returns the tarball's file name.
 *
 * @throws UserError if the package can't be copied to a temporary directory, or if tar is missing or fails
 */
export function packInstalled(installedDir: string, destination: string): string {
  let workDir: string | undefined;
  try {
    workDir = mkdtempSync(join(tmpdir(), "fieldbook-pack-"));
    return packCopy(installedDir, destination, workDir);
  } catch (error) {
    throw new UserError(`this copy couldn't be packed (${(error as Error).message})`);
  } finally {
    if (workDir !== undefined) rmSync(workDir, { recursive: true, force: true });
  }
}
