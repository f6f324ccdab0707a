/**
 * The search files. `search-index.json` names the parts of the index, and each part names the files with its entries'
 * text. All but the first are in `search-index/`, with a content hash in their names, so that a browser never combines
 * files from two builds.
 */
import type { CompletePart, StoredPart } from "@fieldbook/content/search";
import type { SiteFacts } from "./site-search.ts";

export const manifestFile = "search-index.json";
export const indexDir = "search-index";

/** The contents of `search-index.json`. Paths are relative to the site's root. */
export interface SearchManifest {
  /** The shards with an edition's pages, and the chapters that it changed. A page's ID determines its shard. */
  readonly company: readonly string[];
  /** The other chapters, and the manuals. */
  readonly stock: string;
  readonly others: string;
  readonly facts: SiteFacts;
  /** The accepted decisions, which a server adds for users who may read them. */
  readonly decisions?: CompletePart;
}

export interface PartFile {
  readonly stored: StoredPart;
  /** The files with its entries' text, in order. Each is an array of `EntryText`. */
  readonly textFiles: readonly (readonly [path: string, entryCount: number])[];
}
