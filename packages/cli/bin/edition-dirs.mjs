import * as fs from "node:fs";
import * as path from "node:path";

/** @param {string} dir */
function readConfig(dir) {
  try {
    // `npm start` runs this before our packages can be imported. A base's name is ASCII, so dropping the byte order
    // mark and the NULs is enough to find it in UTF-16.
    const text = fs.readFileSync(path.join(dir, "edition.yaml"), "utf8");
    return text.replace(/^\uFFFD+/, "").replaceAll("\0", "");
  } catch {
    // The build reports a missing or unreadable file. Throwing here would stop a running server.
    return "";
  }
}

/**
 * Lists the directories of an edition and its bases. The build reports any error in `base`.
 *
 * @param {string | undefined} edition
 * @param {(config: string) => string | undefined} readBase
 * @returns {string[]}
 */
export function followBases(edition, readBase) {
  /** @type {string[]} */
  const dirs = [];
  let dir = edition ? path.resolve(edition) : undefined;
  while (dir !== undefined && !dirs.includes(dir) && fs.statSync(dir, { throwIfNoEntry: false })?.isDirectory()) {
    dirs.push(dir);
    const base = readBase(readConfig(dir));
    dir = base === undefined || base === "fieldbook" ? undefined : path.join(path.dirname(dir), base);
  }
  return dirs;
}
