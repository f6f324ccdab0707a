import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { root } from "./paths.mjs";

const generated = /^(node_modules|dist|target|\.cache|\.git)$/;

/**
 * Lists the files under a directory, skipping generated ones.
 *
 * @param {string} directory
 * @returns {string[]} sorted paths, relative to `directory`
 */
function listFiles(directory) {
  return fs
    .readdirSync(directory)
    .filter((name) => !generated.test(name))
    .sort()
    .flatMap((name) => {
      const stats = fs.statSync(path.join(directory, name), { throwIfNoEntry: false });
      if (stats?.isDirectory()) return listFiles(path.join(directory, name)).map((file) => `${name}/${file}`);
      return stats?.isFile() ? [name] : [];
    });
}

/**
 * Lists the project's source files, including uncommitted ones. In a clone, untracked top-level entries are left out:
 * they're things like a saved run or a data directory.
 *
 * @param {string} [project] the project's root directory
 * @returns {string[]} sorted paths, relative to the root
 */
export function sourceFiles(project = root) {
  const tracked = spawnSync("git", ["-C", project, "ls-tree", "-z", "--name-only", "HEAD"], { encoding: "utf8" });
  if (tracked.status !== 0 || tracked.stdout === "") return listFiles(project);
  return tracked.stdout
    .split("\0")
    .filter((name) => name !== "" && fs.existsSync(path.join(project, name)))
    .flatMap((name) => {
      const entry = path.join(project, name);
      return fs.statSync(entry).isDirectory() ? listFiles(entry).map((file) => `${name}/${file}`) : [name];
    })
    .sort();
}
