import type { Block, Chapter, LensBlock } from "../chapter.ts";
import type { Decision } from "./model.ts";

/** The block IDs of a chapter's brief and decision. */
export const leadersIds = { brief: "the-brief", decision: "the-decision" } as const;

/** Whether a block is a brief or a decision, which managers and executives share. */
export const isLeadersBlock = (block: Block): block is LensBlock & Required<Pick<LensBlock, "form">> =>
  block.kind === "lens" && block.form !== undefined;

/** Returns a block's decision and its follow-up, if it has them. */
export const listBlockDecisions = (block: Block): readonly Decision[] =>
  block.kind === "lens" ? [block.decision, block.decision?.followUp].filter((item) => item !== undefined) : [];

/** Returns the block that a manager or an executive reads first, unless an edition hides it. */
export function findLensBlock({ blocks }: Pick<Chapter, "blocks">, lens: LensBlock["for"]): LensBlock | undefined {
  const boxes = blocks.filter((block) => block.kind === "lens");
  return (
    boxes.find((box) => box.form === undefined && box.for === lens) ??
    boxes.find(({ checks }) => checks.length > 0) ??
    boxes[0]
  );
}

/** An edition's own manager box replaces the checklist in the handbook's decision. */
export function dropReplacedChecklist(blocks: readonly Block[]): readonly Block[] {
  if (!blocks.some((block) => block.kind === "lens" && block.form === undefined && block.for === "manager")) {
    return blocks;
  }
  return blocks.map((block) =>
    isLeadersBlock(block) && block.form === "decision" && block.checks.length > 0
      ? { ...block, checks: [], blocks: block.blocks.slice(0, -1) }
      : block,
  );
}
