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

interface Page extends IncidentPage {
  readonly isIncident: boolean;
}

/** Returns `undefined` if the file can't be read, which `edition check` reports. */
function readPage(dir: EditionDir, file: string): Page | undefined {
  try {
    return { dir, file, isPublished: !isUnpublished(dir, file), isIncident: hasIncidentScript(dir.scan(file)) };
  } catch (error) {
    if (error instanceof ContentError) return undefined;
    throw error;
  }
}

/**
 * Lists the incidents of an edition and its bases, sorted by file. A page replaces its base's, unless it's a draft.
 *
 * @throws ContentError if the edition's own settings or directories can't be read
 */
export function listIncidentPages(path: string): readonly IncidentPage[] {
  const pages = new Map<string, Page>();
  for (const { dir } of readChain(path)) {
    for (const file of dir.listPages().pages) {
      if (/\.mdx$/iu.test(file) || dir.getSize(file) > sizeLimits.page) continue;
      const page = readPage(dir, file);
      if (page !== undefined && (page.isPublished || !pages.has(file))) pages.set(file, page);
    }
  }
  return [...pages.values()].filter(({ isIncident }) => isIncident).toSorted((a, b) => (a.file < b.file ? -1 : 1));
}
