import type { Code, List, Paragraph, RootContent } from "mdast";
import * as v from "valibot";
import { readCalculator } from "../calculators/read-calculator.ts";
import type { LensBlock } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { parseAttributes } from "../parse/inline.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { assertLength, findHeadline, limits, readChecklist, readLabeledLines } from "../parse/lens-screen.ts";
import { locateNode } from "../parse/markdown.ts";
import { reuse } from "../reuse.ts";
import { keySchema } from "../yaml-data.ts";
import { readComparison } from "./read-comparison.ts";
import { readDecision } from "./read-decision.ts";

type ContainerDirective = Extract<RootContent, { type: "containerDirective" }>;

type Parsed = Pick<LensBlock, "headline" | "checks" | "sum" | "sumTitle" | "comparison" | "decision"> & {
  /** The displayed text: the question, one or two paragraphs, a brief's labeled lines, and the checklist. */
  readonly children: readonly RootContent[];
};

/** A block's content, sorted by kind. */
interface Parts {
  readonly paragraphs: readonly Paragraph[];
  readonly code: readonly Code[];
  /** The list items without a checkbox. */
  readonly lines: List | undefined;
  readonly checklist: List | undefined;
}

const briefLines = ["The fix costs", "Ask", "A good answer"];
const riskLine = "Without the fix";

/** Reads a brief's labeled lines. The risk is optional, and comes first. */
function readBriefLines(lines: List, path: string): List {
  const hasRisk =
    lines.children.length > briefLines.length ||
    lines.children.some((line) => toCanonicalText(line).startsWith(`${riskLine}:`));
  return readLabeledLines(lines, hasRisk ? [riskLine, ...briefLines] : briefLines, path);
}

function sortParts(children: readonly RootContent[], path: string): Parts {
  const stray = children.find(({ type }) => !["paragraph", "code", "list"].includes(type));
  if (stray !== undefined) {
    throw new ContentError(locateNode(stray, path), `A ${stray.type} doesn't belong here.`, "Move it to the lesson.");
  }
  // Markdown joins adjacent lists, so the checkboxes tell them apart.
  const items = children.flatMap((child) => (child.type === "list" ? child.children : []));
  const toList = (hasCheckbox: boolean): List | undefined => {
    const own = items.filter(({ checked }) => (typeof checked === "boolean") === hasCheckbox);
    const [first] = own;
    return first && { type: "list", spread: false, children: own, position: first.position, data: first.data };
  };
  return {
    paragraphs: children.filter((child) => child.type === "paragraph"),
    code: children.filter((child) => child.type === "code"),
    lines: toList(false),
    checklist: toList(true),
  };
}

const readCalculatorTitle = (code: Code | undefined): string | undefined =>
  /^calculator="(.+)"$/.exec(code?.meta ?? "")?.[1];

const readCalculatorBlock = (code: Code, path: string) =>
  reuse("book", ["calculator", code, path], () => readCalculator(code, locateNode(code, path)));

/** Lists the current and former IDs of the claims that a block mentions, which is all that parsing it needs from them. */
const listClaimNames = ({ value }: Code, claims: Vocabulary["claims"]): readonly (readonly string[])[] =>
  [...claims]
    .map(([id, { formerly = [] }]) => [id, ...formerly])
    .filter((names) => names.some((name) => value.includes(name)));

function readBriefParts(node: ContainerDirective, parts: Parts, path: string, { claims }: Vocabulary) {
  const location = locateNode(node, path);
  if (Object.keys(node.attributes ?? {}).length > 0) {
    throw new ContentError(location, "A brief has no attributes.", "Write :::brief[The question?].");
  }
  const { paragraphs, lines, checklist } = parts;
  const [picture, secondPicture] = parts.code.filter(({ meta }) => meta === "picture");
  const [calculator, secondCalculator] = parts.code.filter(({ meta }) => meta !== "picture");
  const hasExtra = secondPicture !== undefined || secondCalculator !== undefined;
  if (paragraphs.length !== (picture ? 2 : 1) || lines === undefined || checklist === undefined || hasExtra) {
    const hint = `It needs a one-paragraph answer, the lines "${briefLines.join('", "')}", and a checklist. It can have a calculator in \`\`\`yaml, and a \`\`\`yaml picture with a paragraph that explains it.`;
    throw new ContentError(location, "The brief has an invalid structure.", hint);
  }
  assertLength(paragraphs[0]!, limits.answer, "answer", path);
  return {
    text: [...paragraphs, readBriefLines(lines, path)],
    sum: calculator && readCalculatorBlock(calculator, path),
    sumTitle: readCalculatorTitle(calculator),
    comparison:
      picture &&
      reuse("book", ["picture", picture, path, listClaimNames(picture, claims)], () =>
        readComparison(picture, locateNode(picture, path), claims),
      ),
  };
}

function readDecisionParts(node: ContainerDirective, parts: Parts, path: string, { claims }: Vocabulary) {
  const location = locateNode(node, path);
  const attributes = parseAttributes(node, ["id", "by"], location);
  if (!v.safeParse(keySchema, attributes.id).success) {
    throw new ContentError(location, `Invalid ID "${attributes.id}".`, "Use lowercase words joined by hyphens.");
  }
  const [definition, calculator, extra] = parts.code;
  const sumTitle = readCalculatorTitle(calculator);
  const hasExtra = extra !== undefined || parts.lines !== undefined || (calculator !== undefined && !sumTitle);
  if (definition === undefined || parts.paragraphs.length !== 2 || hasExtra) {
    const hint =
      'It needs a paragraph that sets the scene, the options in ```yaml, and a paragraph on what they leave out. It can have a checklist and a ```yaml calculator="Its question?".';
    throw new ContentError(location, "The decision has an invalid structure.", hint);
  }
  return {
    text: parts.paragraphs,
    decision: reuse("book", ["decision", definition, attributes, path, listClaimNames(definition, claims)], () =>
      readDecision(definition, attributes, locateNode(definition, path), claims),
    ),
    sum: calculator && readCalculatorBlock(calculator, path),
    sumTitle,
  };
}

/**
 * Parses `:::brief` or `:::decision`.
 *
 * @throws ContentError
 */
export function readLeadersBlock(node: ContainerDirective, path: string, vocabulary: Vocabulary): Parsed {
  const question = findHeadline(node);
  if (question === undefined || !toCanonicalText(question).endsWith("?")) {
    const hint = `Start it with :::${node.name}[The reader's question?].`;
    throw new ContentError(locateNode(node, path), `The ${node.name} doesn't ask a question.`, hint);
  }
  assertLength(question, limits.headline, "question", path);
  const parts = sortParts(node.children.slice(1), path);
  const { text, ...data } = (node.name === "brief" ? readBriefParts : readDecisionParts)(node, parts, path, vocabulary);
  const { items, checks } = parts.checklist ? readChecklist(parts.checklist, path) : { items: [], checks: [] };
  const checklist = parts.checklist ? [{ ...parts.checklist, children: items }] : [];
  return { ...data, headline: toCanonicalText(question), checks, children: [question, ...text, ...checklist] };
}
