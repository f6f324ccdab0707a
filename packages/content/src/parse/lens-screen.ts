import type { List, ListItem, Paragraph, PhrasingContent, RootContent } from "mdast";
import { toCanonicalText, hashContent, countWords } from "./canonical-text.ts";
import type { Check, LensBlock } from "../chapter.ts";
import { isLinted } from "./book-lint.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { locateNode } from "./markdown.ts";
import { readCalculator } from "../calculators/read-calculator.ts";
import { readTwoBars } from "./two-bars.ts";

type ContainerDirective = Extract<RootContent, { type: "containerDirective" }>;

/** A box's structured data. */
export type BoxData = Pick<LensBlock, "headline" | "picture" | "bars" | "sum" | "checks">;

export interface ParsedBox extends BoxData {
  /** The displayed text, without IDs or the calculator. */
  readonly children: readonly RootContent[];
}

const maxChecks = 6;

/** Word limits for each part. */
export const limits = { headline: 16, answer: 45, check: 24, evidence: 24 } as const;

/** Returns the bracketed label after `:::lens`, which makes the box a standalone screen. */
export const findHeadline = (box: ContainerDirective): Paragraph | undefined => {
  const [first] = box.children;
  return first?.type === "paragraph" && first.data?.directiveLabel === true ? first : undefined;
};

/**
 * Parses a box. A box without a headline has free-form text and a checklist.
 *
 * @throws ContentError
 */
export function readBox(
  box: ContainerDirective,
  lens: LensBlock["for"],
  picture: string | undefined,
  path: string,
): ParsedBox {
  const headline = findHeadline(box);
  const location = locateNode(box, path);
  if (picture !== undefined && (headline === undefined || lens === "manager")) {
    const hint = "Remove it, or use :::lens[One sentence.]{for=executive picture=…}.";
    throw new ContentError(location, "Only an executive box with a headline can have a picture.", hint);
  }
  if (headline === undefined) {
    const checks: Check[] = [];
    const withId = (item: ListItem): ListItem => {
      if (typeof item.checked !== "boolean") return item;
      const check = toPlainCheck(item);
      checks.push(check);
      return { ...item, data: { ...item.data, hProperties: { dataCheck: check.id } } };
    };
    const children = box.children.map((child) =>
      child.type === "list" ? { ...child, children: child.children.map(withId) } : child,
    );
    return { children, checks };
  }
  const text = toCanonicalText(headline);
  assertLength(headline, limits.headline, "headline", path);
  const rest = box.children.slice(1);
  return lens === "manager"
    ? { headline: text, ...readManager(headline, rest, location, path) }
    : { headline: text, ...readExecutive(headline, rest, picture, location, path) };
}

/** A free-form box's checklist item is identified by its text. */
function toPlainCheck(item: ListItem): Check {
  const text = toCanonicalText(item);
  return { id: `c-${hashContent("check", text)}`, text, evidence: undefined };
}

export function assertLength(node: Paragraph | ListItem, limit: number, partName: string, path: string): void {
  const words = countWords(toCanonicalText(node));
  if (words <= limit || !isLinted(node)) return;
  const hint = `The limit is ${limit}. Shorten it.`;
  throw new ContentError(locateNode(node, path), `The ${partName} has ${words} words.`, hint);
}

function readManager(
  question: Paragraph,
  rest: readonly RootContent[],
  location: SourceLocation,
  path: string,
): Omit<ParsedBox, "headline"> {
  const codeBlocks = rest.filter((child) => child.type === "code");
  const [answer, list, extra] = rest.filter((child) => child.type !== "code");
  const [code] = codeBlocks;
  if (answer?.type !== "paragraph" || list?.type !== "list" || extra !== undefined || codeBlocks.length > 1) {
    const layout = "a one-paragraph answer, an optional calculator in ```yaml, and a checklist";
    throw new ContentError(
      location,
      "The manager box has an invalid structure.",
      `It needs, in this order: ${layout}.`,
    );
  }
  if (!toCanonicalText(question).endsWith("?")) {
    throw new ContentError(
      location,
      "The manager's headline isn't a question.",
      "Phrase it as the reader's question, ending in a question mark.",
    );
  }
  assertLength(answer, limits.answer, "answer", path);
  const { items, checks } = readChecklist(list, path);
  const calculator = code && readCalculator(code, locateNode(code, path));
  return { children: [question, answer, { ...list, children: items }], checks, sum: calculator };
}

const exampleCheck = "- [ ] restored-this-quarter: A backup was restored this quarter. Evidence: how long it took.";

export function readChecklist(
  list: List,
  path: string,
): { readonly items: ListItem[]; readonly checks: readonly Check[] } {
  if (list.children.length > maxChecks) {
    const problem = `The checklist has ${list.children.length} items.`;
    throw new ContentError(locateNode(list, path), problem, `The limit is ${maxChecks}. Keep the most important ones.`);
  }
  const checks: Check[] = [];
  const items = list.children.map((item): ListItem => {
    const location = locateNode(item, path);
    const [paragraph, extra] = item.children;
    const reject = (problem: string): never => {
      throw new ContentError(location, problem, `Write it like this: ${exampleCheck}`);
    };
    if (typeof item.checked !== "boolean" || paragraph?.type !== "paragraph" || extra !== undefined) {
      return reject("This isn't a valid checklist item.");
    }
    const { label: id, rest } = splitLabel(paragraph, /^([a-z0-9]+(?:-[a-z0-9]+)+): +/);
    if (id === undefined) return reject("This checklist item needs an ID of at least two words.");
    if (checks.some((check) => check.id === id)) return reject(`The ID "${id}" is used twice here.`);
    const [description, evidence] = splitEvidence(rest);
    if (evidence === undefined) return reject("This checklist item doesn't say what counts as evidence.");
    const check = { type: "paragraph", children: [...description] } satisfies Paragraph;
    const proof = { type: "paragraph", children: [...evidence] } satisfies Paragraph;
    assertLength({ ...check, position: item.position, data: item.data }, limits.check, "check", path);
    assertLength({ ...proof, position: item.position, data: item.data }, limits.evidence, "evidence", path);
    checks.push({ id, text: toCanonicalText(check), evidence: toCanonicalText(proof).replace(/^Evidence: /, "") });
    const content: PhrasingContent[] = [
      ...description,
      { type: "text", value: " " },
      createSpan("check-evidence", evidence),
    ];
    return { ...item, data: { hProperties: { dataCheck: id } }, children: [{ ...paragraph, children: content }] };
  });
  return { items, checks };
}

/** Wraps part of a line in a CSS class without affecting its text. */
const createSpan = (className: string, children: readonly PhrasingContent[]): PhrasingContent => ({
  type: "emphasis",
  data: { hName: "span", hProperties: { className: [className] } },
  children: [...children],
});

/** Splits a leading "Label:" from the rest of the line. */
function splitLabel(
  { children }: Paragraph,
  pattern: RegExp,
): { readonly label: string | undefined; readonly rest: readonly PhrasingContent[] } {
  const [first, ...others] = children;
  const match = first?.type === "text" ? pattern.exec(first.value) : null;
  if (first?.type !== "text" || match === null) return { label: undefined, rest: children };
  return { label: match[1], rest: [{ ...first, value: first.value.slice(match[0].length) }, ...others] };
}

function splitEvidence(
  children: readonly PhrasingContent[],
): readonly [description: readonly PhrasingContent[], evidence: readonly PhrasingContent[] | undefined] {
  for (const [index, node] of children.entries()) {
    const match = node.type === "text" ? /\s*\bEvidence:\s+(?=\S|$)/.exec(node.value) : null;
    if (node.type !== "text" || match === null) continue;
    const before = { ...node, value: node.value.slice(0, match.index) };
    const after = { ...node, value: node.value.slice(match.index).trimStart() };
    return [
      [...children.slice(0, index), before],
      [after, ...children.slice(index + 1)],
    ];
  }
  return [children, undefined];
}

const executiveLines = ["Cost", "Ask", "A good answer"] as const;

/** An edition's chapters can use this label for "Cost". */
const formerCostLabel = "Price";

const formatLabels = (labels: readonly string[]): string => labels.map((label) => `- ${label}: …`).join(", ");

/** Parses a list that has exactly these labels, in order. */
export function readLabeledLines(list: List, expectedLabels: readonly string[], path: string): List {
  const labels = formatLabels(expectedLabels);
  const items = list.children.map((item, index): ListItem => {
    const [paragraph] = item.children;
    const expected = expectedLabels[index];
    const pattern = new RegExp(`^(${expected === "Cost" ? `Cost|${formerCostLabel}` : (expected ?? "-")}): +`);
    const { label, rest: description } =
      paragraph?.type === "paragraph" ? splitLabel(paragraph, pattern) : { label: undefined, rest: [] };
    if (label === undefined || expected === undefined || paragraph?.type !== "paragraph") {
      throw new ContentError(locateNode(item, path), "This line doesn't belong here.", `The lines are: ${labels}.`);
    }
    const content = [
      createSpan("lens-label", [{ type: "text", value: `${expected}:` }]),
      { type: "text" as const, value: " " },
      ...description,
    ];
    return { ...item, children: [{ ...paragraph, children: content }] };
  });
  if (items.length < expectedLabels.length) {
    throw new ContentError(locateNode(list, path), "A line is missing here.", `The lines are: ${labels}.`);
  }
  return { ...list, children: items };
}

function readExecutive(
  headline: Paragraph,
  rest: readonly RootContent[],
  picture: string | undefined,
  location: SourceLocation,
  path: string,
): Omit<ParsedBox, "headline"> {
  if (picture === undefined) {
    const hint = "Name the claim whose figure it shows: {for=executive picture=…}.";
    throw new ContentError(location, "The executive box has no picture.", hint);
  }
  const codeBlocks = rest.filter((child) => child.type === "code");
  const [code] = codeBlocks;
  const [text, list, extra] = rest.filter((child) => child.type !== "code");
  const labels = formatLabels(executiveLines);
  if (text?.type !== "paragraph" || list?.type !== "list" || extra !== undefined || codeBlocks.length > 1) {
    const hint = `It needs the picture's definition in \`\`\`yaml, one paragraph, and a list of three lines: ${labels}.`;
    throw new ContentError(location, "The executive box has an invalid structure.", hint);
  }
  const lines = readLabeledLines(list, executiveLines, path);
  const bars = code && readTwoBars(code, locateNode(code, path));
  return { children: [headline, text, lines], picture, bars, checks: [] };
}
