/** Resolves an entry of `blocks` against today's base. */
import { suggestNames } from "@fieldbook/input";
import type { RootContent } from "mdast";
import type { Block, Chapter } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { isLeadersBlock } from "../leaders/leaders-blocks.ts";
import { getSectionBody, isWarning } from "../parse/answers.ts";
import { isCutHeading } from "../parse/former-ids.ts";
import type { Merge } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { removeCopiedEvidence } from "./copied-evidence.ts";
import { parseAction } from "./edition-file.ts";
import type { BlockEntry } from "./edition-file.ts";
import { findBlock } from "./find-block.ts";
import type { FoundBlock } from "./find-block.ts";
import { addFormerTitle, findFormerSection, isMergedAnswer, placePassage, startsSection } from "./former-section.ts";
import { findMerge, findMergedHeading, placeInFormerChapter } from "./merged-answers.ts";
import { coverAnswer, findCoveredAnswer } from "./overlay-answer.ts";
import type { CoveredAnswer } from "./overlay-answer.ts";
import type { Override } from "./override.ts";
import type { OwnAnswerContext } from "./own-answers.ts";
import { removesBlock } from "./patch.ts";
import type { BlockAction, Patch } from "./patch.ts";
import { ignoreNewTitles, isAnswerPin, pinBlock, pinParts } from "./pins.ts";
import { readPassage } from "./read-passage.ts";
import { findReleasedHeading, listRewordedSplits } from "./released-book.ts";
import { isTakenFrom, findSplitOffBlocks, isVerbatimIn } from "./split-paragraph.ts";

export interface PatchContext extends OwnAnswerContext {
  /** The IDs of the chapters whose text isn't published, such as drafts. Their passages are left out too. */
  readonly unpublished: ReadonlySet<string>;
  readonly warnings: ContentError[];
}

/** An entry's target, as it was when the entry was written. */
interface Target {
  readonly action: BlockAction;
  readonly home: Chapter;
  readonly blockId: string;
  readonly pin: string | undefined;
  readonly pinnedText: string | undefined;
  /** The hashes of the paragraphs that the book lists as the pinned text's new wording. */
  readonly rewordedHashes: readonly string[];
  /** Set if it was in an answer that has been merged into another. */
  readonly merge: Merge | undefined;
}

const getTarget = (entry: BlockEntry): string => entry.replace ?? entry.before ?? entry.after ?? entry.hide ?? "";

export const getTargetPage = (entry: BlockEntry): string => getTarget(entry).split("#")[0]!;

/** Whether a warning only shares words with a pinned paragraph. It may say more, or the paragraph's advice may be gone. */
function isNewWarning({ action, blockId, pinnedText = "", rewordedHashes }: Target, block: Block): boolean {
  if (!isWarning(block) || block.id === blockId || pinnedText.startsWith("Warning:")) return false;
  if (!isTakenFrom(block, { pinnedText, rewordedHashes })) return true;
  return action === "replace" && !isVerbatimIn(pinnedText, block.text);
}

/** The place of an entry's target in the current base. It's empty if the target is gone. */
interface Successor {
  readonly found?: FoundBlock | undefined;
  readonly answer?: CoveredAnswer | undefined;
  /** Set if `found` is a merged page's heading, which stands in for a target that was merged away. */
  readonly isMergedPage?: true;
}

/**
 * Returns the merged page as the successor of a merged-away answer, or of one of its blocks. A block on that page may
 * now cover the other answers too, so an entry only replaces or hides it if its wording comes from the pinned block.
 *
 * @param similar The block that's closest to the entry's target.
 */
function findMergedPage(
  target: Target,
  similar: Block | undefined,
  chapters: readonly Chapter[],
): Successor | undefined {
  const { blockId, pin, pinnedText = "", rewordedHashes, merge } = target;
  const found = merge && findMergedHeading(merge, chapters);
  if (found === undefined) return undefined;
  const page = { found, isMergedPage: true } as const;
  if (blockId === merge?.from.fragment)
    return removesBlock(target) ? { ...page, answer: findCoveredAnswer(target, found) } : page;
  const body = getSectionBody(found.chapter.blocks, found.block);
  if (similar !== undefined && !isAnswerPin(pin, pinnedText)) {
    const isSame = similar.id === blockId || isTakenFrom(similar, { pinnedText, rewordedHashes });
    if (isSame || !removesBlock(target) || !body.includes(similar)) return undefined;
  }
  return { ...page, answer: coverAnswer(found.chapter, found.block, body) };
}

/** Returns the paragraph that the book lists as a target's new wording, for when too few words match. */
function findRewording({ home, rewordedHashes }: Target): FoundBlock | undefined {
  const block = home.blocks.find((item) => rewordedHashes.includes(item.hash) && !isWarning(item));
  return block && { chapter: home, index: home.blocks.indexOf(block), block };
}

/** Returns the target's successor, or nothing if the entry would remove text that it wasn't written for. */
function findSuccessor(target: Target, chapters: readonly Chapter[], vocabulary: Vocabulary): Successor {
  const { home, blockId, pin, pinnedText, merge } = target;
  const found =
    findBlock(home, blockId, pinnedText, chapters, () => findReleasedHeading(home.id, blockId, vocabulary)) ??
    findRewording(target);
  const page = findMergedPage(target, found?.block, chapters);
  if (page !== undefined) return page;
  if (blockId === merge?.from.fragment) return {};
  if (found === undefined || !removesBlock(target)) return { found };
  const answer = findCoveredAnswer(target, found);
  if (!isAnswerPin(pin, pinnedText)) return isNewWarning(target, found.block) ? {} : { found, answer };
  return answer === undefined || isMergedAnswer(home, blockId, found, chapters, vocabulary) ? {} : { found, answer };
}

/** Finds the paragraphs that were split off the target, and pins them with it, so that pinning again keeps them. */
function findSplitOffParagraphs(target: Target, { chapter: { blocks }, block }: FoundBlock) {
  const { pin, pinnedText, rewordedHashes } = target;
  const mayBeSplit = removesBlock(target) && block.kind === "paragraph" && block.hash !== pin;
  const section = blocks.filter((item) => item.section === block.section && item !== block);
  const others =
    mayBeSplit && pinnedText !== undefined
      ? findSplitOffBlocks(section, { pinnedText, rewordedHashes }, block.text)
      : [];
  return {
    pinned: others.length === 0 ? pinBlock(block) : pinParts(block, others),
    indexes: others.map((item) => blocks.indexOf(item)),
  };
}

/** Places the text of an entry whose target is gone. Any parts that are left of a replaced paragraph stay replaced. */
function placeLostEntry(
  { action, home, blockId, pin, pinnedText = "", rewordedHashes, merge }: Target,
  nodes: readonly RootContent[],
  chapters: readonly Chapter[],
  vocabulary: Vocabulary,
) {
  const isAnswer = isAnswerPin(pin, pinnedText);
  if (blockId === merge?.from.fragment && action === "replace")
    return placeInFormerChapter(nodes, merge, chapters, vocabulary);
  const section = findFormerSection(home, blockId, chapters, vocabulary);
  const { blocks } = section.chapter;
  const body = action === "replace" && !isAnswer ? blocks.slice(section.start, section.end) : [];
  const removedIndexes = findSplitOffBlocks(body, { pinnedText, rewordedHashes }).map((block) => blocks.indexOf(block));
  const passage = isAnswer ? addFormerTitle(nodes, pinnedText) : nodes;
  return placePassage(passage, section, isAnswer).map((placement) => ({ ...placement, removedIndexes }));
}

const listCoveredBlocks = (found: FoundBlock | undefined, indexes: readonly number[] = []): readonly Block[] =>
  found === undefined ? [] : [found.block, ...indexes.map((index) => found.chapter.blocks[index]!)];

function getChapter(id: string, chapters: readonly Chapter[], location: SourceLocation): Chapter {
  const chapter = chapters.find((item) => item.id === id);
  if (chapter !== undefined) return chapter;
  const ids = chapters.map((item) => item.id);
  throw new ContentError(location, `Unknown page "${id}".`, suggestNames(id, ids));
}

/** @throws ContentError if the target never existed or the text is invalid */
export function readPatches(
  entry: BlockEntry,
  index: number,
  chapters: readonly Chapter[],
  context: PatchContext,
): readonly Patch[] {
  const { plan, base, vocabulary, warnings } = context;
  const location = plan.locationOf("blocks", index);
  const action = parseAction<BlockAction>(entry, ["replace", "before", "after", "hide"], location);
  const id = getTarget(entry);
  const [page = "", blockId = ""] = id.split("#");
  const home = getChapter(page, chapters, location);
  const rewordedHashes = listRewordedSplits(entry.pin, vocabulary);
  const merge = findMerge(id, chapters, vocabulary);
  const target = { action, home, blockId, pin: entry.pin, pinnedText: base.text(entry.pin), rewordedHashes, merge };
  const { found, answer, isMergedPage } = findSuccessor(target, chapters, vocabulary);
  const isMissing = found === undefined && target.pinnedText === undefined && merge === undefined;
  // Without a pin, only the released IDs can tell a block that we cut or edited from a typo.
  if (isMissing && !isCutHeading(home, blockId) && findReleasedHeading(page, blockId, vocabulary) === undefined) {
    const ids = home.blocks.map((item) => item.id);
    const problem = `Unknown block "${id}" in the base.`;
    throw new ContentError(plan.locationOf("blocks", index, action), problem, suggestNames(blockId, ids));
  }
  const report = (problem: ContentError): void => {
    if (entry.pin === undefined) throw problem;
    warnings.push(problem);
  };
  const parts = found && findSplitOffParagraphs(target, found);
  const pinned = answer?.pinned ?? parts?.pinned;
  const current = found && pinned && ignoreNewTitles(pinned, entry.pin, [found.block]);
  const { text } = entry;
  const passage = {
    location: plan.locationOf("blocks", index, "text"),
    chapter: page,
    vocabulary,
    report,
    reader: context.reader,
  };
  const { notices, companies } = context.reader;
  const nodes = (text === undefined ? [] : readPassage(text, passage)).flatMap((node) =>
    removeCopiedEvidence(node, { chapter: home, vocabulary, path: location.path, notices, companies }),
  );
  const hasMoved = found !== undefined && (found.chapter.id !== page || isMergedPage === true);
  const covered = listCoveredBlocks(found, answer?.bodyIndexes ?? parts?.indexes);
  const override: Override = {
    edition: plan.title,
    target: "block",
    id,
    action: action === "replace" || action === "hide" ? action : "add",
    why: entry.why,
    location,
    entry: ["blocks", index],
    ...(isMissing && entry.pin === undefined ? { state: "base gone" } : base.checkPin(entry.pin, current, location)),
    now: current,
    isBasePrivate: base.isPrivate(entry.pin, current, found?.chapter ?? home, covered),
    ours: text?.trim(),
    ...(hasMoved && { movedTo: `${found.chapter.id}#${found.block.id}` }),
    ...(isMergedPage && { keepsOriginal: true }),
  };
  if (found === undefined)
    return placeLostEntry(target, nodes, chapters, vocabulary).map((placement) => ({ ...placement, override, report }));
  const patch = { chapter: found.chapter.id, blockIndex: found.index, nodes, override, report, merge };
  if (isMergedPage === true) return [{ ...patch, action: "before" }];
  // Text in place of its heading would leave a merged answer without a title, and so without a page.
  const replacesOnlyTitle = found.block.kind === "heading" && found.block.answer?.merged && answer?.isWhole === false;
  if (replacesOnlyTitle && !nodes.slice(0, 1).some(startsSection)) return [{ ...patch, action: "after" }];
  const isBelow = isAddedBelow(action, blockId, found.block, nodes);
  return [{ ...patch, action: isBelow ? "after" : action, answer, removedIndexes: parts?.indexes }];
}

/**
 * A `:::lens` box that replaced one audience's box goes below the brief or decision that both now share. The exception
 * is a manager's box, which has everything that a brief needs.
 */
function isAddedBelow(action: BlockAction, id: string, block: Block, nodes: readonly RootContent[]): boolean {
  if (action !== "replace" || !isLeadersBlock(block) || id === block.id) return false;
  const hasLensBox = nodes.some((node) => node.type === "containerDirective" && node.name === "lens");
  return hasLensBox && (block.form === "decision" || id === "for-executive");
}
