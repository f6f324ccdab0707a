import type { Nodes } from "mdast";
import rehypeStringify from "rehype-stringify";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import remarkRehype from "remark-rehype";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import { createManualIds } from "../parse/block-ids.ts";
import { createTableFrame, element } from "./elements.ts";
import type { Heading } from "./render-chapter.ts";

export interface RenderedManual {
  /** The first top-level heading, which isn't part of `html`. */
  readonly title: string | undefined;
  /** The first sentence of the first paragraph. */
  readonly summary: string;
  readonly html: string;
  readonly headings: readonly Heading[];
}

const parser = unified().use(remarkParse).use(remarkGfm);
const renderer = unified().use(remarkRehype).use(rehypeStringify);

function toPlainText(node: Nodes): string {
  if ("children" in node) return node.children.map(toPlainText).join("");
  return "value" in node ? node.value : "";
}

/**
 * Renders a manual written in GitHub-flavored Markdown. HTML comments are dropped, and other raw HTML is shown as text.
 * `<!-- Renamed: FORMER CURRENT -->` keeps links to a removed heading working.
 *
 * @param resolveUrl Maps a link or image URL to a URL on the site. Returning `undefined` leaves only the text.
 */
export function renderManual(markdown: string, resolveUrl: (url: string) => string | undefined): RenderedManual {
  const tree = parser.parse(markdown);
  const top = tree.children.find((node) => node.type === "heading" && node.depth === 1);
  const lead = tree.children.find((node) => node.type === "paragraph");
  const headings: Heading[] = [];
  const takeId = createManualIds();
  visit(tree, (node, index = 0, parent) => {
    const replaceWithText = (value: string): void => void parent?.children.splice(index, 1, { type: "text", value });
    if (node.type === "heading") {
      const text = toPlainText(node);
      const slug = takeId(text);
      node.data = { hProperties: { id: slug } };
      if (node.depth === 2 || node.depth === 3) headings.push({ depth: node.depth, slug, text });
    } else if (node.type === "html") {
      const id = /^<!-- Renamed: (\S+) \S+ -->$/.exec(node.value)?.[1];
      if (id === undefined) replaceWithText(node.value.startsWith("<!--") ? "" : node.value);
      else parent?.children.splice(index, 1, { type: "text", value: "", data: { hName: "span", hProperties: { id } } });
    } else if (node.type === "link" || node.type === "image" || node.type === "definition") {
      const url = resolveUrl(node.url);
      if (url !== undefined) node.url = url;
      else replaceWithText(node.type === "image" ? (node.alt ?? "") : toPlainText(node));
    }
  });
  const body = renderer.runSync({ ...tree, children: tree.children.filter((node) => node !== top) });
  visit(body, "element", (node, index = 0, parent) => {
    // These scroll sideways on narrow screens, so they have to be reachable by keyboard.
    if (node.tagName === "pre") node.properties["tabIndex"] = 0;
    if (node.tagName === "table") {
      parent?.children.splice(index, 1, element("div", createTableFrame(), [node]));
    }
    if (node.tagName === "th" && node.children.length === 0) node.tagName = "td";
  });
  const paragraph = lead === undefined ? "" : toPlainText(lead).replaceAll(/\s+/g, " ");
  return {
    title: top && toPlainText(top),
    summary: /^.*?[.!?](?= |$)/.exec(paragraph)?.[0] ?? paragraph,
    html: renderer.stringify(body),
    headings,
  };
}
