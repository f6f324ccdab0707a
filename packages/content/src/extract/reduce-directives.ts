/** Replaces directives with their text, for a terminal or a debrief, which can't run them. */
import type { Nodes, RootContent } from "mdast";
import { startsDirective } from "../pages/page-markdown.ts";
import { rewriteNodes } from "../pages/page-source.ts";
import type { MarkdownFile } from "./rich-text.ts";

/** The containers whose YAML block is their settings, which readers never see. */
const configuredContainers = new Set(["brief", "decision"]);

/** A fence that the parser leaves in a paragraph, such as the start of ":::note A title", or the ":::" that closes it. */
const strayFence = /^:{3,} *(?:\{[^{}\n]*\}|[a-z][\w-]*)?(?: +|\n|$)/gimu;

function reduce(node: RootContent, parent: Nodes, source: string): readonly RootContent[] {
  const { position } = node;
  const asTyped = () => ({ type: "text", value: source.slice(position?.start.offset, position?.end.offset) }) as const;
  switch (node.type) {
    case "textDirective":
      // The parser also takes "host:port" and `job:errors{env="prod"}` for directives.
      return startsDirective(source, position?.start.offset) ? node.children : [asTyped()];
    case "leafDirective": {
      const text = asTyped();
      // Without a label or attributes, it may be an address such as "::1".
      const isMarkup = startsDirective(text.value) || /[[{]/u.test(text.value);
      const children = isMarkup ? node.children : [text];
      return children.length === 0 ? [] : [{ type: "paragraph", children, position }];
    }
    case "code":
      return node.lang === "yaml" && parent.type === "containerDirective" && configuredContainers.has(parent.name)
        ? []
        : [node];
    case "text": {
      const startsLine = position?.start.column === parent.position?.start.column;
      const value = node.value.replaceAll(strayFence, (fence, index) => (index === 0 && !startsLine ? fence : ""));
      return [{ ...node, value }];
    }
    case "paragraph":
      return node.children.every((child) => child.type === "text" && child.value === "") ? [] : [node];
    default:
      return [node];
  }
}

/** Reduces each directive to its label, in place. A container keeps its content too. */
export function reduceDirectives({ source, tree }: MarkdownFile): void {
  rewriteNodes(tree, (node, parent) => reduce(node, parent, source));
}
