/** Finds the incidents among an edition's pages, without assembling the book. */
import { ContentError } from "../content-error.ts";
import { hasIncidentScript } from "../extract/incident-file.ts";
import { sizeLimits } from "../pages/page-files.ts";
import { isUnpublished } from "../pages/unpublished.ts";
import { readChain } from "./edition-chain.ts";
import type { EditionDir } from "./edition-dir.ts";

export { findPageFile, formatIncidentName } from "../pages/page-ids.ts";

/** A page with a `fault` block. It may not be playable. */
export interface IncidentPage {
  /** The edition that has the file, which may be a base. */
  readonly dir: EditionDir;
  /** Such as "pages/postmortems/locked-table.md". */
  readonly file: string;
  /** False for a draft or a private page. */
  readonly isPublished: boolean;
}

/** Returns `undefined` if a file can't be read, which `edition check` reports. */
function ifReadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ContentError) return undefined;
    throw error;
  }
}

interface Page extends Omit<IncidentPage, "isPublished"> {
  readonly isIncident: boolean;
}

const scanPages = (dir: EditionDir): readonly Page[] =>
  dir.listPages().pages.flatMap((file) => {
    if (/\.mdx$/iu.test(file) || dir.getSize(file) > sizeLimits.page) return [];
    return ifReadable(() => ({ dir, file, isIncident: hasIncidentScript(dir.scan(file)) })) ?? [];
  });

/**
 * Lists the incidents of an edition and its bases, sorted by file. A page replaces its base's, unless it's a draft.
 *
 * @throws ContentError if the edition's own settings or directories can't be read
 */
export function listIncidentPages(path: string): readonly IncidentPage[] {
  const scanned = readChain(path).flatMap(({ dir }) => scanPages(dir));
  // Finding out whether a page is published is slow, and only matters for an incident, or a page that may replace one.
  const incidentFiles = new Set(scanned.filter(({ isIncident }) => isIncident).map(({ file }) => file));
  const pages = new Map<string, Page & IncidentPage>();
  for (const page of scanned.filter(({ file }) => incidentFiles.has(file))) {
    const isPublished = ifReadable(() => !isUnpublished(page.dir, page.file));
    if (isPublished === undefined) continue;
    if (isPublished || !pages.has(page.file)) pages.set(page.file, { ...page, isPublished });
  }
  return [...pages.values()].filter(({ isIncident }) => isIncident).toSorted((a, b) => (a.file < b.file ? -1 : 1));
}
