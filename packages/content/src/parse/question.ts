import type { Nodes, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { parseAttributes, resolveClaimId } from "./inline.ts";
import type { Vocabulary } from "./inline.ts";
import { locateNode } from "./markdown.ts";
import type { Question, QuestionResult } from "./markdown.ts";
import { readGrading } from "./question-grading.ts";

type ContainerDirective = Extract<Nodes, { type: "containerDirective" }>;
type TextDirective = Extract<Nodes, { type: "textDirective" }>;

function readResult(node: TextDirective, claim: string | undefined, location: SourceLocation): QuestionResult {
  const {
    of,
    side = "claim",
    with: changes,
    label,
  } = parseAttributes(node, ["of"], location, ["with", "side", "label"]);
  if (claim === undefined)
    throw new ContentError(location, "A result needs a claim to run.", 'Write :::question{claim="…"}.');
  if (side !== "claim" && side !== "control")
    throw new ContentError(location, `A claim has no side "${side}".`, "Write side=control, or omit it.");
  const pairs = (changes?.trim().split(/\s+/) ?? []).map((pair) => {
    const [, name, value] = /^(\w+)=([\w.-]+)$/.exec(pair) ?? [];
    if (name !== undefined && value !== undefined) return [name, value] as const;
    throw new ContentError(location, `Invalid parameter "${pair}".`, 'Write with="NAME=VALUE NAME=VALUE".');
  });
  const { children, position } = node;
  return { type: "questionResult", of, side, label, parameters: Object.fromEntries(pairs), children, position };
}

function takeId(id: string, takenIds: Set<string>, location: SourceLocation): void {
  if (!/^[a-z0-9-]{1,64}$/.test(id))
    throw new ContentError(
      location,
      `Invalid question ID "${id}".`,
      "Use up to 64 lowercase letters, digits, and hyphens.",
    );
  if (takenIds.has(id))
    throw new ContentError(location, `Another question has the ID "${id}".`, "Give the newer one a different ID.");
  takenIds.add(id);
}

function readQuestion(node: ContainerDirective, path: string, { claims }: Vocabulary, takenIds: Set<string>): Question {
  const location = locateNode(node, path);
  const optional = ["id", "claim", "goal", "section", "hides", "formerly", "accept", "max", "unit"] as const;
  const { id, claim: name, goal, section, hides, formerly, ...bar } = parseAttributes(node, [], location, optional);
  if (id !== undefined) takeId(id, takenIds, location);
  if (hides !== undefined && hides !== "next-section")
    throw new ContentError(location, `A question can't hide "${hides}".`, 'Write hides="next-section", or omit it.');
  const claim = name === undefined ? undefined : resolveClaimId(claims, name, location);
  const { children, position } = node;
  const choices = children[1]?.type === "list" ? children[1] : undefined;
  const paragraphs = children.filter((child) => child !== choices);
  if (paragraphs.length < 2 || paragraphs.some(({ type }) => type !== "paragraph")) {
    const hint = "Write the question as one paragraph, followed by any choices, and then the answer's paragraphs.";
    throw new ContentError(location, "A question needs an answer, and can only contain paragraphs and choices.", hint);
  }
  visit(node, "textDirective", (directive, index, parent) => {
    if (directive.name !== "result" || parent === undefined || index === undefined) return;
    parent.children[index] = readResult(directive, claim, locateNode(directive, path));
  });
  const grading = readGrading(id, children[0]!, choices, bar, location);
  // A rendered checkbox would give the answer away.
  for (const choice of choices?.children ?? []) {
    choice.checked = null;
    delete choice.data?.hProperties;
  }
  const [sections, formerIds] = [section, formerly].map((ids) => ids?.trim().split(/\s+/));
  const hidesNextSection = hides !== undefined;
  return {
    type: "question",
    claim,
    goal,
    grading,
    sections,
    hidesNextSection,
    formerly: formerIds,
    children,
    position,
  };
}

/**
 * Converts a tree's `:::question` blocks and their `:result` numbers to model nodes, in place.
 *
 * @param recover Returns the block to show in place of an invalid question.
 * @throws ContentError if a question is invalid and there's no `recover`
 */
export function resolveQuestions(
  tree: Root,
  path: string,
  vocabulary: Vocabulary,
  recover?: (node: ContainerDirective, problem: ContentError) => RootContent,
): void {
  const takenIds = new Set<string>();
  tree.children = tree.children.map((node) => {
    if (node.type !== "containerDirective" || node.name !== "question") return node;
    try {
      return readQuestion(node, path, vocabulary, takenIds);
    } catch (error) {
      if (recover === undefined || !(error instanceof ContentError)) throw error;
      return recover(node, error);
    }
  });
}
