import * as fs from "node:fs";
import * as path from "node:path";
import { followBases } from "../../packages/cli/bin/edition-dirs.mjs";

/**
 * Finds `base` in its usual forms, because `npm start` needs it before the YAML parser is installed.
 *
 * @param {string} config
 */
const matchBase = (config) => /(?:^|[{,] *)["']?base["']? *:\s*["']?([a-z0-9-]+)/m.exec(config)?.[1];

/** @param {string | undefined} edition */
export const listEditionDirs = (edition) => followBases(edition, matchBase);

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
