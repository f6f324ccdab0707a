import { isAlias, isScalar, parseDocument } from "yaml";
import type { Document } from "yaml";
import { followBases } from "../bin/edition-dirs.mjs";

function parseBase(config: string): string | undefined {
  let document: Document;
  try {
    document = parseDocument(config);
  } catch (error) {
    // Deep nesting overflows the parser's stack.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
  const entry = document.get("base", true);
  const node = isAlias(entry) ? entry.resolve(document) : entry;
  const name = isScalar(node) ? node.source : undefined;
  // The build rejects anything else, and a path could lead to a huge directory.
  return name !== undefined && /^[a-z0-9-]+$/.test(name) ? name : undefined;
}

/** Lists the directories of an edition and its bases. The build reports any error in `edition.yaml`. */
export const listEditionDirs = (edition: string | undefined): string[] => followBases(edition, parseBase);
