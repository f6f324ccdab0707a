import * as fs from "node:fs";
import * as path from "node:path";

export { listEditionDirs } from "../../packages/cli/bin/edition-dirs.mjs";

/** A larger file is identified by its size and time, so an unrelated disk image costs nothing. */
const maxReadBytes = 1_000_000;

/**
 * Adds an edition's files to a hash. Symlinks aren't followed. Hidden directories count, because they can hold images.
 *
 * @param {import("node:crypto").Hash} hash
 * @param {string} dir
 */
export function hashEdition(hash, dir) {
  for (const name of fs.readdirSync(dir).sort()) {
    const file = path.join(dir, name);
    const stats = fs.lstatSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory() && name !== ".git" && name !== "node_modules") hashEdition(hash, file);
    if (stats?.isFile() !== true || name.startsWith(".")) continue;
    hash
      .update(`${file}\0${stats.size}\0`)
      .update(stats.size > maxReadBytes ? String(stats.mtimeMs) : fs.readFileSync(file));
  }
}
