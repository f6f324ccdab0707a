import type { Definition, FootnoteDefinition, ListItem, Nodes, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import { htmlElement, rewriteNodes } from "./page-source.ts";
import type { PageSource } from "./page-source.ts";

function linkWithin(target: string, label: string, hProperties: Record<string, string>): RootContent {
  return htmlElement("a", { href: `#${target}`, ...hProperties }, [{ type: "text", value: label }]);
}

function toFootnoteItem({ children, position }: FootnoteDefinition, number: number): ListItem {
  const back = linkWithin(`footnote-ref-${number}`, "↩", { ariaLabel: `Back to reference ${number}` });
  const last = children.at(-1);
  if (last?.type === "paragraph") (last.children as RootContent[]).push({ type: "text", value: " " }, back);
  return { type: "listItem", children, position, data: { hProperties: { id: `footnote-${number}` } } };
}

/** Lists the footnote references that directly follow another, where 1 and 2 would read as 12. */
function listAdjacentReferences(roots: readonly Nodes[]): ReadonlySet<Nodes> {
  const adjacent = new Set<Nodes>();
  for (const root of roots) {
    visit(root, "footnoteReference", (node, index = 0, parent) => {
      if (parent?.children[index - 1]?.type === "footnoteReference") adjacent.add(node);
    });
  }
  return adjacent;
}

/**
 * Turns reference links into inline links, and footnotes into a list at the end, in place. Blocks are rendered one at a
 * time, so none of them can depend on a definition elsewhere.
 */
export function inlineReferences(tree: Root, source: PageSource): void {
  const links = new Map<string, Definition>();
  const notes = new Map<string, FootnoteDefinition>();
  rewriteNodes(tree, (node) => {
    if (node.type === "definition" && !links.has(node.identifier)) links.set(node.identifier, node);
    if (node.type === "footnoteDefinition" && !notes.has(node.identifier)) notes.set(node.identifier, node);
    return node.type === "definition" || node.type === "footnoteDefinition" ? [] : [node];
  });
  const numbers = new Map<FootnoteDefinition, number>();
  const adjacent = listAdjacentReferences([tree, ...notes.values()]);
  // The parser only creates a reference if its definition exists.
  const convert = (node: RootContent): RootContent[] => {
    const { position } = node;
    if (node.type === "footnoteReference") {
      const note = notes.get(node.identifier)!;
      const isFirst = !numbers.has(note);
      const number = numbers.get(note) ?? numbers.size + 1;
      numbers.set(note, number);
      const properties = { ariaLabel: `Footnote ${number}`, ...(isFirst && { id: `footnote-ref-${number}` }) };
      // CSS adds the comma, because a comma in the text would change the paragraph's ID.
      const className = adjacent.has(node) ? ["adjacent-footnote"] : undefined;
      return [htmlElement("sup", { className }, [linkWithin(`footnote-${number}`, String(number), properties)])];
    }
    if (node.type !== "linkReference" && node.type !== "imageReference") return [node];
    const { url, title } = links.get(node.identifier)!;
    return node.type === "linkReference"
      ? [{ type: "link", url, title, children: node.children, position }]
      : [{ type: "image", url, title, alt: node.alt, position }];
  };
  rewriteNodes(tree, convert);
  // Iterating a Map also visits the footnotes that other footnotes add.
  for (const note of numbers.keys()) rewriteNodes(note, convert);
  for (const note of notes.values()) {
    if (!numbers.has(note)) source.warn(note, `Nothing refers to the footnote [^${note.label}].`, "Use or remove it.");
  }
  const children = [...numbers].map(([note, number]) => toFootnoteItem(note, number));
  const data = { hProperties: { className: ["footnotes"], ariaLabel: "Footnotes" } };
  if (children.length > 0)
    tree.children.push({ type: "list", ordered: true, children, data, position: children[0]!.position });
}
