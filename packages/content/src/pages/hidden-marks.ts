/** Finds the marks that can start hidden text, and where that text ends. */
import { escapeRegExp } from "@fieldbook/kernel/internal";
import type { Span } from "../anchors/sentences.ts";
import { findAttributeTarget, isHidingList } from "./attribute-lists.ts";
import { commentSyntaxes, definitionComment, mermaidComment, percentComment } from "./comment-syntax.ts";
import type { CommentSyntax } from "./comment-syntax.ts";
import { isAllowedTag } from "./embedded-html.ts";
import { isHiddenMacro, isHiddenTag, listHidingSelectors } from "./hidden-elements.ts";
import { findLiteralMarks } from "./literal-marks.ts";
import { readsAsPhrase } from "./placeholder-tags.ts";

/** A comment's opening characters, an HTML tag, an attribute list, or a block's opening fence. */
export interface Mark extends Span {
  readonly syntax?: CommentSyntax | undefined;
  readonly tag?: { readonly name: string; readonly role: "hides" | "opens" | "closes" };
  /** The colons, backticks, or tildes that open a hidden block. */
  readonly fence?: string | undefined;
  readonly isAttributeList?: boolean;
  /** Whether it's in code or in a link's address. */
  readonly isLiteral?: boolean;
}

const tagPattern =
  /<(?<slash>\/?)(?<name>[a-z][\w:.-]*)(?<attributes>(?:[\s/](?:=\s*"[^"]*"|=\s*'[^']*'|=(?!\s*["'])|[^<>=])*)?)>/gi;

const openers = new RegExp(commentSyntaxes.map(({ open }) => `(${open.source})`).join("|"), "gi");

/** Without a fence, a list has to start like one, so that `${hidden}` stays text. */
const attributeListPattern =
  /(?<fence>(?<!:):{3,}|(?<!`)`{3,}|(?<!~)~{3,})[ \t]*(?:(?:[\w-]+(?:\[[^\]\n]*\])?[ \t]*)?\{(?<list>[^{}\n]*)\}|(?<name>[\w-]+)(?=[ \t:]*$))|(?<!\$)\{(?<bare>(?:[:.#]|\s+\.|\s*[\w-]+=)[^{}\n]*)\}/gm;

/** MyST puts a block's classes among the options below its opening fence. */
const classOption = /^.*(?:\n[ \t>]*:[\w-]+:.*)*?\n[ \t>]*:class:(.*)/;

const voidTag = /^(?:area|br|col|embed|hr|img|input|link|meta|source|track|wbr)$/;

export const getLineBefore = (text: string, offset: number): string =>
  text.slice(text.slice(0, offset).lastIndexOf("\n") + 1, offset);

/** Whether only indentation, quote marks, and list markers precede this offset on its line. */
export const startsLine = (text: string, offset: number): boolean =>
  /^(?:[\s>]|(?:[-*+]|\d+[.)]) )*$/.test(getLineBefore(text, offset));

const isEscaped = (text: string, offset: number): boolean => text[offset - 1] === "\\" && !isEscaped(text, offset - 1);

function isUsedDefinition(text: string, { start }: Span): boolean {
  const label = text.slice(start, text.indexOf("]", start) + 1);
  return label !== "[//]" && new RegExp(`${escapeRegExp(label)}(?![:(])`, "i").test(text);
}

function listComments(text: string): readonly Mark[] {
  return [...text.matchAll(openers)]
    .map((match) => ({
      start: match.index,
      end: match.index + match[0].length,
      syntax: commentSyntaxes[match.slice(1).findIndex((group) => group !== undefined)],
    }))
    .filter(
      (mark) => mark.syntax !== definitionComment || (startsLine(text, mark.start) && !isUsedDefinition(text, mark)),
    );
}

/** Lists the tags that hide something, and the other tags with their names, which decide where each one closes. */
function listTags(text: string, selectors: readonly string[]): readonly Mark[] {
  const tags = [...text.matchAll(tagPattern)].map(({ 0: written, index, groups }) => {
    const name = groups!["name"]!.toLowerCase();
    const end = index + written.length;
    const isHidden = isHiddenTag(name, groups!["attributes"]!, selectors) || isHiddenMacro(name, text.slice(end));
    const opening = isHidden ? "hides" : "opens";
    const role = groups!["slash"] === "" ? opening : "closes";
    return { start: index, end, tag: { name, role } } as const;
  });
  const hiding = new Set(tags.filter(({ tag }) => tag.role === "hides").map(({ tag }) => tag.name));
  // Confluence's markup is XML, so a macro that ends in "/>" has no closing tag.
  const isEmptyMacro = ({ tag, end }: Mark): boolean =>
    tag?.role === "opens" && tag.name.startsWith("ac:") && text[end - 2] === "/";
  return tags.filter((mark) => hiding.has(mark.tag.name) && !isEmptyMacro(mark));
}

/** Lists the hiding attribute lists, and the fences of Pandoc's `::: {.hidden}` and MyST's `{comment}` blocks. */
function listAttributeMarks(text: string, selectors: readonly string[]): readonly Mark[] {
  return [...text.matchAll(attributeListPattern)].flatMap(({ 0: written, index: start, groups }): Mark[] => {
    const { fence, list, name, bare } = groups!;
    const end = start + written.length;
    if (fence === undefined) return isHidingList(bare!, selectors) ? [{ start, end, isAttributeList: true }] : [];
    // A word after colons is a class, but after backticks it's a language.
    const attributes = list ?? (fence.startsWith(":") ? `.${name}` : "");
    const classes = list === undefined ? "" : (classOption.exec(text.slice(end))?.[1] ?? "");
    const isHidden =
      list === "comment" || [attributes, `class="${classes.trim()}"`].some((each) => isHidingList(each, selectors));
    const isCodeSpan = fence.startsWith("`") && /^.*`/.test(text.slice(end));
    return isHidden && !isCodeSpan && startsLine(text, start) ? [{ start, end, fence }] : [];
  });
}

/** Lists a text's marks in order. */
export function listMarks(text: string): readonly Mark[] {
  const marks: Mark[] = [];
  const selectors = listHidingSelectors(text);
  const found = [...listComments(text), ...listTags(text, selectors), ...listAttributeMarks(text, selectors)];
  for (const mark of found.toSorted((a, b) => a.start - b.start))
    if (mark.start >= (marks.at(-1)?.end ?? 0) && !isEscaped(text, mark.start)) marks.push(mark);
  if (marks.length === 0) return marks;
  const literal = findLiteralMarks(text, marks);
  return marks.map((mark) =>
    mark.syntax === percentComment && literal.startingDiagramLine.has(mark)
      ? { ...mark, syntax: mermaidComment }
      : { ...mark, isLiteral: literal.all.has(mark) },
  );
}

/** The offset after a hidden text's closing mark. With "text", the mark doesn't start hidden text after all. */
type Ending = number | "unclosed" | "text";

function findCommentEnd(text: string, { end }: Span, { open, close, nests }: CommentSyntax): Ending {
  const pattern = new RegExp(nests ? `${close.source}|(${open.source})` : close.source, "gi");
  pattern.lastIndex = end;
  let depth = 1;
  for (const match of text.matchAll(pattern)) {
    depth += match[1] === undefined ? -1 : 1;
    if (depth === 0) return match.index + match[0].length;
  }
  return "unclosed";
}

function findDefinitionEnd(text: string, { end }: Span): Ending {
  const rest = text.slice(end);
  const [lead = "", opening] = /^[ \t]*(?:#|<>)?[ \t]*(?:\n[ \t>]*)?(["'(])/.exec(rest) ?? [];
  let depth = opening === undefined ? 0 : 1;
  for (const { 0: char, index } of rest.slice(lead.length).matchAll(/\\.|["'()\n]|$/g)) {
    if (depth <= 0 && (char === "\n" || char === "")) return end + lead.length + index;
    if (opening === "(") depth += Number(char === "(") - Number(char === ")");
    else if (char === opening) depth = 0;
  }
  return "unclosed";
}

/** Matches the doubled percent sign of a format string, as in "50%% full". */
const isPercentage = (text: string, { start, end }: Span): boolean =>
  /^\d%%(?:[\s.,;:!?)"'|*_]|$)/.test(text.slice(Math.max(0, start - 1), end + 1));

/** `%%` both opens and closes, so one wrong guess would show every later comment, and hide the text between them. */
function findPercentEnd(text: string, mark: Mark, later: readonly Mark[]): Ending {
  const all = later.filter(({ syntax }) => syntax === percentComment);
  const prose = all.filter(({ isLiteral }) => !isLiteral);
  const delimiters = prose.filter((other) => !isPercentage(text, other));
  // A line that ends with its own closing mark doesn't depend on how the rest of the page pairs up.
  const onLine = delimiters.filter(({ start }) => !text.slice(mark.end, start).includes("\n"));
  const closesLine = onLine.length % 2 === 1 && /^[ \t]*(?:\n|$)/.test(text.slice(onLine.at(-1)!.end));
  const hasSpareDelimiter = (closesLine && !isPercentage(text, mark)) || delimiters.length % 2 === 1;
  const [first] = hasSpareDelimiter ? delimiters : prose;
  const isInParagraph = first !== undefined && !/\n\s*\n/.test(text.slice(mark.end, first.start));
  // In "It costs 50%% too much %%", the last mark has nothing else to pair with.
  if (isPercentage(text, mark) && !(hasSpareDelimiter && isInParagraph)) return "text";
  // A stray backtick in a comment makes its closing mark look like code.
  if (first === undefined || (!hasSpareDelimiter && all[0]!.isLiteral)) return "unclosed";
  return first.end;
}

function findElementEnd(text: string, mark: Mark, name: string, later: readonly Mark[]): Ending {
  if (voidTag.test(name)) return mark.end;
  let depth = 1;
  let commentEnd = 0;
  for (const other of later) {
    if (other.isLiteral || other.start < commentEnd) continue;
    // A closing tag that's commented out closes nothing.
    const ending = other.syntax && findEnding(text, other, later.slice(later.indexOf(other) + 1));
    if (typeof ending === "number") commentEnd = ending;
    if (other.tag?.name === name) depth += other.tag.role === "closes" ? -1 : 1;
    if (depth === 0) return other.end;
  }
  return isPlaceholder(text, mark, name) ? "text" : "unclosed";
}

/** Whether a tag that's never closed is a template's placeholder, and can't have been meant to hide anything. */
function isPlaceholder(text: string, { start, end }: Span, name: string): boolean {
  const tag = text.slice(start, end);
  // As in "Run helm with <template>" or "<your hidden file>".
  if (/^<[\w -]+>$/.test(tag) && !isAllowedTag(name) && !startsLine(text, start)) return true;
  // Its closing tag may only look like code, or be cut short.
  const count = (prefix: string): number =>
    text.slice(end).split(new RegExp(`${prefix}${escapeRegExp(name)}\\b`, "i")).length;
  return readsAsPhrase(tag) && count("</\\s*") <= count("<");
}

/** Blocks between colons can nest, and can have code blocks in them. Any other fence ends as a code block does. */
function findFenceEnd(text: string, { end }: Span, fence: string): Ending {
  const open = [fence];
  const fences = /\n[ \t>]*(:{3,}|`{3,}|~{3,})(.*)/g;
  fences.lastIndex = end;
  for (const { 0: line, 1: marks = "", 2: rest = "", index } of text.matchAll(fences)) {
    const innermost = open.at(-1)!;
    const isInCode = !innermost.startsWith(":");
    const isBare = rest.trim() === "";
    if (isBare && marks.startsWith(isInCode ? innermost : ":")) open.pop();
    else if (!isInCode && !(marks.startsWith("`") && rest.includes("`"))) open.push(marks);
    if (open.length === 0) return index + line.length;
  }
  return "unclosed";
}

/** @param later The marks after this one. */
function findEnding(text: string, mark: Mark, later: readonly Mark[]): Ending {
  const { syntax, tag, fence } = mark;
  if (fence !== undefined) return findFenceEnd(text, mark, fence);
  if (syntax === percentComment) return findPercentEnd(text, mark, later);
  if (syntax === definitionComment) return findDefinitionEnd(text, mark);
  if (syntax !== undefined) return findCommentEnd(text, mark, syntax);
  return tag?.role === "hides" ? findElementEnd(text, mark, tag.name, later) : "text";
}

/** Returns the text that a mark hides. It can start before the mark, because an attribute list follows its text. */
export function findHiddenRange(
  text: string,
  mark: Mark,
  later: readonly Mark[],
): { readonly start: number; readonly end: number | "unclosed" } | undefined {
  if (mark.isAttributeList) return findAttributeTarget(text, mark);
  const end = findEnding(text, mark, later);
  return end === "text" ? undefined : { start: mark.start, end };
}
