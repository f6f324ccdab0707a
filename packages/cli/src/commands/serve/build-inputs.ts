/** Identifies everything that a site is built from, except for the release and settings, which its stamp lists. */
import { isPackaged, sourceDir } from "@fieldbook/installation";
import { queryGit } from "@fieldbook/processes/git";
import { hashHandbook, hasLinkPreviews, isOwnOutput } from "@fieldbook/site/builder";
import { createHash } from "node:crypto";
import { lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { listEditionDirs } from "../../edition-dirs.ts";

/** Git supplies each page's dates, renames, and edit link. */
const gitQueries = [
  ["rev-parse", "--show-toplevel", "HEAD"],
  ["symbolic-ref", "HEAD"],
  ["config", "remote.origin.url"],
  // Deepening a shallow clone adds history without changing HEAD.
  ["rev-list", "--count", "HEAD"],
  ["ls-files", "--stage"],
];

/**
 * Lists each file's path, size, and ctime, which a copy can't preserve. Every directory counts, because a page can use
 * an image from any of them. So do packages in `pages/`, which can be part of the incident that tests a runbook.
 */
function listFileStamps(dir: string, pagesDir = join(dir, "pages", "/")): readonly string[] {
  return readdirSync(dir).flatMap((name) => {
    if (name === ".git" || (name === "node_modules" && !dir.startsWith(pagesDir))) return [];
    const path = join(dir, name);
    const stats = lstatSync(path);
    if (stats.isDirectory()) return listFileStamps(path, pagesDir);
    return isOwnOutput(stats) ? [] : `${path} ${stats.size} ${stats.ctimeMs}`;
  });
}

/** Hashes the files and Git state of an edition and its bases. */
export function hashEditionInputs(edition: string | undefined): string {
  const editions = listEditionDirs(edition).map((dir) => ({
    files: listFileStamps(dir),
    git: gitQueries.map((args) => queryGit(dir, ...args)),
  }));
  return createHash("sha256").update(JSON.stringify(editions)).digest("hex");
}

/** A clone's version pages come from its Git history. The package ships them. */
function hashHandbookHistory(cloneDir: string): string {
  if (isPackaged) return "";
  return createHash("sha256")
    .update(queryGit(cloneDir, "rev-list", "HEAD") ?? "")
    .digest("hex");
}

/** Returns `undefined` if a file can't be read. The build then runs, and reports that file if it's needed. */
export function hashBuildInputs(edition: string | undefined, cloneDir = sourceDir): string | undefined {
  try {
    return [hashEditionInputs(edition), hashHandbook(), hashHandbookHistory(cloneDir), hasLinkPreviews()].join(" ");
  } catch (error) {
    if (error instanceof Error && "syscall" in error) return undefined;
    throw error;
  }
}
