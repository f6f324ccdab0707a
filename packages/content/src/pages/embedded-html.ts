/** Replaces the raw HTML in a page with sanitized nodes. */
import type { Element, RootContent as HtmlContent, Root as HtmlRoot } from "hast";
import { fromHtml } from "hast-util-from-html";
import { defaultSchema, sanitize } from "hast-util-sanitize";
import type { Schema } from "hast-util-sanitize";
import type { Heading, Nodes, PhrasingContent, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import { createTableFrame } from "../render/elements.ts";
import { calloutKinds } from "./callouts.ts";
import { htmlElement } from "./page-source.ts";
import type { PageSource } from "./page-source.ts";
import {
  activeTag,
  allowedTags,
  findPlaceholders,
  oftenUnclosedTag,
  readsAsPhrase,
  silentTag,
} from "./placeholder-tags.ts";

/** The sanitizer adds this to an author's IDs, so that they can't replace the site's. */
export const authorIdPrefix = "user-content-";

export const isAllowedTag = (name: string): boolean => allowedTags.has(name);

/** GitHub's elements, with fewer attributes. An author gets no classes, styles, or data attributes. */
const schema: Schema = {
  tagNames: [...allowedTags],
  attributes: {
    "*": ["id", "title", "lang", "dir", "align"],
    a: ["href", "name"],
    blockquote: [["dataCallout", ...calloutKinds]],
    code: [["className", /^(?:language|lang)-[\w+-]+$/]],
    details: ["open", ["dataCallout", ...calloutKinds]],
    img: ["src", "alt", "width", "height"],
    li: ["value"],
    ol: ["start", "type", "reversed"],
    td: ["colSpan", "rowSpan"],
    th: ["colSpan", "rowSpan", "scope"],
  },
  ancestors: defaultSchema.ancestors,
  clobber: ["id", "name"],
  clobberPrefix: authorIdPrefix,
  strip: ["script", "style", "template", "svg"],
  // Comments hold the places of the Markdown between tags. The author's own are dropped later.
  allowComments: true,
};

const phrasingParents = new Set(["paragraph", "heading", "tableCell", "emphasis", "strong", "delete", "link"]);

const isLine = (node: HtmlContent | undefined): boolean =>
  node?.type === "element" && /^(?:div|p|li|tr)$/.test(node.tagName);

/** Returns code as a browser lays it out, so that two commands never run together. */
function toText(node: HtmlContent): string {
  if (node.type !== "element") return node.type === "text" ? node.value : "";
  if (node.tagName === "br") return "\n";
  return node.children.reduce((text, child, index) => {
    const startsLine = (isLine(child) || isLine(node.children[index - 1])) && text !== "" && !text.endsWith("\n");
    return text + (startsLine ? "\n" : "") + toText(child);
  }, "");
}

const hasDescendant = ({ children }: Element, matches: (node: HtmlContent) => boolean): boolean =>
  children.some((child) => matches(child) || (child.type === "element" && hasDescendant(child, matches)));

const isMarkdown = (node: HtmlContent): boolean => node.type === "comment";
const isBreak = (node: HtmlContent): boolean => isLine(node) || (node.type === "element" && node.tagName === "br");

/** Converts a sanitized element. Links, images, headings, and code become the same nodes as in Markdown. */
function convertElement(element: Element, children: RootContent[]): RootContent {
  const { tagName, properties } = element;
  const { href, src, alt, name, id = name, ...rest } = properties;
  const hProperties = { ...rest, id };
  const phrasing = children as PhrasingContent[];
  // GitBook marks a heading's anchor with an empty link.
  if (tagName === "a" && typeof href === "string" && children.length > 0) {
    return { type: "link", url: href, children: phrasing, data: { hProperties } };
  }
  if (tagName === "img") return { type: "image", url: src ?? "", alt: alt ?? "", data: { hProperties } };
  if (/^h[1-6]$/.test(tagName)) {
    const anchor = id === undefined ? [] : [htmlElement("span", { id }, [])];
    return { type: "heading", depth: Number(tagName[1]) as Heading["depth"], children: [...anchor, ...phrasing] };
  }
  const isCode = (node: HtmlContent): boolean => node.type !== "element" || node.tagName === "code" || isBreak(node);
  if (tagName === "pre" && element.children.every(isCode) && !hasDescendant(element, isMarkdown)) {
    const code = element.children.find((child) => child.type === "element");
    const lang = String(code?.properties["className"] ?? "").replace(/^\w+-/, "") || undefined;
    return { type: "code", lang, value: toText(element).replace(/\n$/, "") };
  }
  if (tagName === "code" && !hasDescendant(element, (node) => isMarkdown(node) || isBreak(node))) {
    return { type: "inlineCode", value: toText(element) };
  }
  const node = htmlElement(tagName === "a" ? "span" : tagName, hProperties, children);
  return tagName === "table" ? htmlElement("div", createTableFrame(), [node]) : node;
}

/** Warns about the elements that the sanitizer will drop, and leaves a link in place of a frame or a video. */
function reportDropped(tree: HtmlRoot, warn: (element: Element) => void): void {
  visit(tree, "element", (element) => {
    if (allowedTags.has(element.tagName) || silentTag.test(element.tagName)) return undefined;
    warn(element);
    const { src } = element.properties;
    if (typeof src === "string" && element.tagName !== "script") {
      Object.assign(element, { tagName: "a", properties: { href: src }, children: [{ type: "text", value: src }] });
    }
    return element.tagName === "svg" ? "skip" : undefined;
  });
}

/** Lists the callouts, quotes, and folded sections that have no end tag. The tree has to be parsed with `verbose`. */
function listUnclosedContainers(tree: HtmlRoot): readonly Element[] {
  const unclosed: Element[] = [];
  visit(tree, "element", (element) => {
    const isContainer = element.tagName === "blockquote" || element.tagName === "details";
    if (isContainer && element.data?.position.closing === undefined) unclosed.push(element);
  });
  return unclosed;
}

/** Parses siblings as one fragment, because an element can open in one HTML node and close in a later one. */
function sanitizeSiblings(siblings: readonly RootContent[], source: PageSource): RootContent[] {
  const unplaced = new Map<string, RootContent>();
  const sourceLines: number[] = [];
  const pieces = siblings.map((node, index) => {
    const piece = node.type === "html" ? node.value : `<!--markdown ${index}-->`;
    if (node.type !== "html") unplaced.set(`markdown ${index}`, node);
    // The line in the page for each character of the fragment.
    let line = node.position?.start.line ?? 1;
    for (let offset = 0; offset < piece.length; offset += 1) sourceLines.push(piece[offset] === "\n" ? line++ : line);
    return piece;
  });
  const written = pieces.join("");
  const placeholders = findPlaceholders(written);
  const html = written.replaceAll("<", (mark, offset: number) => (placeholders.has(offset) ? "&lt;" : mark));
  const lines = sourceLines.flatMap((line, offset) => (placeholders.has(offset) ? [line, line, line, line] : line));
  const findLine = ({ position }: HtmlContent): number => lines[position?.start.offset ?? 0] ?? 1;
  const tree = fromHtml(html, { fragment: true, verbose: true });
  for (const element of listUnclosedContainers(tree)) {
    const problem = "This callout or section is never closed, so the text after it is inside it.";
    source.warn(findLine(element), problem, "Close it, as with ::: or </details> on its own line.");
  }
  reportDropped(tree, (element) => {
    const hint = "Put it in backticks if it's an example, or write it in Markdown.";
    source.warnGrouped(findLine(element), `The HTML element <${element.tagName}> isn't supported.`, hint);
  });
  const convert = (node: HtmlContent): RootContent[] => {
    const point = { line: findLine(node), column: 1 };
    const position = { start: point, end: point };
    if (node.type === "text") return [{ type: "text", value: node.value, position }];
    if (node.type === "element") return [{ ...convertElement(node, node.children.flatMap(convert)), position }];
    const markdown = node.type === "comment" ? unplaced.get(node.value) : undefined;
    if (node.type === "comment") unplaced.delete(node.value);
    return markdown === undefined ? [] : [markdown];
  };
  const converted = (sanitize(tree, schema) as HtmlRoot).children.flatMap(convert);
  // A tag that's never closed must not swallow the rest of the page.
  return [...converted, ...unplaced.values()];
}

/** In a sentence, a tag is shown as it was typed if it isn't allowed, or is never closed, as in "Restore <table>". */
function readInlineTag(node: RootContent, closed: ReadonlySet<string>, source: PageSource): RootContent {
  const tag = node.type === "html" ? /^<\/?([a-z][\w-]*)/i.exec(node.value)?.[1]?.toLowerCase() : undefined;
  if (node.type !== "html" || tag === undefined) return node;
  const isPlaceholder = /^<\w+(?:\s[^=]*[^=/])?>$/.test(node.value) && !closed.has(tag) && !oftenUnclosedTag.test(tag);
  if ((allowedTags.has(tag) || tag === "font") && !isPlaceholder) return node;
  if (activeTag.test(tag) && !node.value.startsWith("</") && !readsAsPhrase(node.value)) {
    source.warn(node, `The HTML element <${tag}> isn't supported, so it's shown as text.`, "Put it in backticks.");
  }
  return { type: "text", value: node.value, position: node.position };
}

/** Sanitizes all raw HTML below a node, in place. No `html` node is left. */
export function sanitizeHtml(parent: Nodes, source: PageSource): void {
  if (!("children" in parent)) return;
  let children = parent.children as RootContent[];
  for (const child of children) sanitizeHtml(child, source);
  if (phrasingParents.has(parent.type)) {
    const closed = new Set(
      children.flatMap((child) =>
        child.type === "html" ? (/^<\/(\w+)/.exec(child.value.toLowerCase())?.[1] ?? []) : [],
      ),
    );
    children = children.map((child) => readInlineTag(child, closed, source));
  }
  if (children.some(({ type }) => type === "html")) children = sanitizeSiblings(children, source);
  (parent as { children: RootContent[] }).children = children;
}

const blockTags = /^(?:blockquote|center|details|div|dl|figure|hr|ol|p|pre|section|ul)$/;
const phrasingTypes = new Set(["text", "link", "image", "inlineCode"]);

/** Makes every top-level node a block that can have an ID and comments. */
export function toBlocks(nodes: readonly RootContent[]): RootContent[] {
  const blocks: RootContent[] = [];
  let loose: PhrasingContent[] | undefined;
  for (const node of nodes) {
    const isPhrasing = node.type === "htmlElement" ? !blockTags.test(node.tagName) : phrasingTypes.has(node.type);
    if (isPhrasing && loose === undefined && (node.type !== "text" || node.value.trim() !== "")) {
      blocks.push({ type: "paragraph", children: (loose = []), position: node.position });
    }
    if (isPhrasing) {
      loose?.push(node as PhrasingContent);
      continue;
    }
    loose = undefined;
    if (node.type !== "htmlElement") blocks.push(node);
    else blocks.push(...unwrap(node));
  }
  return blocks;
}

/** Drops a wrapper that does nothing, and moves an author's ID inside, because the block gets its own. */
function unwrap(node: Extract<RootContent, { type: "htmlElement" }>): readonly RootContent[] {
  const { id, ...rest } = node.properties;
  const anchor = id === undefined ? [] : [htmlElement("span", { id }, [])];
  const children = [...anchor, ...node.children];
  if (/^(?:div|section)$/.test(node.tagName) && Object.keys(rest).length === 0) return toBlocks(children);
  return [{ ...node, properties: rest, children }];
}
