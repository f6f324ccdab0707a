import type { Element, ElementContent, Properties, Root } from "hast";
import { fromHtml } from "hast-util-from-html";
import { CONTINUE, EXIT, visit } from "unist-util-visit";

/** Rules for rewriting a section's IDs, links, and headings for its output document. */
export interface LinkRules {
  /** The ID prefix that prevents collisions within a document. Empty if each section is a separate document. */
  readonly prefix: string;
  /** Maps a site page and fragment to a URL in the export, or `undefined` if there's none. */
  readonly urlOf: (page: string, fragment: string | undefined) => string | undefined;
  /** Returns the chapter number to print after a link to a site page, if any. */
  readonly chapterNumberOf?: (page: string) => number | string | undefined;
  /** Returns the full URL of a site path or a fragment that the export leaves out. By default, its link is dropped. */
  readonly toSiteUrl?: (href: string) => string;
  /** The number of levels to demote headings by. */
  readonly headingOffset: number;
}

const idListAttributes = ["ariaLabelledBy", "ariaDescribedBy", "headers"] as const;
const paintAttributes = [
  "fill",
  "stroke",
  "clipPath",
  "markerEnd",
  "markerStart",
  "markerMid",
  "mask",
  "filter",
] as const;
/** Attributes that only matter on interactive pages. */
const interactiveAttributes = [
  "tabIndex",
  "dataClaim",
  "dataScene",
  "dataCalculator",
  "dataDefinition",
  "dataLenses",
  "dataLive",
  "ariaLive",
  "target",
] as const;
const interactiveClasses = ["section-link", "scene-controls", "scene-spacer", "scene-alert", "lens-run", "web-only"];

/** The playback speed in a scene's note, such as ", 11× slower". */
const playbackSpeed = /, [\d,.]+× (?:slower|faster)/;

export const hasClass = ({ properties }: Element, name: string): boolean =>
  Array.isArray(properties["className"]) && properties["className"].includes(name);

/** Returns the first element with this class, which may be the root. */
export function findByClass(root: Element, name: string): Element | undefined {
  let found: Element | undefined;
  visit(root, "element", (node) => {
    if (!hasClass(node, name)) return CONTINUE;
    found = node;
    return EXIT;
  });
  return found;
}

/** Returns an element's text content. */
export function getText(node: ElementContent): string {
  let text = "";
  visit(node, "text", ({ value }) => void (text += value));
  return text.replaceAll(/\s+/g, " ").trim();
}

/**
 * Converts site HTML to a static tree, with no collapsed sections or controls and with links rewritten for the export.
 */
export function toStaticTree(html: string, rules: LinkRules): Root {
  const tree = fromHtml(html, { fragment: true });
  rewriteDeadLinks(tree, rules);
  visit(tree, "element", (node, index, parent) => {
    if (parent === undefined || index === undefined) return;
    if (interactiveClasses.some((name) => hasClass(node, name))) {
      parent.children.splice(index, 1);
      // Visit this index again, since the next sibling has moved into it.
      return index;
    }
    if (hasClass(node, "scene-note"))
      node.children = [{ type: "text", value: getText(node).replace(playbackSpeed, "") }];
    rewriteTag(node, rules);
    for (const name of interactiveAttributes) delete node.properties[name];
    rewriteIds(node.properties, rules.prefix);
    if (node.tagName === "a") rewriteLink(node, rules);
    return undefined;
  });
  return tree;
}

/** Points a link whose target isn't in the export at the site, or else converts it to plain text. */
function linkToSite(link: Element, href: string, { toSiteUrl }: LinkRules): void {
  if (toSiteUrl === undefined) {
    link.tagName = "span";
    delete link.properties["href"];
    return;
  }
  link.properties["href"] = toSiteUrl(href);
}

/** Rewrites the links within a page whose targets are left out. */
function rewriteDeadLinks(tree: Root, rules: LinkRules): void {
  const ids = new Set<unknown>();
  visit(tree, "element", ({ properties }) => void ids.add(properties["id"]));
  visit(tree, "element", (node) => {
    const { href } = node.properties;
    if (node.tagName !== "a" || typeof href !== "string" || !href.startsWith("#") || ids.has(href.slice(1))) return;
    linkToSite(node, href, rules);
  });
}

function rewriteTag(node: Element, { headingOffset }: LinkRules): void {
  const depth = /^h([1-6])$/.exec(node.tagName)?.[1];
  if (depth !== undefined) {
    node.tagName = `h${Math.min(6, Number(depth) + headingOffset)}`;
    // Styles use the original depth, which is the same in every format.
    node.properties["dataDepth"] = depth;
  }
  if (node.tagName.startsWith("fieldbook-")) node.tagName = "div";
  if (node.tagName === "details") node.tagName = "div";
  if (node.tagName === "summary") {
    node.tagName = "p";
    node.properties["className"] = ["summary"];
    // Drop the "Explore" label, which only makes sense as a button.
    node.children = node.children.filter((child) => child.type !== "element" || child.tagName !== "b");
  }
}

function rewriteIds(properties: Properties, prefix: string): void {
  if (prefix === "") return;
  if (typeof properties["id"] === "string") properties["id"] = prefix + properties["id"];
  for (const name of idListAttributes) {
    const ids = properties[name];
    if (ids === undefined || ids === null) continue;
    const idList = Array.isArray(ids) ? ids : String(ids).split(" ");
    properties[name] = idList.map((id) => `${prefix}${id}`);
  }
  for (const name of [...paintAttributes, "style"] as const) {
    const value = properties[name];
    if (typeof value === "string") properties[name] = value.replaceAll("url(#", `url(#${prefix}`);
  }
  const href = properties["href"];
  if (typeof href === "string" && href.startsWith("#")) properties["href"] = `#${prefix}${href.slice(1)}`;
}

/** Rewrites a link to another site page. */
function rewriteLink(node: Element, rules: LinkRules): void {
  const { urlOf, chapterNumberOf } = rules;
  const href = node.properties["href"];
  if (typeof href !== "string" || !href.startsWith("/")) return;
  const [path = "", fragment] = href.split("#");
  const page = path.replace(/\?.*$/, "").replaceAll(/^\/|\/$/g, "");
  const url = urlOf(page, fragment);
  if (url !== undefined) {
    node.properties["href"] = url;
    node.properties["dataChapter"] = chapterNumberOf?.(page);
    return;
  }
  linkToSite(node, href, rules);
}

export const element = (
  tagName: string,
  properties: Properties,
  children: readonly (ElementContent | string)[],
): Element => ({
  type: "element",
  tagName,
  properties,
  children: children.map((child) => (typeof child === "string" ? { type: "text", value: child } : child)),
});

/** Returns a tree's children, for inserting into another tree. */
export const getChildren = (tree: Root): ElementContent[] => tree.children as ElementContent[];
