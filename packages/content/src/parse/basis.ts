/** An answer's "Basis" paragraph says what we ran, which stops being true when an edition changes the answer. */
import type { Paragraph, PhrasingContent } from "mdast";
import type { Block } from "../chapter.ts";
import { isStepPart } from "../extract/runbook-steps.ts";
import { toCanonicalText } from "./canonical-text.ts";

export const untestedBasis = "The handbook's tests don't cover this version.";

/** Starts a "Basis" paragraph if an edition changed the answer's prose, but not its steps. */
export const basisQualifier = "(the handbook's text only)";

export const isBasis = ({ kind, text }: Pick<Block, "kind" | "text">): boolean =>
  kind === "paragraph" && text.startsWith("Basis:");

/** Whether a block is the handbook's notice that nobody has run the steps below it. */
const isUnrunNotice = ({ text, override }: Block): boolean =>
  override === undefined && text.startsWith("We haven't run these steps");

/** Whether the notice still has steps below it, all the handbook's. An edition's steps above it don't count. */
function precedesOurSteps(notice: Block, blocks: readonly Block[]): boolean {
  const steps = blocks
    .slice(blocks.indexOf(notice))
    .filter(
      (block) =>
        block.section === notice.section && "content" in block && block.kind !== "heading" && isStepPart(block.content),
    );
  return steps.length > 0 && steps.every(({ override }) => override === undefined);
}

/** Replaces "We haven't run these steps" once an edition has changed them, since the company may have run its own. */
export function reviseUnrunNotices(blocks: readonly Block[]): readonly Block[] {
  const edited = blocks.filter((block) => block.kind === "paragraph" && block.content.data?.editScope === "steps");
  return blocks.map((block) => {
    if (block.kind !== "paragraph" || !isUnrunNotice(block)) return block;
    if (!edited.some(({ section }) => section === block.section) || precedesOurSteps(block, blocks)) return block;
    const content: Paragraph = { type: "paragraph", children: [{ type: "text", value: untestedBasis }] };
    return { ...block, content, text: untestedBasis };
  });
}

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
