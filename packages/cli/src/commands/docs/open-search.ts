/** Reuses a stored index, because building one takes most of a query's time. */
import { listSearchEntries, SectionIndex, SectionSearch } from "@fieldbook/content/browser";
import { readFileSync } from "node:fs";
import { decodeIndex, encodeIndex } from "./index-file.ts";
import { identifyIndexer } from "./own-docs.ts";
import { writePrivateFile } from "./private-files.ts";
import type { Docs } from "./read-docs.ts";

/** The results are the same without the file, so a query doesn't fail over a read-only home or a full disk. */
function tryFileAccess<Result>(access: () => Result): Result | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}

const tryToRead = (path: string): Buffer | undefined => tryFileAccess(() => readFileSync(path));

function loadIndex({ pages, indexFile }: Docs): SectionIndex {
  const build = () => new SectionIndex().add(listSearchEntries(pages));
  if (indexFile === undefined) return build();
  const siteEntries = indexFile.kind === "shipped" ? tryToRead(indexFile.siteEntriesPath) : undefined;
  const inputs = { indexer: identifyIndexer(), pages, siteEntries };
  const bytes = tryToRead(indexFile.path);
  const stored = bytes && decodeIndex(bytes, inputs);
  if (stored !== undefined) return stored;
  const index = build();
  if (indexFile.kind === "cache") {
    const encoded = encodeIndex(index, inputs, "fast");
    tryFileAccess(() => writePrivateFile(indexFile.path, encoded));
  }
  return index;
}

export const openSearch = (docs: Docs): SectionSearch => new SectionSearch(loadIndex(docs));
