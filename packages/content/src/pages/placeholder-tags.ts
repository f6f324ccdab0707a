/** Tells a template's placeholders, such as `<Details about the impact>` or `<host>`, from HTML tags. */
import { defaultSchema } from "hast-util-sanitize";

const extraTags = ["abbr", "caption", "center", "cite", "figcaption", "figure", "mark", "small", "u"];
export const allowedTags = new Set([...defaultSchema.tagNames!, ...extraTags]);
for (const tag of ["input", "source"]) allowedTags.delete(tag);

/** Elements that would hide or run something. */
export const activeTag = /^(?:script|style|iframe|object|embed|video|audio|form|svg|math|canvas)$/;
/** Elements that can go without losing anything. */
export const silentTag = /^(?:font|source|col|colgroup|article|main|nobr|wbr)$/;
export const oftenUnclosedTag = /^(?:br|hr|img|p|li|[ou]l|t[dhr]|d[dt])$/;

const tagPattern = /<(\/?)([a-z][\w-]*)(\s[^<>]*)?>/gi;
const booleanAttribute = /\b(?:open|markdown|border|controls|checked|disabled|hidden|allowfullscreen)\b/gi;

/** Whether a tag that's never closed reads as prose. A plain `<div>` is more likely HTML with a mistake. */
function readsAsProse(name: string, rest: string): boolean {
  const tag = name.toLowerCase();
  if (oftenUnclosedTag.test(tag) || /=|\/$/.test(rest)) return false;
  const isElement = allowedTags.has(tag) || activeTag.test(tag) || silentTag.test(tag) || tag === "input";
  return !isElement || /^[A-Z][a-z]/.test(name) || rest.replaceAll(booleanAttribute, "").trim() !== "";
}

/** The attributes that a script, style, template, or dialog takes without a value, in HTML, Vue, and Astro. */
const bareAttribute =
  /^(?:async|defer|nomodule|crossorigin|setup|scoped|module|global|jsx|inert|popover|markdown|[vx]-.*|data-.*|[#:@{].*|\w+:\w+)$/i;

/**
 * Whether a start tag is a capitalized phrase, such as `<Script to run>`. One word, as in `<Dialog>`, could be a real
 * element, and so could anything with an attribute, as in `<Script async>` or `<Section hidden until launch>`.
 */
export function readsAsPhrase(tag: string): boolean {
  const words = /^<[A-Z][a-z]+\s+(\S[^=]*)(?<!\/)>$/.exec(tag)?.[1]?.trim().split(/\s+/) ?? [];
  return words.length > 0 && !words.some((word) => /^hidden\b/i.test(word) || bareAttribute.test(word));
}

/** Whether a tag that's never closed is part of the command around it, as in `<pre>cp <source> <table></pre>`. */
const readsAsArgument = (name: string, rest: string): boolean =>
  !/^(?:br|wbr|hr|code)$/i.test(name) && !/=|\/$/.test(rest);

/**
 * Returns the offset of each placeholder. A closing tag belongs to the nearest opening one, so in
 * `<Details here> <details>…</details>`, only the first is a placeholder.
 */
export function findPlaceholders(text: string): ReadonlySet<number> {
  const unclosed = new Map<string, RegExpExecArray[]>();
  const placeholders = new Set<number>();
  for (const match of text.matchAll(tagPattern)) {
    const name = match[2]!.toLowerCase();
    if (!unclosed.has(name)) unclosed.set(name, []);
    if (match[1] === "") {
      unclosed.get(name)!.push(match);
      continue;
    }
    const opening = unclosed.get(name)!.pop();
    if (name !== "pre" || opening === undefined) continue;
    for (const tags of unclosed.values()) {
      while ((tags.at(-1)?.index ?? -1) > opening.index) {
        const { 2: inner, 3: rest = "", index } = tags.pop()!;
        if (readsAsArgument(inner!, rest)) placeholders.add(index);
      }
    }
  }
  for (const { 2: name, 3: rest = "", index } of [...unclosed.values()].flat())
    if (readsAsProse(name!, rest)) placeholders.add(index);
  return placeholders;
}
