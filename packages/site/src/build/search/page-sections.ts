import { getPageId, reuse } from "@fieldbook/content/browser";
import type { SearchEntry } from "@fieldbook/content/browser";
import type { Element, Nodes } from "hast";
import { fromHtml } from "hast-util-from-html";
import type { KeywordResult } from "../../features/search/keyword-result.ts";

const unsearchedTags = new Set([
  "button",
  "script",
  "select",
  "style",
  "svg",
  "template",
  "textarea",
  "noscript",
  "nav",
  "footer",
]);
const inlineTags = new Set(["a", "abbr", "b", "code", "em", "i", "kbd", "mark", "strong", "sub", "sup", "time"]);

const isUnsearched = ({ tagName, properties }: Element): boolean =>
  unsearchedTags.has(tagName) || "dataSearchIgnore" in properties;

const tidy = (text: string): string => text.replaceAll(/\s+/g, (space) => (space.includes("\n") ? "\n" : " ")).trim();

/** Splits a built page that has no Markdown source, such as a lab or the glossary, at its linkable headings. */
export function splitHtml(page: string, html: string): readonly SearchEntry[] {
  const main = /<main\b.*<\/main>/s.exec(html)?.[0] ?? "";
  return reuse("text", ["search entries", page, main], () => splitMain(page, main));
}

function splitMain(page: string, main: string): readonly SearchEntry[] {
  const intro = { id: page, heading: "", text: "" };
  const sections = [intro];
  const walk = (node: Nodes, field: "heading" | "text"): void => {
    if (node.type === "text") sections.at(-1)![field] += node.value.replaceAll("\n", " ");
    if (node.type !== "element" || isUnsearched(node)) return;
    const {
      tagName,
      properties: { id },
    } = node;
    const startsSection = /^(?:h2|h3|dt)$/.test(tagName) && typeof id === "string";
    if (startsSection) sections.push({ id: `${page}#${id}`, heading: "", text: "" });
    if (!inlineTags.has(tagName)) sections.at(-1)![field] += " ";
    for (const child of node.children) walk(child, startsSection || tagName === "h1" ? "heading" : field);
    if (!inlineTags.has(tagName)) sections.at(-1)![field] += field === "heading" || tagName === "span" ? " " : "\n";
  };
  for (const node of fromHtml(main, { fragment: true }).children) walk(node, "text");
  return sections.map(({ id, heading, text }) => ({
    id,
    title: tidy(intro.heading),
    heading: tidy(heading),
    text: tidy(text),
  }));
}

/** Returns a result for each page's title, given the pages' sections. */
export const listNamedPages = (sections: readonly SearchEntry[]): readonly KeywordResult[] =>
  sections
    .filter(({ id }) => id === getPageId(id))
    .map(({ id, title, text }) => ({
      typed: [title.toLowerCase()],
      title,
      url: `/${id}/`,
      description: text.split("\n")[0]!,
    }));
