/** Rewrites the block syntax of GitBook, MkDocs, and Docusaurus as HTML, which the Markdown parser understands. */
import { escapeHtml } from "@fieldbook/kernel/internal";
import { repairHeadingSpace } from "../parse/heading-space.ts";
import { openCallout, toCalloutKind } from "./callouts.ts";
import { startsDirective } from "./page-markdown.ts";
import type { PageSource } from "./page-source.ts";

export interface Translation {
  readonly text: string;
  /** The source's line number for each line of `text`. */
  readonly lines: readonly number[];
}

const openDetails = (title: string, attributes = " open"): string =>
  `<details${attributes}><summary>${/[`[*]/.test(title) ? `\n\n<span>${title}</span>\n\n` : escapeHtml(title)}</summary>`;

/** Opens an MkDocs admonition. `???` folds it, and `???+` makes it start open. */
function openAdmonition(marker: string, name: string, title: string | undefined): string {
  if (marker === "!!!") return openCallout(name, title);
  return openDetails(title ?? name, `${marker === "???+" ? " open" : ""} data-callout="${toCalloutKind(name)}"`);
}

const linkTo = (url: string): string => `<p><a href="${escapeHtml(url)}">${escapeHtml(url)}</a></p>`;

/** GitBook's tags that only group or style their content. */
const wrappers = /^(?:end)?(?:tabs|code|content-ref|stepper|step|columns|column|raw)$|^end(?:embed|file)$/;

function translateTag(name: string, attributes: string): string | undefined {
  const read = (key: string): string => new RegExp(`\\b${key}=(["'])(.*?)\\1`).exec(attributes)?.[2] ?? "";
  if (name === "hint") return openCallout(read("style") || "note");
  if (name === "endhint") return "</blockquote>";
  if (name === "tab") return openDetails(read("title"));
  if (name === "endtab") return "</details>";
  if (name === "embed" || name === "file") return linkTo(read("url") || read("src"));
  if (name === "code" && read("title") !== "") return `<p><code>${escapeHtml(read("title"))}</code></p>`;
  return wrappers.test(name) ? "" : undefined;
}

/** Matches inline code, which stays as it is, or a GitBook tag. */
const templateTag = /`[^`]*`|\{%-? *([\w-]+)([^{}]{0,2000}?)%\}/g;
export const fenceLine = /^[\s>]*(?:(?:[-*+]|\d+[.)]) +)?(`{3,}(?=[^`]*$)|~{3,})(.*)$/;
const admonitionLine = /^(!!!|\?\?\?\+?) *([\w-]+)[\w -]*(?:"(.*)")?$|^=== +"(.*)"$/;
const containerLine = /^:{3,} *([a-z]+)(?:\[(.*)\]| *\{ *title=(?:"([^"]*)"|'([^']*)')[^{}]*\}| +(.*))?$/;
/** A callout on one line, as in ":::warning Drain it first :::". */
const closedContainerLine = /^:{3,} *([a-z]+) +(.*\S) +:{3,}$/;

/** Matches inline code, which stays as it is, or Hugo's `ref` or `relref` as a link's target. */
const hugoRef = /`[^`]*`|(?<=\]\(|\]: )\{\{[<%] *(?:rel)?ref +(?:path=)?(?:"([^"]+)"|([^\s"]+?)) *[>%]\}\}/g;

const replaceHugoRefs = (line: string): string =>
  line.replaceAll(
    hugoRef,
    (match, quoted?: string, bare?: string) => (quoted ?? bare)?.replaceAll(" ", "%20") ?? match,
  );

/** Every page already has a table of contents, so the markers of GitLab, MkDocs, and VitePress are dropped. */
export const tocMarkers = /^ {0,3}(?:\[\[_?toc_?\]\]|\[toc\])[ \t]*$/gim;

const countIndent = (line: string): number => line.length - line.trimStart().length;

class Translator {
  readonly output: string[] = [];
  readonly lines: number[] = [];
  readonly #source: PageSource;
  #line = 0;
  #fence: string | undefined;
  /** The open MkDocs blocks, each of which indents its content by four spaces. */
  readonly #indented: { readonly indent: number; readonly close: string }[] = [];
  /** What to write for the `:::` that closes each open container. */
  readonly #containers: (string | undefined)[] = [];

  constructor(source: PageSource) {
    this.#source = source;
  }

  /** @param number The line's number in the source. */
  read(original: string, number: number): void {
    this.#line = number;
    const expanded =
      this.#indented.length === 0 ? original : original.replace(/^\t+/, (tabs) => "    ".repeat(tabs.length));
    if (this.#fence === undefined && expanded.trim() !== "") this.closeIndented(countIndent(expanded));
    const line = expanded.slice(Math.min(countIndent(expanded), 4 * this.#indented.length));
    const [, marks, rest = ""] = fenceLine.exec(line) ?? [];
    if (this.#fence !== undefined) {
      if (marks?.startsWith(this.#fence) === true && rest.trim() === "") this.#fence = undefined;
      if (/^\s*(?:\{\{ *#\w*include |-+8<-+ ")/.test(line)) this.#warnAbout(line.trim());
      this.#write(line);
    } else if (marks === undefined) {
      this.#readText(repairHeadingSpace(line), countIndent(expanded));
    } else {
      this.#fence = marks;
      // Right after a tag, the code would be read as HTML, and its lines would run together.
      if (/^\s*<\/?[a-z][\w-]*(?:[\s/].*)?>(?:.*>)?\s*$/i.test(this.output.at(-1) ?? "")) this.#write("");
      this.#write(line);
    }
  }

  closeIndented(indent: number): void {
    while (indent < (this.#indented.at(-1)?.indent ?? -Infinity) + 4) this.#write(this.#indented.pop()!.close);
  }

  #readText(line: string, indent: number): void {
    const margin = line.slice(0, countIndent(line));
    const toBlock = (html: string): string => `\n\n${margin}${html.replaceAll("\n", `\n${margin}`)}\n\n${margin}`;
    const text = line.trim();
    const [, marker, name = "", title, tab] = admonitionLine.exec(text) ?? [];
    const tabOpening = tab === undefined ? undefined : openDetails(tab);
    const opening = marker === undefined ? tabOpening : openAdmonition(marker, name, title);
    if (opening !== undefined) {
      this.#write(toBlock(opening));
      this.#indented.push({ indent, close: toBlock(marker === "!!!" ? "</blockquote>" : "</details>") });
      return;
    }
    const html = this.#readContainer(text);
    if (html !== undefined) return this.#write(toBlock(html));
    this.#write(
      replaceHugoRefs(line)
        .replaceAll(tocMarkers, "")
        .replaceAll(templateTag, (match, tag?: string, attributes: string = "") => {
          const translated = tag === undefined ? undefined : translateTag(tag, attributes);
          if (translated === undefined) return match;
          return translated === "" ? "" : toBlock(translated);
        }),
    );
  }

  /** Returns the HTML for a line that opens or closes a `:::note`, or an `<aside>`, which is how Notion exports a callout. */
  #readContainer(text: string): string | undefined {
    if (text === "<aside>") return openCallout("note");
    if (text === "</aside>") return "</blockquote>";
    if (/^:{3,}$/.test(text)) return this.#containers.pop();
    if (!text.startsWith(":::")) return undefined;
    const [, kind, body] = startsDirective(text) ? [] : (closedContainerLine.exec(text) ?? []);
    if (kind !== undefined) return `${openCallout(kind)}\n\n${body}\n\n</blockquote>`;
    const [, name, ...titles] = startsDirective(text) ? [] : (containerLine.exec(text) ?? []);
    this.#containers.push(name === undefined ? undefined : "</blockquote>");
    return name === undefined ? undefined : openCallout(name, titles.find(Boolean));
  }

  #warnAbout(tag: string): void {
    this.#source.warn(
      this.#line,
      `${tag.slice(0, 80)} isn't supported, so it's shown as text.`,
      "Write it in Markdown.",
    );
  }

  #write(text: string): void {
    for (const line of text.split("\n")) {
      this.output.push(line);
      this.lines.push(this.#line);
    }
  }
}

/** @param numbers The source's line number for each line of `text`, if some lines have been removed. */
export function translateDialects(text: string, source: PageSource, numbers?: readonly number[]): Translation {
  const translator = new Translator(source);
  for (const [index, line] of text.split("\n").entries()) translator.read(line, numbers?.[index] ?? index + 1);
  translator.closeIndented(-1);
  return { text: translator.output.join("\n"), lines: translator.lines };
}
