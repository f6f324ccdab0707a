import * as fs from "node:fs";
import * as path from "node:path";

/**
 * Lists the files that a Markdown file links to, relative to the same directory as `file`.
 *
 * @param {string} dir @param {string} file @returns {string[]}
 */
export function listLinkedFiles(dir, file) {
  const prose = fs.readFileSync(path.join(dir, file), "utf8").replaceAll(/(`{3,}).*?\1|`[^`\n]*`/gs, "");
  const targets = prose.match(/(?<=\]\()[^):#\s/][^):#\s]*(?=[)#])/g) ?? [];
  return targets.map((target) => path.join(path.dirname(file), target));
}

/** Lists the package's Markdown, except where links point into the site. @param {string} dir @returns {string[]} */
export const listMarkdownFiles = (dir) =>
  fs
    .readdirSync(dir, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".md") && !/^(?:site|source|editions\/[^/]+\/(?:base|pages))\//.test(name));

/**
 * Copies the files that a directory's Markdown links to but that it lacks, and the files that those link to.
 *
 * @param {string} from @param {string} to
 */
export function copyLinkedFiles(from, to) {
  // The set grows during the loop.
  const pages = new Set(listMarkdownFiles(to));
  for (const page of pages) {
    for (const file of listLinkedFiles(to, page)) {
      if (fs.existsSync(path.join(to, file))) continue;
      if (!fs.existsSync(path.join(from, file))) throw new Error(`${page} links to ${file}, which doesn't exist.`);
      fs.cpSync(path.join(from, file), path.join(to, file), { recursive: true });
      if (file.endsWith(".md")) pages.add(file);
    }
  }
}
