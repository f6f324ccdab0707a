/** An edition's directive can break without being edited, when the handbook changes the claim or file that it names. */
import { fitParameters, ParameterError } from "@fieldbook/lab";
import { suggestNames } from "@fieldbook/input";
import type { RootContent } from "mdast";
import { collectNames } from "../calculators/formula.ts";
import type { Formula } from "../calculators/formula.ts";
import { ContentError, findContentError } from "../content-error.ts";
import type { RunSpec } from "../leaders/model.ts";
import { BlockReader } from "../parse/blocks.ts";
import { lookUp } from "../parse/inline.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { locateNode } from "../parse/markdown.ts";

type Directive = Extract<RootContent, { type: "leafDirective" | "containerDirective" }>;

function checkRun({ claim, parameters, location }: RunSpec, of: Formula, { claims }: Vocabulary): void {
  const { experiment } = lookUp(claims, "claim", claim, location);
  if (experiment === undefined) return;
  const known = [...Object.keys({ ...experiment.parameters, ...experiment.metrics }), "violated"];
  const unknown = collectNames(of).find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new ContentError(location, `The run has no number "${unknown}".`, suggestNames(unknown, known));
  try {
    fitParameters(experiment.parameters, parameters);
  } catch (error) {
    throw error instanceof ParameterError
      ? new ContentError(location, error.message, "Fix the run's parameters.")
      : error;
  }
}

/** @throws ContentError if the block is invalid, or uses a claim, metric, or parameter that doesn't exist */
export function checkBlock(node: RootContent, path: string, vocabulary: Vocabulary): void {
  const id = node.type === "leafDirective" && node.name === "claim" ? (node.attributes?.["id"] ?? "") : "";
  // The handbook may have a claim with the same ID, whose result says nothing about this one.
  if (vocabulary.retiredClaims?.has(id) === true)
    throw new ContentError(locateNode(node, path), `The claim "${id}" can no longer run.`, "Fix it in edition.yaml.");
  const block = new BlockReader(path, vocabulary).read(node);
  if (block.kind !== "lens") return;
  const { picture, comparison, decision } = block;
  if (picture !== undefined) lookUp(vocabulary.claims, "claim", picture, locateNode(node, path));
  for (const run of decision?.simulated ?? []) checkRun(run, run.of, vocabulary);
  for (const run of comparison?.runs ?? [])
    for (const { of } of comparison?.measures ?? []) checkRun(run, of, vocabulary);
}

/**
 * Returns the blocks to show for a broken directive, with all of its author's words.
 *
 * @param typed The directive's Markdown, which is the last resort.
 */
export function salvageDirective(node: Directive, typed: string, vocabulary: Vocabulary): RootContent[] {
  const { position } = node;
  const { as: _, ...attributes } = node.attributes ?? {};
  if (node.type === "leafDirective" && node.name === "recipe" && attributes["file"]) {
    const value = ` (The file ${attributes["file"]} isn't available.)`;
    return [{ type: "paragraph", children: [...node.children, { type: "text", value }], position }];
  }
  const retired = node.name === "claim" ? vocabulary.retiredClaims?.get(attributes["id"] ?? "") : undefined;
  if (node.type === "leafDirective" && retired !== undefined) {
    const children = [node.children, ...retired.map((value) => [{ type: "text" as const, value }])]
      .filter((content) => content.length > 0)
      .map((content) => ({ type: "paragraph" as const, children: content, position }));
    return [{ type: "blockquote", children, position, data: { isRetiredClaim: true } }];
  }
  const inDefaultForm = { ...node, attributes };
  const isUsable =
    node.name === "claim" && findContentError(() => checkBlock(inDefaultForm, "", vocabulary)) === undefined;
  return [isUsable ? inDefaultForm : { type: "code", value: typed, position }];
}

/** Returns a directive's own Markdown as a code block. */
export const showAsTyped = ({ position }: Directive, markdown: string): RootContent => ({
  type: "code",
  value: markdown.slice(position?.start.offset, position?.end.offset),
  position,
});
