import type { Element } from "hast";
import { visit } from "unist-util-visit";
import { chapterUrl } from "../chapter.ts";
import type { Chapter, TextBlock } from "../chapter.ts";
import { element, text } from "./elements.ts";
import { renderBlocks, stringify } from "./render-chapter.ts";
import type { RenderOptions } from "./render-chapter.ts";
import { detachFromPage } from "./render-excerpt.ts";

export interface QuestionPlacement {
  /** The question's anchor in its new place. */
  readonly id: string;
  /** The link that ends its answer. */
  readonly section: { readonly id: string; readonly label: string };
}

/** Renders a chapter's question for use away from its Practice tab, where there's no figure to run. */
export function renderAskedQuestion(
  block: TextBlock,
  chapter: Chapter,
  { id, section }: QuestionPlacement,
  options: RenderOptions,
): string {
  const root = element("div", {}, renderBlocks([{ ...block, cues: [] }], { ...chapter, claims: [] }, options));
  detachFromPage(root, chapter);
  (root.children[0] as Element).properties["id"] = id;
  const link = element("a", { href: chapterUrl(chapter.id, section.id) }, [text(section.label)]);
  visit(root, "element", ({ tagName, children }) => {
    if (tagName === "details" || tagName === "blockquote") children.push(element("p", {}, [link]));
  });
  return stringify(root.children);
}
