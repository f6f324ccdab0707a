/** An answer's "Basis" paragraph says what we ran, which stops being true when an edition changes the answer. */
import type { Paragraph, PhrasingContent } from "mdast";
import type { Block } from "../chapter.ts";
import { toCanonicalText } from "./canonical-text.ts";

export const untestedBasis = "The handbook's tests don't cover this version.";

/** Starts a "Basis" paragraph if an edition changed the answer's prose, but not its steps. */
export const basisQualifier = "(the handbook's text only)";

export const isBasis = ({ kind, text }: Block): boolean => kind === "paragraph" && text.startsWith("Basis:");

/** Applies a paragraph's `editScope`. It keeps its ID and hash, which threads and other editions refer to. */
export function reviseBasis(block: Block): Block {
  if (block.kind !== "paragraph" || block.content.type !== "paragraph") return block;
  const editScope = block.content.data?.editScope;
  const [label, ...rest] = block.content.children;
  if (editScope === undefined || label === undefined) return block;
  const body: readonly PhrasingContent[] =
    editScope === "steps"
      ? [{ type: "text", value: ` ${untestedBasis}` }]
      : [{ type: "text", value: ` ${basisQualifier}` }, ...rest];
  const content: Paragraph = { ...block.content, children: [label, ...body] };
  return { ...block, content, text: toCanonicalText(content) };
}
