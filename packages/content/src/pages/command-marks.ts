/** Stops a command's asterisks and underscores from being read as emphasis, which would drop them. */
import type { Emphasis, Nodes, Root, RootContent, Strong } from "mdast";
import { isPartOfCommand } from "../command-marks.ts";
import { rewriteNodes } from "./page-source.ts";

/** @param text The Markdown that the nodes' offsets refer to. */
function unwrap(node: Emphasis | Strong, text: string): readonly RootContent[] {
  const { position } = node;
  const [start = 0, end = 0] = [position?.start.offset, position?.end.offset];
  const value = text.slice(start, start + (node.type === "strong" ? 2 : 1));
  const [before, after] = [text.slice(Math.max(0, start - 2), start), text.slice(end, end + 2)];
  const inner = text.slice(start + value.length, end - value.length);
  if (!isPartOfCommand({ before, mark: value, inner, after })) return [node];
  const mark = { type: "text", value, position } as const;
  return [mark, ...node.children, { ...mark }];
}

const isEmphasized = (node: Nodes): node is Emphasis | Strong => node.type === "emphasis" || node.type === "strong";

/** Turns those marks back into text, in place. */
export const keepCommandMarks = (tree: Root, text: string): void =>
  rewriteNodes(tree, (node) => (isEmphasized(node) ? unwrap(node, text) : [node]));
