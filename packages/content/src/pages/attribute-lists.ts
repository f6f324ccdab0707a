/** Finds the Markdown that an attribute list hides, as in kramdown's `{: .d-none}` or Pandoc's `[text]{.hidden}`. */
import type { Nodes } from "mdast";
import type { Span } from "../anchors/sentences.ts";
import { isHiddenTag } from "./hidden-elements.ts";
import { parsePageMarkdown, readIndentedMarkdown } from "./page-markdown.ts";

const attribute = /[.#][\w:-]+|[\w-]+(?:=(?:"[^"\n]*"|'[^'\n]*'|[\w-]+))?/g;

/** Quarto's conditions that are false for its HTML output. */
const isOtherFormat = /\bwhen-format=(?!["']?html)|\bunless-format=["']?html/;

/** Quarto's conditions that depend on how it's run, such as `when-profile="internal"`. */
const buildCondition = /\b(?:when|unless)-(?!format)\w+=/;

/** @param list The text between the braces. */
export function isHidingList(list: string, selectors: readonly string[]): boolean {
  if (!/^:?\s*$/.test(list.replaceAll(attribute, ""))) return false;
  const items: readonly string[] = list.match(attribute) ?? [];
  if (items.includes(".content-hidden") && !isOtherFormat.test(list)) return true;
  if (items.includes(".content-visible") && (isOtherFormat.test(list) || buildCondition.test(list))) return true;
  const classes = items.filter((item) => item.startsWith(".")).map((item) => item.slice(1));
  const others = items.filter((item) => !item.startsWith(".")).map((item) => item.replace(/^#/, "id="));
  if (classes.length > 0) others.push(`class="${classes.join(" ")}"`);
  return isHiddenTag("span", others.join(" "), selectors);
}

/** Lists the last node of each level, from the outside in. */
function listLastNodes(node: Nodes): readonly Nodes[] {
  const last = "children" in node ? node.children.at(-1) : undefined;
  return last === undefined ? [] : [last, ...listLastNodes(last)];
}

const getStart = (node: Nodes): number => node.position!.start.offset!;

/** Returns where the text in brackets starts, given a text that ends with the closing bracket. */
function findOpeningBracket(text: string): number | undefined {
  let depth = 0;
  for (const { 0: token, index } of [...text.matchAll(/\\.|`[^`\n]+`|[[\]]/g)].toReversed()) {
    depth += Number(token === "]") - Number(token === "[");
    if (depth === 0) return index;
  }
  return undefined;
}

/**
 * A list on its own line applies to the block above it, or else to the one below it. Its column tells nested blocks
 * apart: under `- a`, an indented list hides the item's paragraph, and one in column 1 hides all the items.
 */
function findBlock(text: string, { start, end }: Span, column: number): Span | undefined {
  const above = text.slice(0, start - column + 1);
  // MkDocs indents the body of a callout.
  const parse = column === 1 ? parsePageMarkdown : readIndentedMarkdown;
  if (/[^\s>]/.test(above.split("\n").at(-2) ?? "")) {
    const nodes = listLastNodes(parse(above));
    const isTarget = ({ type, position }: Nodes): boolean =>
      !/^(?:list|listItem|blockquote)$/.test(type) || position!.start.column >= column;
    return { start: getStart(nodes.find(isTarget) ?? nodes.at(-1)!), end };
  }
  if (/^[ \t]*(?:$|\n[ \t>]*(?:\n|$))/.test(text.slice(end))) return undefined;
  return { start, end: end + parse(text.slice(end)).children[0]!.position!.end.offset! };
}

/** Returns the list item whose marker is the first one on a line. */
function findListItem(text: string, lineStart: number): Span {
  const rest = text.slice(lineStart);
  let [node]: readonly Nodes[] = readIndentedMarkdown(rest).children;
  while (node?.type === "blockquote" || node?.type === "list") [node] = node.children;
  return { start: lineStart + rest.search(/[^ \t>]/), end: lineStart + node!.position!.end.offset! };
}

/** Returns the text that a hiding attribute list applies to, together with the list. */
export function findAttributeTarget(text: string, list: Span): Span | undefined {
  const before = text.slice(0, list.start);
  const lineStart = before.lastIndexOf("\n") + 1;
  const lead = before.slice(lineStart);
  const endsLine = /^[ \t]*(?:\n|$)/.test(text.slice(list.end));
  if (endsLine && /^[ \t>]*$/.test(lead)) return findBlock(text, list, lead.length + 1);
  // kramdown puts a list item's attributes right after its marker.
  if (/^[ \t>]*(?:[-*+]|\d+[.)]) +$/.test(lead)) return findListItem(text, lineStart);
  const nodes = listLastNodes(readIndentedMarkdown(before));
  const span = nodes.find(
    ({ type, position }) =>
      /^(?:emphasis|strong|delete|inlineCode|link|image)$/.test(type) && position!.end.offset === list.start,
  );
  if (span !== undefined) return { start: getStart(span), end: list.end };
  // In `[text][id]`, the parser doesn't see a link if its definition comes later.
  const label = /^\]\[[^[\]]*\]$/.test(lead.slice(lead.lastIndexOf("]["))) ? before.lastIndexOf("][") + 1 : list.start;
  const bracket = lead.endsWith("]") ? findOpeningBracket(before.slice(0, label)) : undefined;
  if (bracket !== undefined) return { start: bracket, end: list.end };
  const block = endsLine ? nodes.find(({ type }) => type === "heading" || type === "paragraph") : undefined;
  if (block === undefined) return undefined;
  // In markdown-it, a list at the end of an item's first paragraph applies to the whole item.
  const item = nodes.find((node) => node.type === "listItem" && node.children[0] === block);
  if (item !== undefined) return findListItem(text, before.lastIndexOf("\n", getStart(item)) + 1);
  return { start: getStart(block), end: list.end };
}
