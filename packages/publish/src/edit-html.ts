import { escapeHtml } from "@fieldbook/kernel/internal";
import { parse } from "parse5";
import type { DefaultTreeAdapterTypes as Tree, Token } from "parse5";

/** The changes to make to one element. */
export interface ElementEdit {
  readonly remove?: boolean;
  /** Markup to insert after the element. */
  readonly after?: string;
  /** Returns an attribute's new value, or undefined to keep it. */
  readonly attribute?: (attribute: Token.Attribute) => string | undefined;
}

/** Edits a document's elements in its source text, so every other byte stays as it is. */
export function editHtml(html: string, edit: (element: Tree.Element) => ElementEdit): string {
  const splices: { readonly start: number; readonly end: number; readonly text: string }[] = [];
  const splice = (start: number, end: number, text: string): void => void splices.push({ start, end, text });
  const visit = (node: Tree.ChildNode): void => {
    if (!("tagName" in node)) return;
    // Implied elements, such as a missing <head>, have no location.
    const location = node.sourceCodeLocation;
    if (location) {
      const { remove, after, attribute: editAttribute } = edit(node);
      if (remove === true) return splice(location.startOffset, location.endOffset, "");
      if (after !== undefined) splice(location.endOffset, location.endOffset, after);
      for (const attribute of node.attrs) {
        const value = editAttribute?.(attribute);
        if (value === undefined) continue;
        const name = attribute.prefix ? `${attribute.prefix}:${attribute.name}` : attribute.name;
        const { startOffset, endOffset } = location.attrs![name]!;
        splice(startOffset, endOffset, `${name}="${escapeHtml(value)}"`);
      }
    }
    for (const child of ("content" in node ? node.content : node).childNodes) visit(child);
  };
  // With scripting on, the content of <noscript> would be text.
  for (const node of parse(html, { sourceCodeLocationInfo: true, scriptingEnabled: false }).childNodes) visit(node);
  let edited = "";
  let offset = 0;
  for (const { start, end, text } of splices.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    // The parser repeats a link that's left open across blocks.
    if (start < offset) continue;
    edited += html.slice(offset, start) + text;
    offset = end;
  }
  return edited + html.slice(offset);
}
