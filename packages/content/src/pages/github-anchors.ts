/**
 * GitHub's anchors for a page's headings. The site numbers repeated headings differently: "foo", "foo", and "foo 1" are
 * `foo`, `foo-1`, and `foo-1-1` on GitHub, but `foo`, `foo-2`, and `foo-1` here.
 */
import type { Heading, Root } from "mdast";
import { visit } from "unist-util-visit";
import type { Chapter } from "../chapter.ts";
import { createManualIds } from "../parse/block-ids.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";

/** Returns the headings by GitHub's anchor. Call it before the title is removed, because GitHub counts that too. */
export function indexGitHubAnchors(tree: Root): ReadonlyMap<string, Heading> {
  const takeId = createManualIds();
  const headings = new Map<string, Heading>();
  visit(tree, "heading", (heading) => void headings.set(takeId(toCanonicalText(heading)), heading));
  return headings;
}

/** Returns a heading's ID on the site, unless an edition hides it. */
export function findHeadingId({ blocks }: Chapter, heading: Heading): string | undefined {
  // The title and nested headings aren't blocks.
  const id = heading.data?.hProperties?.["id"];
  if (typeof id === "string") return id;
  const [line, text] = [heading.position?.start.line, toCanonicalText(heading)];
  return blocks.find((block) => block.kind === "heading" && block.line === line && block.text === text)?.id;
}
