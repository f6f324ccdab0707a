import type { Nodes, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import { keepCommandMarks } from "./command-marks.ts";
import { sanitizeHtml, toBlocks } from "./embedded-html.ts";
import { checkExportDebris } from "./export-debris.ts";
import { maxParagraphTokens } from "./long-paragraphs.ts";
import { readPageMarkdown } from "./page-markdown.ts";
import { rewriteNodes } from "./page-source.ts";
import type { PageSource } from "./page-source.ts";
import { inlineReferences } from "./references.ts";

/** A removed comment leaves `<!---->` behind, which is plain text in an image's alt text or in a tooltip. */
function removeEmptyComments(node: Nodes): void {
  const clean = (label: string): string => label.replaceAll(/[ \t]*<!---->/g, "").trim();
  if (node.type === "image" && node.alt) node.alt = clean(node.alt);
  if ((node.type === "image" || node.type === "link") && node.title) node.title = clean(node.title);
}

/** Shows a paragraph that was too long to parse as preformatted text, since it's probably a pasted log. */
function showIfUnparsed(node: RootContent, source: PageSource): RootContent {
  if (node.type !== "paragraph" || node.data?.isUnparsed !== true) return node;
  const problem = `This paragraph has over ${maxParagraphTokens.toLocaleString("en")} words and marks, so it's shown as it was typed.`;
  source.warn(node.position!.start.line, problem, "Put it in a code block, or split it with blank lines.");
  const value = node.children.map((child) => (child.type === "text" ? child.value : "\n")).join("");
  return { type: "code", lang: "text", value: value.replaceAll("<!---->", ""), position: node.position };
}

/** Parses and sanitizes a page. The result is stored with the built site, so it must not have the source's comments. */
export function parseBody(text: string, lines: readonly number[], source: PageSource): Root {
  const tree = readPageMarkdown(text);
  checkExportDebris(tree, text, lines, source);
  keepCommandMarks(tree, text);
  mapPositions(tree, lines);
  rewriteNodes(tree, (node) => [showIfUnparsed(node, source)]);
  inlineReferences(tree, source);
  sanitizeHtml(tree, source);
  visit(tree, removeEmptyComments);
  tree.children = toBlocks(tree.children);
  return tree;
}

/**
 * Points each node at its line in the source. Only a directive needs its offsets, so the other nodes on a line share one
 * position, which saves most of a tree's memory.
 */
export function mapPositions(tree: Root, lines: readonly number[]): void {
  const shared = new Map<number, Root["position"]>();
  const map = (node: Nodes): void => {
    const { start, end } = node.position ?? {};
    const point = { line: lines[(start?.line ?? 1) - 1] ?? 1, column: 1 };
    if (!shared.has(point.line)) shared.set(point.line, { start: point, end: point });
    node.position = node.type.endsWith("Directive")
      ? { start: { ...start, ...point }, end: end! }
      : shared.get(point.line);
    if ("children" in node) node.children.forEach(map);
  };
  map(tree);
}
