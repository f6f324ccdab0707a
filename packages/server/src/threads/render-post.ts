import type { Element, ElementContent, Nodes, Root, Text } from "hast";
import { fromHtml } from "hast-util-from-html";
import { sanitize } from "hast-util-sanitize";
import type { Schema } from "hast-util-sanitize";
import MarkdownIt from "markdown-it";
import { setImmediate } from "node:timers/promises";
import rehypeStringify from "rehype-stringify";
import { unified } from "unified";
import { VersionedCache } from "../versioned-cache.ts";
import { keepCommandBackslash, keepCommandMarks } from "./command-marks.ts";
import { resolveMention, mention } from "./mentions.ts";
import { escapeText } from "./pages/html.ts";

/** Allows text, lists, tables, code, and links. Images would reveal readers to the image's server. */
const sanitizeSchema: Schema = {
  tagNames: [
    "a",
    "blockquote",
    "br",
    "code",
    "em",
    "h3",
    "h4",
    "h5",
    "h6",
    "hr",
    "input",
    "li",
    "ol",
    "p",
    "pre",
    "s",
    "strong",
    "sub",
    "sup",
    "table",
    "tbody",
    "td",
    "th",
    "thead",
    "tr",
    "ul",
  ],
  attributes: {
    a: ["href", "title", ["rel", "nofollow", "ugc", "noopener"]],
    code: [["className", /^language-[\w-]{1,40}$/]],
    input: [["type", "checkbox"], ["disabled", true], "checked"],
    ol: ["start"],
    td: [["align", "left", "center", "right"]],
    th: [["align", "left", "center", "right"]],
  },
  required: { input: { type: "checkbox", disabled: true, ariaLabel: "Done" } },
  protocols: { href: ["http", "https", "mailto"] },
  strip: ["script", "style"],
};

const maxHeadingLevel = 6;
/** Demotes a post's headings below the page's. */
const headingOffset = 2;

/** Replaces an image with a link to it. */
function convertImageToLink(image: Element): void {
  const { src = "", alt = "" } = image.properties;
  image.tagName = "a";
  image.properties = { href: src };
  image.children = [{ type: "text", value: alt === "" ? src : alt }];
}

/** Renders a list item that starts with "[x]" or "[ ]" as a checkbox. */
function addCheckbox(item: Element): void {
  const [first] = item.children;
  const container = first?.type === "element" && first.tagName === "p" ? first : item;
  const [text] = container.children;
  const [mark] = text?.type === "text" ? (/^\[[ x]\] /i.exec(text.value) ?? []) : [];
  if (text?.type !== "text" || mark === undefined) return;
  text.value = text.value.slice(mark.length - 1);
  const properties = { type: "checkbox", checked: mark[1] !== " ", disabled: true };
  container.children.unshift({ type: "element", tagName: "input", properties, children: [] });
}

function adjust(node: Nodes): void {
  if (node.type === "element") {
    const level = /^h([1-6])$/.exec(node.tagName)?.[1];
    if (level !== undefined) node.tagName = `h${Math.min(maxHeadingLevel, Number(level) + headingOffset)}`;
    if (node.tagName === "img") convertImageToLink(node);
    if (node.tagName === "li") addCheckbox(node);
    if (node.tagName === "a") node.properties = { ...node.properties, rel: ["nofollow", "ugc", "noopener"] };
    // The sanitizer doesn't allow inline styles.
    const align = /^text-align:(\w+)$/.exec(node.properties["style"] ?? "")?.[1];
    if (align !== undefined) node.properties = { align };
  }
  if ("children" in node) for (const child of node.children) adjust(child);
}

/** Allows local, HTTP, and mailto links. Rejects forms like `//host` and `\host`. */
const isSafeUrl = (href: unknown): boolean =>
  typeof href === "string" && /^(?:https?:\/\/|mailto:|\/(?![/\\])|#)/i.test(href);

function dropUnsafeLinks(node: Nodes): void {
  if (node.type === "element" && node.tagName === "a" && !isSafeUrl(node.properties["href"])) {
    delete node.properties["href"];
  }
  if ("children" in node) for (const child of node.children) dropUnsafeLinks(child);
}

/** Splits a text node around resolved mentions and expands each to its full handle. */
function splitAtMentions({ value }: Text, mentioned: readonly string[]): readonly ElementContent[] {
  const parts: ElementContent[] = [];
  let from = 0;
  for (const { 0: match, 1: name = "", index } of value.matchAll(mention)) {
    const handle = resolveMention(name, mentioned);
    if (handle === undefined) continue;
    const children = [{ type: "text", value: `@${handle}` } as const];
    parts.push({ type: "text", value: value.slice(from, index) });
    parts.push({ type: "element", tagName: "span", properties: { className: ["thread-mention"] }, children });
    from = index + match.length;
  }
  return [...parts, { type: "text", value: value.slice(from) }];
}

/** Highlights mentions that notified someone, except in code and links. */
function highlightMentions(node: Element | Root, mentioned: readonly string[]): void {
  if (node.type === "element" && /^(?:a|code|pre)$/.test(node.tagName)) return;
  const children = node.children as ElementContent[];
  for (const child of children) if (child.type === "element") highlightMentions(child, mentioned);
  node.children = children.flatMap((child) => (child.type === "text" ? splitAtMentions(child, mentioned) : [child]));
}

/**
 * CommonMark with GitHub's tables, strikethrough, and autolinks. This parser runs in linear time. Parsers that follow
 * the spec literally take minutes on 20,000 brackets or asterisks.
 */
const markdown = new MarkdownIt({ html: false, linkify: true });
markdown.linkify.set({ fuzzyLink: false });
markdown.inline.ruler.before("escape", "command-backslash", keepCommandBackslash);
const writer = unified().use(rehypeStringify).freeze();

/** More deeply nested posts are shown as plain text, because the parser would drop content. */
const maxNesting = 20;
/** Each bracket may start a link, which triggers a scan for its end. */
const maxBrackets = 2_000;
/** Counts opening and closing tokens. A typical post has a few hundred. */
const maxTokens = 3_000;

const isTooComplex = (body: string): boolean =>
  body.split("\n").some((line) => {
    const [markers = ""] = /^(?:\s|[>*+-]|\d{1,9}[.)])*/.exec(line) ?? [];
    return (markers.match(/[>*+-]|\d+[.)]/g)?.length ?? 0) > maxNesting && !/^[\s*-]+$/.test(line);
  }) || (body.match(/\[/g)?.length ?? 0) > maxBrackets;

/** Converts Markdown to unsanitized HTML. Returns undefined if it's too complex. */
function parse(body: string): string | undefined {
  if (isTooComplex(body)) return undefined;
  const references = {};
  const tokens = markdown.parse(body, references);
  const parts = tokens.reduce((sum, { children }) => sum + 1 + (children?.length ?? 0), 0);
  if (parts > maxTokens) return undefined;
  for (const { children } of tokens) keepCommandMarks(children ?? []);
  return markdown.renderer.render(tokens, markdown.options, references).trimEnd();
}

/**
 * Converts a post's Markdown to sanitized HTML.
 *
 * @param mentioned The handles of the users it mentioned.
 */
export function renderPost(body: string, mentioned: readonly string[] = []): string {
  const html = parse(body);
  if (html === undefined) return `<pre>${escapeText(body)}</pre>`;
  const tree = fromHtml(html, { fragment: true });
  adjust(tree);
  const safe = sanitize(tree, sanitizeSchema) as Root;
  dropUnsafeLinks(safe);
  if (mentioned.length > 0) highlightMentions(safe, mentioned);
  return writer.stringify(safe);
}

interface RenderablePost {
  readonly id: string;
  readonly version: number;
  readonly body: string;
  readonly reached: readonly string[];
}

const maxCharacters = 4_000_000;
/** How long to render before yielding to the event loop. */
const timeSliceMs = 25;

/** Caches rendered posts. A version's text and mentions never change. */
export class PostRenderer {
  readonly #cache = new VersionedCache<string>(maxCharacters);

  /** Warms the cache in time slices, so that a long thread doesn't block other requests. */
  async prepare(posts: readonly RenderablePost[]): Promise<void> {
    let sliceStart = performance.now();
    for (const post of posts) {
      this.render(post);
      if (performance.now() - sliceStart < timeSliceMs) continue;
      await setImmediate();
      sliceStart = performance.now();
    }
  }

  render({ id, version, body, reached: mentioned }: RenderablePost): string {
    const cached = this.#cache.get(id, version);
    if (cached !== undefined) return cached;
    const html = renderPost(body, mentioned);
    this.#cache.set(id, version, html, html.length);
    return html;
  }
}
