/** Cleans up or reports what wikis' exporters leave in Markdown. */
import type { Nodes, Root, RootContent, Table } from "mdast";
import { visit } from "unist-util-visit";
import { rewriteNodes } from "./page-source.ts";
import type { PageSource } from "./page-source.ts";

/** Outline exports an empty line as a backslash. */
const isLoneBackslash = (node: RootContent): boolean =>
  node.type === "paragraph" &&
  node.children.length > 0 &&
  node.children.every((child) => child.type === "break" || (child.type === "text" && child.value === "\\"));

/** Notion keeps a line break in a cell, which ends the row in Markdown. */
function findSplitRow({ children: [header, ...rows] }: Table, text: string): Nodes | undefined {
  return rows.find(({ children, position }) => {
    const row = text.slice(position!.start.offset, position!.end.offset).trim();
    return children.length < header!.children.length && row.startsWith("|") && !row.endsWith("|");
  });
}

/**
 * @param text The Markdown that the tree's offsets refer to.
 * @param lines The source's line number for each line of `text`.
 */
export function checkExportDebris(tree: Root, text: string, lines: readonly number[], source: PageSource): void {
  const warn = ({ position }: Nodes, problem: string, hint: string): void =>
    source.warnGrouped(lines[(position?.start.line ?? 1) - 1] ?? 1, problem, hint);
  rewriteNodes(tree, (node) => (isLoneBackslash(node) ? [] : [node]));
  visit(tree, (node) => {
    const row = node.type === "table" ? findSplitRow(node, text) : undefined;
    if (row !== undefined)
      warn(
        row,
        "This table row ends early, so it may be split in two.",
        "Keep a row on one line, with <br> for a line break.",
      );
    // An empty link to an anchor is a heading's permalink.
    if (node.type === "link" && node.children.length === 0 && !node.url.startsWith("#"))
      warn(node, "This link has no text, so readers can't see it.", "Give it some text, or remove it.");
  });
}
