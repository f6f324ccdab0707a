import type { Nodes } from "mdast";

/** Lists nodes and their descendants in document order. On the whole book, it's several times faster than `visit`. */
export function flattenNodes(roots: readonly Nodes[]): readonly Nodes[] {
  const nodes: Nodes[] = [];
  const add = (node: Nodes): void => {
    nodes.push(node);
    if ("children" in node) for (const child of node.children) add(child);
  };
  for (const root of roots) add(root);
  return nodes;
}
