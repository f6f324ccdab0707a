/** Finds the handbook's "Basis" paragraphs that an edition's patches outdate. */
import type { RootContent } from "mdast";
import type { Block, Chapter, HeadingBlock } from "../chapter.ts";
import { isStepPart, parseRunbookSteps } from "../extract/runbook-steps.ts";
import { getSectionBody } from "../parse/answers.ts";
import { isBasis } from "../parse/basis.ts";
import type { ChapterDraft } from "../parse/parse-chapter.ts";
import { startsSection } from "./former-section.ts";
import { removesBlock } from "./patch.ts";
import type { Patch } from "./patch.ts";

/** Returns the nodes that stay in the target's section. */
function listAddedNodes({ nodes }: Patch): readonly RootContent[] {
  const end = nodes.findIndex(startsSection);
  return end < 0 ? nodes : nodes.slice(0, end);
}

const isSettings = (block: Block): boolean =>
  block.kind === "code" && parseRunbookSteps([block.content])[0]?.kind === "settings";

function findEditScope(basis: Block, { blocks }: Chapter, patches: readonly Patch[]): "steps" | "prose" | undefined {
  const isRunbook = basis.kind === "paragraph" && basis.content.data?.runbook !== undefined;
  const heading = blocks
    .slice(0, blocks.indexOf(basis))
    .findLast((block): block is HeadingBlock => block.kind === "heading" && (isRunbook || block.depth <= 3));
  if (heading === undefined) return undefined;
  const body = getSectionBody(blocks, heading);
  const edits = patches.filter(({ action, blockIndex }) =>
    blocks[blockIndex] === heading ? action === "after" : body.includes(blocks[blockIndex]!),
  );
  const removed = edits
    .flatMap((patch) => [...(removesBlock(patch) ? [patch.blockIndex] : []), ...(patch.removedIndexes ?? [])])
    .map((index) => blocks[index]!);
  const removesStep = removed.some(
    (block) => "content" in block && block.kind !== "heading" && isStepPart(block.content),
  );
  const addsStep = edits.flatMap(listAddedNodes).some(isStepPart);
  const changes = edits.filter(({ override }) => override.action !== "add");
  // A runbook's warning or introduction is an instruction too: "Skip fencing" can replace either.
  const changesRunbook = isRunbook && (addsStep || changes.some(({ blockIndex }) => !isSettings(blocks[blockIndex]!)));
  if (removesStep || changesRunbook) return "steps";
  return addsStep || changes.length > 0 ? "prose" : undefined;
}

/**
 * Marks each "Basis" paragraph whose answer the patches change. A note alone changes nothing that we ran.
 *
 * @param chapter The draft as built, without the patches.
 */
export const markEditedBases = (draft: ChapterDraft, chapter: Chapter, patches: readonly Patch[]): ChapterDraft => ({
  ...draft,
  nodes: draft.nodes.map((item, index) => {
    const block = chapter.blocks[index];
    if (block === undefined || !isBasis(block) || item.node.data?.editScope === "steps") return item;
    const editScope = findEditScope(block, chapter, patches);
    return editScope === undefined ? item : { ...item, node: { ...item.node, data: { ...item.node.data, editScope } } };
  }),
});
