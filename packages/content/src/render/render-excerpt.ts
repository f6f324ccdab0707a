import type { Element } from "hast";
import { visit } from "unist-util-visit";
import { chapterUrl } from "../chapter.ts";
import type { Block, Chapter } from "../chapter.ts";
import { element } from "./elements.ts";
import { renderBlocks, stringify } from "./render-chapter.ts";
import type { RenderOptions } from "./render-chapter.ts";

/** Removes the IDs from a chapter's rendered text and makes its links work on any page, in place. */
export function detachFromPage(root: Element, chapter: Chapter): void {
  visit(root, "element", ({ properties }) => {
    delete properties["id"];
    delete properties["dataLenses"];
    const { href } = properties;
    if (typeof href !== "string" || !href.startsWith("#")) return;
    const isCitation = chapter.sources.some(({ key }) => href === `#source-${key}`);
    properties["href"] = isCitation ? `/sources/${href}` : chapterUrl(chapter.id, href.slice(1));
  });
}

/** Renders some of a chapter's text for another page, without its IDs or claims. Its links still work there. */
export function renderExcerpt(blocks: readonly Block[], chapter: Chapter, options: RenderOptions): string {
  // An edition's note quotes the advice that it replaced.
  const bare = blocks
    .filter(({ kind }) => kind !== "claim")
    .map((block) => ({ ...block, override: undefined, cues: [] }));
  const root = element("div", {}, renderBlocks(bare, chapter, { ...options, medium: "paper" }));
  detachFromPage(root, chapter);
  return stringify(root.children);
}
