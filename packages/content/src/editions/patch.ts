import type { RootContent } from "mdast";
import type { AnswerMetadata } from "../chapter.ts";
import type { ContentError } from "../content-error.ts";
import type { Merge } from "../parse/front-matter.ts";
import type { CoveredAnswer } from "./overlay-answer.ts";
import type { Override } from "./override.ts";

export type BlockAction = "replace" | "before" | "after" | "hide";

/** A change to one of the base's chapters, from an entry in `blocks` or a file in `answers/`. */
export interface Patch {
  readonly action: BlockAction;
  /** The chapter that has the target block now. */
  readonly chapter: string;
  /** The index of the target block. If the block is gone, it's where the edition's text goes instead. */
  readonly blockIndex: number;
  /** Set if the patch replaces or hides an answer or its heading. */
  readonly answer?: CoveredAnswer;
  /** Set if it was written for an answer that was merged into the target. */
  readonly merge?: Merge | undefined;
  /** Set if it goes directly below a merged page's title, above any replacement for that page. */
  readonly isFirstOnPage?: true;
  /** The IDs of its headings that became bold lead-ins, which are forwarded to the page. */
  readonly formerHeadingIds?: readonly string[];
  /** The search terms in a merged-away answer's file. */
  readonly searchTerms?: Partial<Pick<AnswerMetadata, "errors" | "questions">>;
  /** Whether it puts back a base edition's text, whose override has already been listed. */
  readonly isInherited?: boolean;
  /** The indexes of other blocks that it removes, such as the paragraphs that were split off the target. */
  readonly removedIndexes?: readonly number[];
  readonly nodes: readonly RootContent[];
  readonly override: Override;
  /** Throws for a new entry, and only warns for a pinned one, where a change in the base may be the cause. */
  readonly report: (problem: ContentError) => void;
}

export const removesBlock = ({ action }: Pick<Patch, "action">): boolean => action === "replace" || action === "hide";

/** Turns a patch into a passage that follows its target, and that's reported as having lost it. */
export const detachPatch = (patch: Patch): Patch => ({
  ...patch,
  action: "after",
  answer: undefined,
  override: { ...patch.override, state: "base gone", now: undefined },
});
