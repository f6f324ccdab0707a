import { spawnSync } from "node:child_process";
import { root } from "../shared/paths.mjs";
import { sourceFiles } from "../shared/source-files.mjs";

const { status, stdout } = spawnSync("git", ["ls-files", "-z"], { cwd: root, encoding: "utf8", maxBuffer: Infinity });
const inGit = status === 0 && stdout !== "" ? new Set(stdout.split("\0")) : undefined;

/**
 * The files that the package may copy. A clone can also hold settings, and the binaries and reports that running an
 * example leaves behind. A source archive has no Git, but none of those either.
 */
export const trackedFiles: readonly string[] = sourceFiles().filter((file) => inGit?.has(file) ?? true);
