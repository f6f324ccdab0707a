/** Reuses a stored index, because building one takes most of a query's time. */
import { indexEntries, listSearchEntries, openPart, SectionIndex, SectionSearch } from "@fieldbook/content/browser";
import type { CompletePart } from "@fieldbook/content/browser";
import { readFileSync } from "node:fs";
import { decodeIndex, encodeIndex, readSiteTexts } from "./index-file.ts";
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

function loadIndex({ pages, indexFile }: Docs): CompletePart {
  const build = () => indexEntries(listSearchEntries(pages));
  if (indexFile === undefined) return build();
  const siteTexts =
    indexFile.kind === "shipped" ? tryFileAccess(() => readSiteTexts(indexFile.siteIndexDir)) : undefined;
  const inputs = { indexer: identifyIndexer(), pages, siteTexts };
  const bytes = tryFileAccess(() => readFileSync(indexFile.path));
  const stored = bytes && decodeIndex(bytes, inputs);
  if (stored !== undefined) return stored;
  const index = build();
  if (indexFile.kind === "cache") {
    const encoded = encodeIndex(index, inputs, "fast");
    tryFileAccess(() => writePrivateFile(indexFile.path, encoded));
  }
  return index;
}

export const openSearch = (docs: Docs): SectionSearch =>
  new SectionSearch(new SectionIndex([[openPart(loadIndex(docs))]]));
