import type { Element, Root } from "hast";
import { CONTINUE, SKIP, visit } from "unist-util-visit";
import { findByClass, getText, hasClass } from "./tree.ts";

const findNumber = (text: string): string | undefined => /\d+(?:[,.]\d+)*%?/.exec(text)?.[0];

/** Removes a label's last sentence if it emphasizes `result`. */
function dropSentence(label: Element, result: string): void {
  const { children } = label;
  const emphasized = children.findLast((child) => child.type === "element");
  if (emphasized === undefined || findNumber(getText(emphasized)) !== result || !getText(label).endsWith(".")) return;
  const boundary = children.findLastIndex((child) => child.type === "text" && child.value.includes(". "));
  if (boundary > children.indexOf(emphasized)) return;
  label.children = children.slice(0, boundary + 1);
  const last = label.children.at(-1);
  if (last?.type === "text") last.value = last.value.slice(0, last.value.lastIndexOf(". ") + 1);
}

/** Keeps a scene's picture from stating the result that's printed right below it. */
export function dropRepeatedResults(chapter: Root): void {
  visit(chapter, "element", (scene) => {
    if (!hasClass(scene, "scene")) return CONTINUE;
    const outcome = findByClass(scene, "scene-result")?.children.at(-1);
    const result = outcome && findNumber(getText(outcome));
    if (result !== undefined)
      visit(scene, { type: "element", tagName: "text" }, (label) => dropSentence(label, result));
    return SKIP;
  });
}
