import type { ListItem } from "mdast";
import { visit } from "unist-util-visit";
import { toCanonicalText } from "../parse/canonical-text.ts";
import type { Chapter } from "../chapter.ts";

/** An item in the production readiness review. */
export interface ReviewItem {
  /** The requirement, such as "A runbook for each alert." */
  readonly description: string;
  readonly reason: string;
}

/** The items under one heading. */
export interface ReviewGroup {
  readonly id: string;
  readonly title: string;
  readonly items: readonly ReviewItem[];
}

/** Returns an item's text without citations, which link to the chapter's page, or the spaces they leave behind. */
function toUncitedText(item: ListItem): string {
  const uncited = structuredClone(item);
  visit(uncited, "citation", (citation) => {
    citation.children = [];
  });
  return toCanonicalText(uncited)
    .replaceAll(/\s+(?=[.,;:!?)])/g, "")
    .replaceAll("\n", " ");
}

/** Extracts the lists under a heading. Each item is a requirement in bold, followed by its reason. */
export function extractReviewItems({ blocks }: Pick<Chapter, "blocks">, heading: string): readonly ReviewGroup[] {
  const from = blocks.findIndex((block) => block.kind === "heading" && block.id === heading);
  if (from < 0) return [];
  const groups: { id: string; title: string; items: ReviewItem[] }[] = [];
  for (const block of blocks.slice(from + 1)) {
    if (block.kind === "heading") {
      if (block.depth === 2) break;
      groups.push({ id: block.id, title: block.text, items: [] });
    }
    if (block.kind !== "list" || block.content.type !== "list") continue;
    for (const item of block.content.children) {
      const [opening] = item.children;
      const bold = opening?.type === "paragraph" ? opening.children[0] : undefined;
      if (bold?.type !== "strong") continue;
      const description = toCanonicalText(bold);
      groups.at(-1)?.items.push({ description, reason: toUncitedText(item).slice(description.length).trim() });
    }
  }
  return groups.filter(({ items }) => items.length > 0);
}
