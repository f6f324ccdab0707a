/** Stops a command's asterisks and underscores from being read as emphasis, which would drop them. */
import type { Emphasis, Nodes, Root, RootContent, Strong } from "mdast";
import { rewriteNodes } from "./page-source.ts";

/**
 * Whether a pair of marks is part of a name, a path, or a product. A wiki also uses emphasis inside words, as in
 * `**S**ingle`, and on whole paths, so those don't count.
 */
function isInCommand(before: string, marked: string, after: string): boolean {
  if (marked.startsWith("__")) return /^\.\w/.test(after);
  if (!/^\*[^*]/.test(marked)) return false;
  const followsName = /[a-z\d][_/=]$/i.test(before);
  const isProduct = /\d$/.test(before) && /^\*\d/.test(marked);
  const isTwoGlobs = /^\*[._].* \S*[/_.]\*$/s.test(marked);
  return followsName || isProduct || isTwoGlobs;
}

/** @param text The Markdown that the nodes' offsets refer to. */
function unwrap(node: Emphasis | Strong, text: string): readonly RootContent[] {
  const { position } = node;
  const [start = 0, end = 0] = [position?.start.offset, position?.end.offset];
  const marked = text.slice(start, end);
  if (!isInCommand(text.slice(Math.max(0, start - 2), start), marked, text.slice(end, end + 2))) return [node];
  const mark = { type: "text", value: marked.slice(0, node.type === "strong" ? 2 : 1), position } as const;
  return [mark, ...node.children, { ...mark }];
}

const isEmphasized = (node: Nodes): node is Emphasis | Strong => node.type === "emphasis" || node.type === "strong";

/** Turns those marks back into text, in place. */
export const keepCommandMarks = (tree: Root, text: string): void =>
  rewriteNodes(tree, (node) => (isEmphasized(node) ? unwrap(node, text) : [node]));
