// Reads an incident's file. `rehearse` and `edition check` both use this, so they reject the same files.
import { formatIncidentName } from "@fieldbook/content/edition-incidents";
import { loadIncidentFile } from "@fieldbook/content/incident-file";
import type { IncidentFile } from "@fieldbook/content/incident-file";
import { createFileIncident, findSyntaxErrors, incidents } from "@fieldbook/rehearse";
import type { AnyIncident } from "@fieldbook/rehearse";
import { existsSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { hashText } from "../docs/private-files.ts";
import { readMarkdownFile } from "./markdown-file.ts";

/** Returns the name that plays a page. */
export const toIncidentName = (file: string): string =>
  formatIncidentName(
    file,
    incidents.map(({ name }) => name),
  );

/** Finds the edition from the file's real path, so that every way to name a page gives the same key. */
function identifyPage(diskPath: string): IncidentFile["page"] {
  // A pipe has no real path.
  if (!statSync(diskPath).isFile()) return undefined;
  const path = realpathSync.native(diskPath);
  for (let dir = dirname(path); dir !== dirname(dir); dir = dirname(dir)) {
    const edition = dirname(dir);
    if (basename(dir) !== "pages" || !existsSync(join(edition, "edition.yaml"))) continue;
    const file = relative(edition, path).replaceAll(sep, "/");
    // A container gets the keys, so they don't reveal where the editions are.
    return { name: toIncidentName(file), key: `${hashText(edition).slice(0, 12)}/${file.normalize()}` };
  }
  return undefined;
}

/**
 * @param path The name that messages use.
 * @throws UserError
 */
export function readIncidentFile(diskPath: string, path = diskPath): IncidentFile {
  const file = loadIncidentFile(readMarkdownFile(diskPath, "Pass one incident."), path, diskPath);
  return { ...file, page: identifyPage(diskPath) };
}

/** @throws FileError with the first syntax error */
export function createPlayableIncident(file: IncidentFile): AnyIncident {
  const [error] = findSyntaxErrors(file);
  if (error !== undefined) throw error;
  return createFileIncident(file);
}
