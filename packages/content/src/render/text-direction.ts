import type { Element } from "hast";
import { visit } from "unist-util-visit";

/** The ranges that Unicode reserves for right-to-left scripts, such as Hebrew and Arabic. */
const rightToLeft = /[\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFC\u{10800}-\u{10FFF}\u{1E800}-\u{1EFFF}]/u;

function hasRightToLeftText(block: Element): boolean {
  return block.children.some((child) =>
    child.type === "element" ? hasRightToLeftText(child) : child.type === "text" && rightToLeft.test(child.value),
  );
}

/** Copies the properties, because an element from an author's HTML shares them with the parsed page. */
function setDefaultDirection(element: Element, dir: "auto" | "ltr"): void {
  element.properties = { ...element.properties, dir: element.properties["dir"] ?? dir };
}

/**
 * Has the browser choose the direction of a block that contains right-to-left text, in place. An author's own `dir`
 * wins. Code stays left to right, and the browser then skips it when it looks for the block's first letter.
 */
export function setTextDirection(block: Element): void {
  if (!hasRightToLeftText(block)) return;
  visit(block, "element", (element) => {
    if (element.tagName === "pre" || element.tagName === "code") setDefaultDirection(element, "ltr");
  });
  setDefaultDirection(block, "auto");
}
