/** Rejects an edition that's too large to build, before any page is parsed. */
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { describeLimit } from "./page-files.ts";

const maxPages = 10_000;
const maxBytes = 60_000_000;

const hint = "Move old pages to another edition, or add draft: true to their front matter.";

/**
 * @param files The published pages in order, each with its edition's directory.
 * @throws ContentError at the first page that's over a limit
 */
export function assertEditionFits(
  files: readonly (readonly [file: string, dir: Pick<EditionDir, "getSize" | "resolvePath">])[],
): void {
  let bytes = 0;
  for (const [index, [file, dir]] of files.entries()) {
    bytes += dir.getSize(file);
    if (index < maxPages && bytes <= maxBytes) continue;
    const limit =
      index < maxPages ? `${describeLimit(maxBytes)} of Markdown` : `${maxPages.toLocaleString("en")} pages`;
    const problem = `With this page, the edition is over the limit of ${limit}.`;
    throw new ContentError({ path: dir.resolvePath(file), line: 1 }, problem, hint);
  }
}
