/** Reduces Markdown to the structure that a debrief shows. It holds no HTML, and its text is safe to print. */
import { toPrintable } from "@fieldbook/kernel/printable";
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { isFaultBlock, toText } from "./runbook-steps.ts";

export interface TextSpan {
  readonly text: string;
  readonly style?: "code" | "strong" | "emphasis" | "delete" | undefined;
  /** Always an HTTP, HTTPS, or mailto URL. */
  readonly url?: string | undefined;
}

export type TextBlock =
  | { readonly kind: "paragraph" | "heading"; readonly spans: readonly TextSpan[] }
  | { readonly kind: "code"; readonly text: string }
  | { readonly kind: "quote"; readonly blocks: readonly TextBlock[] }
  /** `start` is the first item's number, if the list is numbered. */
  | { readonly kind: "list"; readonly start?: number | undefined; readonly items: readonly (readonly TextBlock[])[] }
  /** The first row is the header. */
  | { readonly kind: "table"; readonly rows: readonly (readonly (readonly TextSpan[])[])[] };

/** The whole file that a section is from. */
export interface MarkdownFile {
  readonly source: string;
  readonly tree: Root;
}

interface Context {
  readonly source: string;
  /** The targets of reference links, by label. */
  readonly definitions: ReadonlyMap<string, string>;
}

const linkProtocols = new Set(["http:", "https:", "mailto:"]);

/** Any other URL could run a script, or is relative to a file that the debrief isn't next to. */
function toSafeUrl(url: string | undefined): string | undefined {
  if (url === undefined || !URL.canParse(url)) return undefined;
  const { protocol, href } = new URL(url);
  return linkProtocols.has(protocol) ? href : undefined;
}

const readSource = ({ position }: Nodes, { source }: Context): string =>
  source.slice(position?.start.offset, position?.end.offset);

function readSpans(node: Nodes, context: Context, format: Omit<TextSpan, "text"> = {}): readonly TextSpan[] {
  const toSpans = (text: string, change: typeof format = {}) => [{ ...format, ...change, text: toPrintable(text) }];
  const readChildren = (change: typeof format): readonly TextSpan[] =>
    "children" in node ? node.children.flatMap((child) => readSpans(child, context, { ...format, ...change })) : [];
  switch (node.type) {
    case "text":
    case "html":
      return toSpans(node.value);
    case "inlineCode":
      return toSpans(node.value, { style: "code" });
    case "break":
      return toSpans(" ");
    case "strong":
    case "emphasis":
    case "delete":
      return readChildren({ style: node.type });
    case "link":
      return readChildren({ url: toSafeUrl(node.url) });
    case "linkReference":
      return readChildren({ url: toSafeUrl(context.definitions.get(node.identifier)) });
    // A debrief loads nothing, so an image is only a link.
    case "image":
      return toSpans(node.alt || "image", { url: format.url ?? toSafeUrl(node.url) });
    case "imageReference":
      return toSpans(node.alt || "image", { url: format.url ?? toSafeUrl(context.definitions.get(node.identifier)) });
    case "footnoteReference":
      return toSpans(readSource(node, context));
    default:
      return readChildren({});
  }
}

function readBlocks(node: Nodes, context: Context): readonly TextBlock[] {
  const readChildren = (parent: Nodes): readonly TextBlock[] =>
    "children" in parent ? parent.children.flatMap((child) => readBlocks(child, context)) : [];
  switch (node.type) {
    case "paragraph":
    case "heading":
      return [{ kind: node.type, spans: readSpans(node, context) }];
    case "code":
      return isFaultBlock(node) ? [] : [{ kind: "code", text: toText(node).replaceAll(/[^\n\t]+/gu, toPrintable) }];
    case "blockquote":
      return [{ kind: "quote", blocks: readChildren(node) }];
    case "list": {
      const start = node.ordered === true ? (node.start ?? 1) : undefined;
      return [{ kind: "list", start, items: node.children.map(readChildren) }];
    }
    case "table": {
      const rows = node.children.map((row) => row.children.map((cell) => readSpans(cell, context)));
      return [{ kind: "table", rows }];
    }
    default:
      return readChildren(node);
  }
}

/** Reads some of a file's blocks, apart from its `sh fault` blocks and its blocks of HTML. Call `reduceDirectives` first. */
export function readRichText(nodes: readonly Nodes[], { source, tree }: MarkdownFile): readonly TextBlock[] {
  const definitions = new Map<string, string>();
  visit(tree, "definition", ({ identifier, url }) => {
    if (!definitions.has(identifier)) definitions.set(identifier, url);
  });
  return nodes.flatMap((node) => readBlocks(node, { source, definitions }));
}
