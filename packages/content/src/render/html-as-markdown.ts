/** Turns the HTML on an edition's pages into the closest Markdown, keeping its text, links, and code. */
import type { BlockContent, ListItem, Nodes, PhrasingContent, TableCell, TableRow } from "mdast";
import { toCalloutKind } from "../pages/callouts.ts";
import type { HtmlElement } from "../parse/markdown.ts";

const phrasingTypes = new Set(["text", "emphasis", "strong", "delete", "inlineCode", "link", "image", "break"]);
const blockTags = /^(?:caption|center|d[dlt]|details|div|figcaption|figure|p|section)$/;

const isPhrasing = (node: Nodes): node is PhrasingContent => phrasingTypes.has(node.type);
const isBlank = (node: Nodes): boolean => node.type === "break" || (node.type === "text" && node.value.trim() === "");
const text = (value: string): PhrasingContent => ({ type: "text", value });

/** Drops the whitespace at both ends, which Markdown would otherwise write as character references. */
function trim(nodes: readonly PhrasingContent[]): PhrasingContent[] {
  const hasText = (node: Nodes): boolean => !isBlank(node);
  return nodes.slice(nodes.findIndex(hasText), nodes.findLastIndex(hasText) + 1).map((node, index, kept) => {
    if (node.type !== "text") return node;
    const value = (kept[index - 1]?.type ?? "break") === "break" ? node.value.trimStart() : node.value;
    return text(index === kept.length - 1 ? value.trimEnd() : value);
  });
}

/** Wraps each run of inline nodes in a paragraph. */
export function toBlocks(nodes: readonly Nodes[]): BlockContent[] {
  const groups: (Nodes | PhrasingContent[])[] = [];
  for (const node of nodes) {
    const last = groups.at(-1);
    if (!isPhrasing(node)) groups.push(node);
    else if (Array.isArray(last)) last.push(node);
    else groups.push([node]);
  }
  return groups.flatMap((group): BlockContent[] => {
    if (!Array.isArray(group)) return [group as BlockContent];
    return group.every(isBlank) ? [] : [{ type: "paragraph", children: trim(group) }];
  });
}

/** Flattens any blocks into lines, for a place where Markdown allows no blocks. */
export function toInline(nodes: readonly Nodes[]): PhrasingContent[] {
  if (nodes.every(isPhrasing)) return [...nodes];
  const lines = toBlocks(nodes).flatMap((block): PhrasingContent[][] => {
    if (block.type === "code") return block.value.split(/[\r\n]+/).map((value) => [toInlineCode(value)]);
    return "children" in block ? [toInline(block.children)] : [];
  });
  return trim(lines.flatMap((line) => [...line, { type: "break" } as const]));
}

/** A code span isn't escaped, so after a line ending, it could pass for a heading or an annotation. */
export const toInlineCode = (value: string): PhrasingContent => ({
  type: "inlineCode",
  value: value.replaceAll(/[\r\n\u2028\u2029]/g, " "),
});

/** Fits nodes in a heading or a table cell, which must stay on one line. */
export function toOneLine(nodes: readonly Nodes[], lineBreak = text(" ")): PhrasingContent[] {
  const flatten = (node: PhrasingContent): PhrasingContent => {
    if (node.type === "break") return lineBreak;
    if (node.type === "text") return text(node.value.replaceAll(/[\r\n\u2028\u2029]/g, " "));
    return "children" in node ? { ...node, children: toInline(node.children).map(flatten) } : node;
  };
  return trim(toInline(nodes)).map(flatten);
}

/** Keeps a cell's line breaks, so that two commands never run together. */
export const toCell = (nodes: readonly Nodes[]): TableCell => ({
  type: "tableCell",
  children: toOneLine(nodes, { type: "html", value: "<br>" }),
});

export const toBoldLine = (nodes: readonly Nodes[]): BlockContent[] =>
  nodes.every(isBlank) ? [] : [{ type: "paragraph", children: [{ type: "strong", children: toOneLine(nodes) }] }];

type Convert = (node: Nodes) => Nodes[];

const isElement = (node: Nodes, tags: RegExp): node is HtmlElement =>
  node.type === "htmlElement" && tags.test(node.tagName);

const maxColumnSpan = 50;

/** Markdown has no merged cells, so a merged cell is repeated in each row and column that it covers. */
function convertTable(table: HtmlElement, convert: Convert): Nodes[] {
  const parts = table.children.flatMap((node) => (isElement(node, /^t(?:head|body|foot)$/) ? node.children : [node]));
  const rows = parts.filter((node) => isElement(node, /^tr$/));
  const grid = rows.map((): (TableCell | undefined)[] => []);
  for (const [top, row] of rows.entries()) {
    let left = 0;
    for (const node of row.children.filter((child) => !isBlank(child))) {
      const { colSpan, rowSpan } = node.type === "htmlElement" ? node.properties : {};
      const [width = 1, height = 1] = [colSpan, rowSpan].map((span) => Math.max(1, Number(span) || 1));
      const cell = toCell(convert(node));
      while (grid[top]![left] !== undefined) left += 1;
      for (const cells of grid.slice(top, top + height))
        for (let offset = 0; offset < Math.min(width, maxColumnSpan); offset += 1) cells[left + offset] ??= cell;
    }
  }
  const children = grid.map((cells): TableRow => ({
    type: "tableRow",
    children: Array.from(cells, (cell) => cell ?? toCell([])),
  }));
  const captions = toBlocks(parts.filter((node) => !isElement(node, /^tr$/)).flatMap(convert));
  return rows.length === 0 ? captions : [...captions, { type: "table", children }];
}

function toPreformatted(node: Nodes): string {
  if ("value" in node) return node.value;
  const content = "children" in node ? node.children.map(toPreformatted).join("") : "";
  return node.type === "paragraph" || isElement(node, /^(?:br|div|p)$/) ? `${content}\n` : content;
}

/** Adds the severity that the page shows as an icon, unless the callout's title already starts with it. */
function labelCallout(kind: unknown, children: Nodes[]): Nodes[] {
  if (kind !== "warning" && kind !== "caution") return children;
  const [title, ...rest] = toBlocks(children);
  const [bold] = title?.type === "paragraph" ? title.children : [];
  if (title?.type !== "paragraph" || bold?.type !== "strong") return children;
  if (toCalloutKind(toPreformatted(bold).split(/\W/)[0]!) === kind) return children;
  const labeled = { ...bold, children: [text(kind === "warning" ? "Warning: " : "Caution: "), ...bold.children] };
  return [{ ...title, children: [labeled, ...title.children.slice(1)] }, ...rest];
}

/** @param convert Converts one of the element's descendants. */
export function convertHtmlElement(element: HtmlElement, convert: Convert): Nodes[] {
  const { tagName, properties } = element;
  if (tagName === "table") return convertTable(element, convert);
  if (tagName === "pre") return [{ type: "code", value: toPreformatted(element).trimEnd() }];
  const children = labelCallout(properties["dataCallout"], element.children.flatMap(convert));
  const wrap = (type: "strong" | "emphasis" | "delete"): Nodes[] =>
    children.every(isBlank) ? children : [{ type, children: toInline(children) }];
  switch (tagName) {
    case "br":
      return [{ type: "break" }];
    case "hr":
      return [{ type: "thematicBreak" }];
    case "b":
    case "strong":
      return wrap("strong");
    case "i":
    case "em":
      return wrap("emphasis");
    case "s":
    case "strike":
    case "del":
      return wrap("delete");
    case "code":
    case "kbd":
    case "samp":
    case "tt":
      // As prose, `rm *.tmp` would get a backslash, which changes the command.
      return children.map((node) => (node.type === "text" && !isBlank(node) ? toInlineCode(node.value) : node));
    case "sup":
      // Otherwise, "30" with footnote 1 would read as "301".
      return [text("^"), ...children];
    case "summary":
      return toBoldLine(children);
    case "blockquote":
      return [{ type: "blockquote", children: toBlocks(children) }];
    case "li":
      return [{ type: "listItem", children: toBlocks(children) }];
    case "ol":
    case "ul": {
      const items = (toBlocks(children) as (BlockContent | ListItem)[]).map((node): ListItem =>
        node.type === "listItem" ? node : { type: "listItem", children: [node] },
      );
      const start = Number(properties["start"] ?? 1);
      return [{ type: "list", ordered: tagName === "ol", start, spread: false, children: items }];
    }
    default:
      return blockTags.test(tagName) ? toBlocks(children) : children;
  }
}
