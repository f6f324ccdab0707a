import { suggestNames } from "@fieldbook/schema";
import type { Nodes, PhrasingContent, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import type { Block, Cue } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import type { FormerIds } from "../chapter.ts";
import { isLeadersBlock } from "../leaders/leaders-blocks.ts";
import { resolveAttachments } from "../parse/attachments.ts";
import { resolveInline } from "../parse/inline.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { readPageMarkdown } from "../pages/page-markdown.ts";
import { buildChapter } from "../parse/parse-chapter.ts";
import type { ChapterDraft, DraftNode } from "../parse/parse-chapter.ts";
import { resolveQuestions } from "../parse/question.ts";
import type { BaseTexts } from "./base-texts.ts";
import { parseAction } from "./edition-file.ts";
import type { BlockEntry, EditionPlan } from "./edition-file.ts";
import type { Override, PinnedText } from "./override.ts";
import { pinBlock } from "./pins.ts";

type BlockAction = "replace" | "before" | "after" | "hide";

interface Patch {
  readonly action: BlockAction;
  /** The index of the target block in the base, or `undefined` if the block is gone. */
  readonly blockIndex: number | undefined;
  readonly nodes: readonly RootContent[];
  readonly override: Override;
}

/**
 * Applies an edition's block changes to a base chapter.
 *
 * @throws ContentError if a target block never existed or the edition's text is invalid
 */
export function overlayChapter(
  draft: ChapterDraft,
  plan: EditionPlan,
  base: BaseTexts,
  vocabulary: Vocabulary,
): ChapterDraft {
  const entries = (plan.blocks ?? [])
    .map((entry, index) => ({ entry, index }))
    .filter(({ entry }) => getTargetPage(entry) === draft.id);
  if (entries.length === 0) return draft;
  const { blocks, formerIds } = buildChapter(draft, vocabulary);
  const context = { draft, blocks, formerIds, plan, base, vocabulary };
  const patches = detachMerged(entries.map(({ entry, index }) => readPatch(entry, index, context)));
  assertNoDuplicates(patches);
  const hidden = blocks.filter((_, index) =>
    patches.some(({ action, blockIndex }) => action === "hide" && blockIndex === index),
  );
  unlinkHiddenTargets(draft, new Set(hidden.map(({ id }) => `${draft.id}#${id}`)));
  assertPatchesValid(draft, patches, vocabulary);
  return applyPatches(draft, patches);
}

const removesBlock = ({ action }: Patch): boolean => action === "replace" || action === "hide";

/**
 * When a rewrite merges two replaced blocks, both patches land on the same block. An exact match wins, or else the first
 * patch. The other is reported as gone, because the edition shouldn't stop building over a change in its base.
 */
const detachMerged = (patches: readonly Patch[]): readonly Patch[] =>
  patches.map((patch) => {
    if (!removesBlock(patch) || patch.override.state !== "base changed") return patch;
    const rivals = patches.filter((other) => removesBlock(other) && other.blockIndex === patch.blockIndex);
    const winner = rivals.find(({ override }) => override.state === "fits") ?? rivals[0];
    if (winner?.override.id === patch.override.id) return patch;
    return { ...patch, blockIndex: undefined, override: { ...patch.override, state: "base gone", now: undefined } };
  });

function applyPatches(draft: ChapterDraft, patches: readonly Patch[]): ChapterDraft {
  const findPatches = (index: number): readonly Patch[] => patches.filter((patch) => patch.blockIndex === index);
  const steps: Cue[] = [];
  const nodes = draft.nodes.flatMap((node, index) => {
    // A recipe's description goes away with its file.
    const isOrphan = node.node.data?.recipe === "description" && findPatches(index + 1).some(removesBlock);
    const patched = patchNode(node, findPatches(index)).filter((item) => !isOrphan || item !== node);
    // A step belongs to all the text up to the next step, so it outlives the block that it's attached to.
    if (!patched.includes(node)) steps.push(...(node.node.data?.cues ?? []).filter(({ kind }) => kind === "step"));
    const [first, ...rest] = patched;
    if (first === undefined || steps.length === 0) return patched;
    const cues = [...steps.splice(0), ...(first.node.data?.cues ?? [])];
    return [{ ...first, node: { ...first.node, data: { ...first.node.data, cues } } }, ...rest];
  });
  return { ...draft, nodes, overrides: [...(draft.overrides ?? []), ...patches.map(({ override }) => override)] };
}

/**
 * If an edition's change makes a base page invalid, reports the error at that change, because the edition's author
 * can't fix the base.
 *
 * @throws ContentError
 */
function assertPatchesValid(draft: ChapterDraft, patches: readonly Patch[], vocabulary: Vocabulary): void {
  const findProblem = (subset: readonly Patch[]): ContentError | undefined => {
    try {
      buildChapter(applyPatches(draft, subset), vocabulary);
      return undefined;
    } catch (error) {
      if (error instanceof ContentError) return error;
      throw error;
    }
  };
  const problem = findProblem(patches);
  // Errors in the edition's own text already have the right location.
  if (problem === undefined || patches.some(({ override }) => override.place.path === problem.path)) return;
  for (const patch of patches) {
    if (findProblem(patches.filter((other) => other !== patch))?.message === problem.message) continue;
    const { action, id, place: location } = patch.override;
    const verb = action === "replace" ? "replaced this way" : action === "hide" ? "hidden" : "extended this way";
    throw new ContentError(location, `"${id}" can't be ${verb}: ${problem.problem}`, problem.mend);
  }
}

const getTarget = (entry: BlockEntry): string => entry.replace ?? entry.before ?? entry.after ?? entry.hide ?? "";
const getTargetPage = (entry: BlockEntry): string => getTarget(entry).split("#")[0] ?? "";

interface PatchContext {
  readonly draft: ChapterDraft;
  readonly blocks: readonly Block[];
  readonly formerIds: FormerIds;
  readonly plan: EditionPlan;
  readonly base: BaseTexts;
  readonly vocabulary: Vocabulary;
}

function readPatch(entry: BlockEntry, index: number, context: PatchContext): Patch {
  const { draft, blocks, formerIds, plan, base, vocabulary } = context;
  const location = plan.locationOf("blocks", index);
  const action = parseAction<BlockAction>(entry, ["replace", "before", "after", "hide"], location);
  const id = getTarget(entry);
  const blockId = id.split("#")[1] ?? "";
  const blockIndex = findBlock(blocks, formerIds.get(blockId) ?? blockId, base.text(entry.pin));
  const block = blockIndex === undefined ? undefined : blocks[blockIndex];
  if (block === undefined && base.text(entry.pin) === undefined) {
    const hint = suggestNames(
      id.split("#")[1] ?? "",
      blocks.map((item) => item.id),
    );
    throw new ContentError(plan.locationOf("blocks", index, action), `Unknown block "${id}" in the base.`, hint);
  }
  const current: PinnedText | undefined = block === undefined ? undefined : pinBlock(block);
  const { text } = entry;
  const nodes =
    text === undefined ? [] : readCustomText(text, plan.locationOf("blocks", index, "text"), draft.id, vocabulary);
  const override: Override = {
    edition: plan.title,
    target: "block",
    id,
    action: action === "replace" || action === "hide" ? action : "add",
    why: entry.why,
    place: location,
    entry: ["blocks", index],
    ...base.checkPin(entry.pin, current, location),
    now: current,
    ours: text?.trim(),
  };
  return { action: isAddedBelow(action, blockId, block, nodes) ? "after" : action, blockIndex, nodes, override };
}

/**
 * A `:::lens` box that replaced one audience's box goes below the brief or decision that both now share. The exception
 * is a manager's box, which has everything that a brief needs.
 */
function isAddedBelow(
  action: BlockAction,
  id: string,
  block: Block | undefined,
  nodes: readonly RootContent[],
): boolean {
  if (action !== "replace" || block === undefined || !isLeadersBlock(block) || id === block.id) return false;
  const hasLensBox = nodes.some((node) => node.type === "containerDirective" && node.name === "lens");
  return hasLensBox && (block.form === "decision" || id === "for-executive");
}

/** Parses an edition's Markdown, tagging each node with its original file and line. */
function readCustomText(
  text: string,
  location: SourceLocation,
  chapterId: string,
  vocabulary: Vocabulary,
): readonly RootContent[] {
  const tree: Root = readPageMarkdown(`${"\n".repeat(location.line - 1)}${text}`);
  resolveQuestions(tree, location.path, vocabulary);
  resolveInline(tree, location.path, chapterId, vocabulary);
  resolveAttachments(tree, location.path, chapterId, vocabulary);
  visit(tree, (node) => {
    // A passage's headings have to fit into the chapter's outline.
    node.data = { ...node.data, file: location.path, isEdition: node.type !== "heading" };
  });
  if (tree.children.length > 0) return tree.children;
  throw new ContentError(location, "The text is empty.", "Add the text, or use hide: to remove the block.");
}

/**
 * Finds a block by ID. Hash-based IDs change with the text, so this falls back to the block most similar to the pinned
 * text, if more than half the words match.
 */
function findBlock(blocks: readonly Block[], id: string, pinnedText: string | undefined): number | undefined {
  const exact = blocks.findIndex((block) => block.id === id);
  if (exact >= 0) return exact;
  if (pinnedText === undefined) return undefined;
  const scores = blocks.map((block) => computeWordOverlap(block.text, pinnedText));
  const bestScore = Math.max(...scores);
  return bestScore > 0.5 ? scores.indexOf(bestScore) : undefined;
}

/** Returns the Dice coefficient of two texts' words: 1 for the same words in any order. */
function computeWordOverlap(a: string, b: string): number {
  const splitWords = (text: string): string[] =>
    text
      .toLowerCase()
      .split(/[^\p{L}\p{N}]+/u)
      .filter((word) => word !== "");
  const left = splitWords(a);
  const counts = new Map<string, number>();
  for (const word of left) counts.set(word, (counts.get(word) ?? 0) + 1);
  const right = splitWords(b);
  let shared = 0;
  for (const word of right) {
    const count = counts.get(word) ?? 0;
    if (count === 0) continue;
    counts.set(word, count - 1);
    shared += 1;
  }
  return left.length + right.length === 0 ? 0 : (2 * shared) / (left.length + right.length);
}

function assertNoDuplicates(patches: readonly Patch[]): void {
  const byTarget = new Map<number, Patch>();
  for (const patch of patches) {
    if (patch.blockIndex === undefined || (patch.action !== "replace" && patch.action !== "hide")) continue;
    const other = byTarget.get(patch.blockIndex);
    if (other !== undefined) {
      const problem = `The block "${patch.override.id}" is already changed on line ${other.override.place.line}.`;
      throw new ContentError(patch.override.place, problem, "Combine them into one entry.");
    }
    byTarget.set(patch.blockIndex, patch);
  }
}

function patchNode(original: DraftNode, patches: readonly Patch[]): readonly DraftNode[] {
  const collectNodes = (...actions: readonly BlockAction[]): readonly DraftNode[] =>
    patches
      .filter(({ action }) => actions.includes(action))
      .flatMap(({ nodes, override }) => nodes.map((node) => ({ node, override })));
  const isReplaced = patches.some(removesBlock);
  return [...collectNodes("before"), ...(isReplaced ? collectNodes("replace") : [original]), ...collectNodes("after")];
}

/** IDs of the pages and blocks (as page#block) that an edition removes. */
export type HiddenIds = ReadonlySet<string>;

/** Replaces links to removed content with their text, in place. */
export function unlinkHiddenTargets(draft: ChapterDraft, hidden: HiddenIds): void {
  const isHidden = (node: Nodes): boolean => {
    if (node.type === "link") return node.url.startsWith("#") && hidden.has(`${draft.id}${node.url}`);
    if (node.type !== "chapterLink") return false;
    return hidden.has(node.chapter) || hidden.has(`${node.chapter}#${node.fragment ?? ""}`);
  };
  for (const { node: root } of draft.nodes) {
    visit(root, (node, index, parent) => {
      if (parent === undefined || index === undefined || !isHidden(node)) return undefined;
      if (node.type !== "link" && node.type !== "chapterLink") return undefined;
      const children: readonly PhrasingContent[] = node.children as readonly PhrasingContent[];
      (parent.children as PhrasingContent[]).splice(index, 1, ...children);
      return index;
    });
  }
}
