import type { Blockquote } from "mdast";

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

/** Turns a quote that starts with `[!NOTE]` or another alert into a callout, in place. */
export function readAlert(quote: Blockquote): void {
  const [first] = quote.children;
  const text = first?.type === "paragraph" ? first.children[0] : undefined;
  const match = text?.type === "text" ? /^\[!([a-z]+)\]\s*/i.exec(text.value) : null;
  if (first?.type !== "paragraph" || text?.type !== "text" || match === null) return;
  const name = match[1]!.toLowerCase();
  text.value = text.value.slice(match[0].length);
  if (text.value === "") first.children.splice(0, first.children[1]?.type === "break" ? 2 : 1);
  if (first.children.length === 0) quote.children.shift();
  quote.children.unshift({
    type: "paragraph",
    children: [{ type: "strong", children: [{ type: "text", value: capitalize(name) }] }],
  });
  quote.data = { ...quote.data, hProperties: { dataCallout: toCalloutKind(name) } };
}
