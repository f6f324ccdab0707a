/** An edition's text often starts as a copy of ours. Our test results don't carry over, because we never ran the copy. */
import type { Nodes, Paragraph, PhrasingContent, RootContent } from "mdast";
import { isAttribution } from "../answers/attribution.ts";
import { untestedBasis } from "../parse/basis.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { createEvidenceMatcher } from "./evidence-sentences.ts";
import type { EvidenceMatcher, SourceChapter } from "./evidence-sentences.ts";

export interface CopyContext {
  readonly chapter: SourceChapter;
  readonly vocabulary: Vocabulary;
  /** The edition's file, for notices. */
  readonly path: string;
  readonly notices: string[];
  /** The names that a copied byline may have. */
  readonly companies: readonly string[];
}

/** A label or a sentence. */
type Segment = readonly PhrasingContent[];

const labelAtEnd = /(?:^|\s)(Basis|Rehearsal|Test status|Review status):$/;

const toText = (children: Segment): string =>
  toCanonicalText({ type: "paragraph", children: [...children] }).replaceAll("\n", " ");

function splitSegments(nodes: readonly PhrasingContent[]): readonly Segment[] {
  const segments: PhrasingContent[][] = [[]];
  const pieces = nodes.flatMap((node): PhrasingContent[] =>
    node.type === "text" ? node.value.split(/(?<=[.?!:]\s)/).map((value) => ({ ...node, value })) : [node],
  );
  for (const piece of pieces) {
    const segment = segments.at(-1)!;
    segment.push(piece);
    const isAtSpace = piece.type === "break" || (piece.type === "text" && /\s$/.test(piece.value));
    const text = toText(segment);
    if (labelAtEnd.test(text) || (isAtSpace && /[.?!]$/.test(text))) segments.push([]);
  }
  return segments.filter((segment) => segment.length > 0);
}

/** Splits a paragraph before each label. */
function groupByLabel(segments: readonly Segment[]): readonly (readonly Segment[])[] {
  const groups: Segment[][] = [];
  for (const segment of segments) {
    if (groups.length === 0 || labelAtEnd.test(toText(segment))) groups.push([]);
    groups.at(-1)!.push(segment);
  }
  return groups;
}

/** `fieldbook docs` prints a citation as a link in parentheses. */
const removeCitations = (sentence: Segment): Segment =>
  sentence.filter((node, index) => {
    const previous = sentence[index - 1];
    return node.type !== "link" || previous?.type !== "text" || !previous.value.endsWith("(");
  });

function reviseParagraph(node: Paragraph, isEvidence: EvidenceMatcher, context: CopyContext): Paragraph[] {
  const { path, notices, companies } = context;
  const report = (line: number, text: string): void =>
    void notices.push(`${path}:${line}: This describes the handbook's text, not yours, so it's left out: ${text}`);
  // A copied byline would go out of date, and as the first paragraph it would be shown as the default advice.
  if (isAttribution(toText(node.children), companies)) {
    report(node.position?.start.line ?? 1, toText(node.children));
    return [];
  }
  if (!node.children.some((child) => /Basis|Rehearsal|status/.test(toCanonicalText(child)))) return [node];
  let isChanged = false;
  const children = groupByLabel(splitSegments(node.children)).flatMap(([first = [], ...sentences]): Segment => {
    const label = labelAtEnd.exec(toText(first))?.[1];
    const copied = sentences.filter(
      (item) => label !== undefined && [item, removeCitations(item)].some((form) => isEvidence(label, toText(form))),
    );
    const own = sentences.filter((item) => !copied.includes(item));
    if (copied.length === 0) return [...first, ...own.flat()];
    isChanged = true;
    const line = (first.at(-1)?.position ?? node.position)?.start.line ?? 1;
    for (const item of copied) report(line, toText(item));
    if (label === "Basis") return [...first, { type: "text", value: ` ${untestedBasis} ` }, ...own.flat()];
    const isBare = own.length === 0 && toText(first) === `${label}:`;
    return isBare ? [] : [...first, { type: "text", value: " " }, ...own.flat()];
  });
  if (!isChanged) return [node];
  return children.length === 0 ? [] : [{ ...node, children }];
}

/** Returns the nodes without our byline and our sentences that report a test or a review, and adds a notice for each. */
export function removeCopiedEvidence(root: RootContent, context: CopyContext): readonly RootContent[] {
  const isEvidence = createEvidenceMatcher(context.chapter, context.vocabulary);
  const revise = (node: Nodes): Nodes[] => {
    if (node.type === "paragraph") return reviseParagraph(node, isEvidence, context);
    if (!("children" in node)) return [node];

    (node as { children: Nodes[] }).children = node.children.flatMap(revise);
    return [node];
  };
  return revise(root) as RootContent[];
}
