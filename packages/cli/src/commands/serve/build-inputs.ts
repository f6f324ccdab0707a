/** Identifies everything that a site is built from, except for the release and settings, which its stamp lists. */
import { isPackaged, sourceDir } from "@fieldbook/installation";
import { queryGit } from "@fieldbook/processes/git";
import { hashHandbook, hasLinkPreviews, takeSnapshot } from "@fieldbook/site/builder";
import type { Snapshot } from "@fieldbook/site/builder";
import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { listEditionDirs } from "../../edition-dirs.ts";

export const snapshotEdition = (edition: string | undefined): Snapshot | undefined =>
  takeSnapshot(listEditionDirs(edition).map((dir) => resolve(dir)));

/** Hashes the files and Git state of an edition and its bases. */
export const hashEditionInputs = (snapshot: Snapshot): string =>
  createHash("sha256")
    .update(JSON.stringify(snapshot.map(({ files, git }) => [[...files], git])))
    .digest("hex");

export interface BuildInputs {
  readonly hash: string;
  readonly snapshot: Snapshot;
}

/** A clone's version pages come from its Git history. The package ships them. */
function hashHandbookHistory(cloneDir: string): string {
  if (isPackaged) return "";
  return createHash("sha256")
    .update(queryGit(cloneDir, "rev-list", "HEAD") ?? "")
    .digest("hex");
}

/** Returns `undefined` if a file can't be read. The build then runs, and reports that file if it's needed. */
export function readBuildInputs(edition: string | undefined, cloneDir = sourceDir): BuildInputs | undefined {
  try {
    const snapshot = snapshotEdition(edition);
    if (snapshot === undefined) return undefined;
    const parts = [hashEditionInputs(snapshot), hashHandbook(), hashHandbookHistory(cloneDir), hasLinkPreviews()];
    return { hash: parts.join(" "), snapshot };
  } catch (error) {
    if (error instanceof Error && "syscall" in error) return undefined;
    throw error;
  }
}
