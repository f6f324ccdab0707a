import type { Blockquote, PhrasingContent } from "mdast";

/** GitHub's five kinds of alert. */
export const calloutKinds = ["note", "tip", "important", "warning", "caution"] as const;

/** The closest alert for the names that other tools use. The rest are notes. */
const aliases = new Map([
  ["success", "tip"],
  ["hint", "tip"],
  ["attention", "warning"],
  ["danger", "caution"],
  ["error", "caution"],
  ["failure", "caution"],
  ["bug", "caution"],
]);

export const toCalloutKind = (name: string): string =>
  calloutKinds.find((kind) => kind === name.toLowerCase()) ?? aliases.get(name.toLowerCase()) ?? "note";

const capitalize = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** Returns the blocks that open a callout, whose title is Markdown. `</blockquote>` closes it. */
export const openCallout = (name: string, title = ""): string =>
  `<blockquote data-callout="${toCalloutKind(name)}">\n\n<strong>${title.trim() || capitalize(name)}</strong>`;

/** Splits a paragraph's content at its first line break that isn't inside a link or emphasis. */
function splitFirstLine(nodes: readonly PhrasingContent[]): readonly [PhrasingContent[], PhrasingContent[]] {
  const index = nodes.findIndex((node) => node.type === "break" || (node.type === "text" && node.value.includes("\n")));
  const node = nodes[index];
  if (node === undefined) return [[...nodes], []];
  const [before, after] = [nodes.slice(0, index), nodes.slice(index + 1)];
  if (node.type !== "text") return [before, after];
  const end = node.value.indexOf("\n");
  return [
    [...before, { ...node, value: node.value.slice(0, end) }],
    [{ ...node, value: node.value.slice(end + 1) }, ...after],
  ];
}

const dropEmpty = (nodes: readonly PhrasingContent[]): PhrasingContent[] =>
  nodes.filter((node) => node.type !== "text" || node.value !== "");

/** Whether a line continues the sentence above it, as "primary" does below "[!WARNING] Don't restart the". */
const continuesSentence = ([node]: readonly PhrasingContent[]): boolean =>
  node?.type === "text" && /^\p{Ll}/u.test(node.value);

/**
 * Turns a quote that starts with `[!NOTE]` or another alert into a callout, in place. As in Obsidian, the rest of that line
 * is the title, unless it's the only text or a wrapped sentence. A `+` or `-` would fold the callout there, but a warning
 * stays in view here.
 */
export function readAlert(quote: Blockquote): void {
  const [first, ...blocks] = quote.children;
  const text = first?.type === "paragraph" ? first.children[0] : undefined;
  const match = text?.type === "text" ? /^\[!([a-z]+)\](?:[+-](?!\S))?[ \t]*/i.exec(text.value) : null;
  if (first?.type !== "paragraph" || text?.type !== "text" || match === null) return;
  const name = match[1]!.toLowerCase();
  text.value = text.value.slice(match[0].length);
  const [line = [], rest = []] = splitFirstLine(first.children).map((nodes) => dropEmpty(nodes));
  const hasTitle = line.length > 0 && rest.length + blocks.length > 0 && !continuesSentence(rest);
  const title: PhrasingContent[] = hasTitle ? line : [{ type: "text", value: capitalize(name) }];
  const body = hasTitle || line.length === 0 ? rest : dropEmpty(first.children);
  quote.children = [
    { type: "paragraph", children: [{ type: "strong", children: title }] },
    ...(body.length === 0 ? [] : [{ ...first, children: body }]),
    ...blocks,
  ];
  quote.data = { ...quote.data, hProperties: { dataCallout: toCalloutKind(name) } };
}
