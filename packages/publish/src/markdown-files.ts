import { renderManual } from "@fieldbook/content";
import type { Root } from "hast";
import { fromHtml } from "hast-util-from-html";
import { SKIP, visit } from "unist-util-visit";
import { element, findByClass, getChildren } from "./tree.ts";

/** Renders the Markdown code blocks that have a table, whose rows would be unreadable once they wrap. */
export function renderMarkdownFiles(chapter: Root): void {
  visit(chapter, { type: "element", tagName: "pre" }, (block) => {
    const code = findByClass(block, "language-md") ?? findByClass(block, "language-markdown");
    if (code === undefined) return SKIP;
    let source = "";
    visit(code, "text", ({ value }) => void (source += value));
    const { title, html } = renderManual(source, () => undefined);
    if (!html.includes("<table")) return SKIP;
    const file = fromHtml(html, { fragment: true });
    if (title !== undefined) file.children.unshift(element("h1", {}, [title]));
    visit(file, "element", (node) => {
      // The whole file gets one table frame.
      if (node.tagName === "div") Object.assign(node, node.children[0]);
      delete node.properties["tabIndex"];
      // A file's headings don't belong in the book's outline.
      if (/^h\d$/.test(node.tagName)) Object.assign(node, element("p", {}, [element("strong", {}, node.children)]));
    });
    const properties = { id: block.properties["id"], className: ["markdown-file", "table-frame"] };
    Object.assign(block, element("div", properties, getChildren(file)));
    return SKIP;
  });
}
