import type { Element, Root } from "hast";
import { element, findByClass, hasClass } from "./tree.ts";

/** Returns the element that holds a block's title, or `undefined` if the block isn't a numbered figure. */
function findTitle(block: Element): Element | undefined {
  const claim = findByClass(block, "claim");
  if (claim !== undefined) {
    if (claim.properties["dataForm"] === "sentence") return undefined;
    return findByClass(claim, "scene-title") ?? findByClass(claim, "claim-statement");
  }
  if (hasClass(block, "stage")) return findByClass(block, "stage-title");
  // A sketch belongs to the paragraph next to it.
  if (block.tagName !== "figure" || hasClass(block, "sketch")) return undefined;
  const [first] = block.children;
  if (first?.type === "element" && first.tagName === "figcaption") return first;
  const caption = element("figcaption", {}, []);
  block.children.unshift(caption);
  return caption;
}

/** Numbers a chapter's claims, steps, drawings, and sequence diagrams: "Figure 3.1", "Figure 3.2", and so on. */
export function numberFigures(chapter: Root, chapterNumber: string): void {
  let count = 0;
  for (const block of chapter.children) {
    if (block.type !== "element") continue;
    const title = findTitle(block);
    if (title === undefined) continue;
    count += 1;
    const name = `Figure ${chapterNumber}.${count}`;
    block.properties["dataFigure"] = name;
    block.properties["id"] ??= `figure-${chapterNumber}-${count}`;
    title.children.unshift(element("span", { className: ["figure-number"] }, [`${name} `]));
  }
}
