import { extractSuggestion, replaceSuggestion } from "@fieldbook/content/discussion";

/** Derives a thread's title from its first post. A suggestion without a comment is titled with its new text. */
export function toTitle(body: string): string | null {
  const comment = toExcerpt(replaceSuggestion(body, ""));
  const suggestion = extractSuggestion(body);
  if (comment !== null || suggestion === undefined) return comment;
  // A suggestion is plain text, so nothing in it is markup.
  return suggestion === "" ? "Suggested deletion" : shorten(`Suggested edit: ${suggestion.split("\n")[0]!}`);
}

const fence = /^\s*(?:`{3,}[^`]*|~{3,}[^~]*)$/;

/** The marks of a quote, a heading, or a list item. Each needs its space, so "-D" and "#12" are text. */
const blockMarks = /^\s*(?:(?:>+|#{1,6}|[*+-])\s+)*/;

/**
 * A code span, a link, or bold words. Other asterisks and underscores stay, even where Markdown reads them as emphasis,
 * because a stray one in a title is harmless, and `rm *.log` without its asterisk is another command.
 */
const inlineMarkup =
  /(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)|(?<![\w\]])!?\[([^\]]*)\]\([^)]*\)|(?<!\S)\*\*(\p{L}[^*]*)(?<!\s)\*\*(?=[.,:;!?]?(?:\s|$))/gu;

const removeInlineMarkup = (text: string): string =>
  text.replaceAll(
    inlineMarkup,
    (_match, _ticks, code?: string, label?: string, bold?: string) =>
      code?.trim() ?? removeInlineMarkup(label ?? bold!),
  );

/** Far more than a title needs, even if the line starts with a long link. */
const maxLineLength = 2_000;

/** Returns roughly the first 80 characters of a post, without its Markdown. */
export function toExcerpt(body: string): string | null {
  let isCode = false;
  for (const line of body.split("\n").map((text) => text.slice(0, maxLineLength))) {
    if (fence.test(line)) isCode = !isCode;
    else if (/[\p{L}\p{N}]/u.test(line))
      return shorten(isCode ? line : removeInlineMarkup(line.replace(blockMarks, "")));
  }
  return null;
}

/** Cuts a line at the last whole word that fits. Returns null if it's blank. */
export function shorten(line: string): string | null {
  const text = line.trim();
  if (text.length <= 80) return text === "" ? null : text;
  return `${text.slice(0, 80).replace(/\s+\S*$/, "")} …`;
}
