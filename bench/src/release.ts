import { runGit } from "@fieldbook/processes/git";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { PeerError } from "./peers.ts";

/** The release that a benchmark compares against if it has no peer. */
export const release = "Fieldbook 0.10.0";
export const releaseCommit = "2fc8ad420";

/**
 * Extracts the release's source from Git into the cache and returns its directory. It shares our third-party packages.
 *
 * @throws PeerError if this clone doesn't have the commit
 */
export function checkOutRelease(): string {
  const dir = repoPath(".cache", "bench", releaseCommit);
  if (existsSync(dir)) return dir;
  const partial = `${dir}.partial`;
  rmSync(partial, { recursive: true, force: true });
  const links = join(partial, "node_modules", "@fieldbook");
  mkdirSync(links, { recursive: true });
  const archive = runGit(root, ["archive", releaseCommit]);
  if (archive.status !== 0 || spawnSync("tar", ["-x", "-C", partial], { input: archive.stdout }).status !== 0) {
    throw new PeerError(`${release}, because it couldn't be extracted from Git. Use a full clone.`);
  }
  for (const name of readdirSync(join(partial, "packages"))) symlinkSync(`../../packages/${name}`, join(links, name));
  symlinkSync("../../book", join(links, "book"));
  symlinkSync(repoPath("packages", "cli", "node_modules"), join(partial, "packages", "cli", "node_modules"));
  renameSync(partial, dir);
  return dir;
}
