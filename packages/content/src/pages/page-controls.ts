/** The parts of a page's source that decide how other files are read. */
import type { Link } from "mdast";
import { hashContent } from "../parse/canonical-text.ts";
import { mayHaveFault } from "./incident-dirs.ts";
import { decodeUrlPart } from "./page-files.ts";
import { readRawFrontMatter } from "./privacy-keys.ts";
import { readTextSettings } from "./unpublished.ts";

/**
 * Hashes a page's front matter, which can hide a whole directory. For an incident, it hashes all of the text, because
 * other pages' tests depend on how it parses.
 */
export function hashControls(original: string): string {
  const text = original.replace(/^\uFEFF/, "");
  const controls = mayHaveFault(text) ? text : JSON.stringify([readRawFrontMatter(text), readTextSettings(text)]);
  return hashContent("controls", controls);
}

/** Lists the IDs in these links that may be hashes of a block's text. */
export const listNamedBlocks = (links: readonly Link[]): readonly string[] =>
  links.flatMap(({ url }) => /#(b-[^#]+)/.exec(decodeUrlPart(url))?.[1] ?? []);
