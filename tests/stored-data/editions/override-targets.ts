/** Hides or replaces released blocks in today's book, and reports whatever else changed. */
import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleEdition, ContentError, listAnswerPages } from "@fieldbook/content";
import type { AnswerPage, Block, Chapter, EditionBook, Override } from "@fieldbook/content";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { hashContent } from "../../../packages/content/src/parse/canonical-text.ts";
import { groupAnswersByTopic } from "../../../packages/site/src/build/data/answers.ts";
import { book as stock } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { placeBlocks, toKey } from "./descent.ts";
import type { PlacedBlock } from "./descent.ts";
import { olderCases } from "./older-cases.ts";
import { descent } from "./released-targets.ts";
import type { Target } from "./released-targets.ts";

export interface Variant {
  readonly action: "hide" | "replace";
  readonly isPinned: boolean;
}

export const variants: readonly Variant[] = (["hide", "replace"] as const).flatMap((action) =>
  [true, false].map((isPinned) => ({ action, isPinned })),
);

const listChapters = (book: Pick<EditionBook, "parts">): readonly Chapter[] =>
  book.parts.flatMap(({ chapters }) => chapters);

/** Today's blocks, without an edition. */
const today = new Map(
  listChapters(stock).flatMap(({ id, blocks }) =>
    placeBlocks(id, blocks).map((placed, index) => [blocks[index]!, placed] as const),
  ),
);
const todayByKey = new Map([...today].map(([block, placed]) => [toKey(placed), block]));
const getKey = (block: Block): string => toKey(today.get(block)!);
const stockPages = listAnswerPages(stock);
const pagesByBlock = new Map(stockPages.flatMap((page) => page.body.map((block) => [block, page] as const)));

export const isInTodaysBook = (target: PlacedBlock): boolean => todayByKey.has(toKey(target));

const getMarker = ({ chapter, id }: Target): string => `Ours ${hashContent("marker", `${chapter}#${id}`)}`;

/** An answer gets a new default, another heading gets a new title, and any other block becomes a paragraph. */
const writeReplacement = (target: Target): string =>
  target.marks === undefined || target.base.kind === "answer"
    ? getMarker(target)
    : `${target.marks} ${getMarker(target)}`;

const header = "title: Ours\nowner: Us\nbase: fieldbook\nblocks:\n";
const firstEntryLine = header.split("\n").length;

function assemble(dir: string, batch: readonly Target[], { action, isPinned }: Variant): EditionBook {
  const entries = batch.map((target) => {
    const pin = isPinned ? hashContent(target.base.kind, target.base.text) : undefined;
    if (pin !== undefined) writeFileSync(join(dir, "base", `${pin}.txt`), target.base.text);
    const text = action === "replace" ? writeReplacement(target) : undefined;
    return `  - ${JSON.stringify({ [action]: toKey(target), pin, why: "Ours.", text })}\n`;
  });
  writeFileSync(join(dir, "edition.yaml"), header + entries.join(""));
  return assembleEdition(dir, { bookDir, claims });
}

/** Leaves out each unpinned entry that's rejected because the page needs its block, such as a quoted claim. */
function assembleAccepted(dir: string, batch: readonly Target[], variant: Variant) {
  let accepted = batch;
  for (;;) {
    try {
      return { accepted, book: assemble(dir, accepted, variant) };
    } catch (error) {
      if (variant.isPinned || !(error instanceof ContentError)) throw error;
      const rejected = accepted[error.line - firstEntryLine];
      if (rejected === undefined || !error.problem.startsWith(`"${toKey(rejected)}" can't be `)) throw error;
      accepted = accepted.filter((target) => target !== rejected);
    }
  }
}

/** Returns the handbook's blocks that an edition no longer has. A duplicate's ID can shift, so this compares hashes. */
function listRemovedBlocks(book: EditionBook): readonly Block[] {
  const edited = new Map(listChapters(book).map(({ id, blocks }) => [id, blocks]));
  return listChapters(stock).flatMap(({ id, blocks }) => {
    const kept = (edited.get(id) ?? []).filter(({ override }) => override === undefined);
    let next = 0;
    return blocks.filter(({ hash }) => {
      if (kept[next]?.hash !== hash) return true;
      next += 1;
      return false;
    });
  });
}

const getSectionKey = (block: Block): string =>
  block.kind === "heading" ? getKey(block) : toKey({ ...today.get(block)!, id: block.section ?? "_top" });

/** An entry in an assembled edition. */
interface Entry {
  readonly target: Target;
  /** The chapter that it ended up in. */
  readonly chapter: string;
  /** The block that the edition says it's applied to, unless it's reported as missing or only adds its text. */
  readonly applied: Block | undefined;
}

function readEntry(target: Target, { movedTo, now, keepsOriginal }: Override): Entry {
  const chapter = movedTo?.split("#")[0] ?? target.chapter;
  const id = keepsOriginal === true ? undefined : now?.id;
  return { target, chapter, applied: id === undefined ? undefined : todayByKey.get(toKey({ chapter, id })) };
}

const isSuccessor = (block: Block, { target, applied }: Entry): boolean =>
  descent.descendsFrom(today.get(block)!, target) ||
  (block === applied && olderCases[toKey(target)] === getSectionKey(block));

/** An entry covers an answer's body unless it's pinned to the title alone. Hiding a merged page always covers it. */
const coversPage = (entry: Entry, { heading, merged }: AnswerPage, { action, isPinned }: Variant): boolean =>
  isSuccessor(heading, entry) &&
  (!isPinned || entry.target.base.kind === "answer" || (action === "hide" && merged !== undefined));

/** Whether an entry may remove a block: its successor, or text that the edition reference says goes with that. */
function mayRemove(entry: Entry, block: Block, variant: Variant): boolean {
  if (isSuccessor(block, entry)) return true;
  const page = pagesByBlock.get(block);
  if (page !== undefined && coversPage(entry, page, variant)) return true;
  const { blocks } = listChapters(stock).find(({ id }) => id === entry.chapter)!;
  if (block.kind === "paragraph" && block.content.data?.recipe === "description")
    return isSuccessor(blocks[blocks.indexOf(block) + 1]!, entry);
  if (block.kind !== "quote" || block.content.type !== "question") return false;
  // Only a question in a lesson's text lists its own section. The Practice tab's questions have to stay.
  const { sections = [] } = block.content;
  if (!sections.includes(block.section ?? "")) return false;
  const explanation = blocks.filter((item) => sections.includes(item.kind === "heading" ? item.id : item.section!));
  return sections.includes(entry.target.section ?? "") || explanation.some((item) => isSuccessor(item, entry));
}

/** Checks that each answer whose title is still there has its URL, its remaining text, and its place in the list. */
function checkPages(book: EditionBook, removed: ReadonlySet<Block>): readonly string[] {
  const pages = new Map(listAnswerPages(book).map((page) => [page.id, page]));
  const bystanders = stockPages.filter(({ heading }) => !removed.has(heading));
  const damaged = bystanders.filter(({ id, heading, body }) => {
    const page = pages.get(id);
    const shown = new Set(page?.body.map(({ hash }) => hash));
    return page?.heading.text !== heading.text || body.some((block) => !removed.has(block) && !shown.has(block.hash));
  });
  const ids = new Set(bystanders.map(({ id }) => id));
  const listEmergencies = ({ parts }: Pick<EditionBook, "parts">): readonly string[] =>
    groupAnswersByTopic({ ...stock, parts })
      .filter(({ isEmergency }) => isEmergency)
      .flatMap((topic) => topic.pages.flatMap(({ id }) => (ids.has(id) ? `${id} under "${topic.title}"` : [])));
  const listed = listEmergencies(book);
  const displaced = listEmergencies(stock).find((item, index) => item !== listed[index]);
  return [
    ...damaged.map(({ id }) => `${id} lost its page, or some of its text is no longer on it.`),
    ...(displaced === undefined ? [] : [`${displaced} lost its place in the list.`]),
  ];
}

/** Assembles one edition with an entry for each target. */
function applyEntries(batch: readonly Target[], variant: Variant) {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-every-id-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, "base"));
  const { accepted, book } = assembleAccepted(dir, batch, variant);
  const overrides = new Map(book.overrides.map((override) => [override.id, override]));
  return { book, entries: accepted.map((target) => readEntry(target, overrides.get(toKey(target))!)) };
}

/** One entry's damage could hide behind another's legitimate change, so this checks each entry by itself. */
const checkAppliedBlocks = (entries: readonly Entry[]): readonly string[] =>
  entries.flatMap((entry) => {
    const { target, applied } = entry;
    if (applied === undefined || isSuccessor(applied, entry)) return [];
    return `${toKey(target)} (${target.version}) is applied to ${getKey(applied)}, in ${getSectionKey(applied)}.`;
  });

function checkRemovedBlocks(removed: readonly Block[], entries: readonly Entry[], variant: Variant): readonly string[] {
  const byChapter = Map.groupBy(entries, ({ chapter }) => chapter);
  return removed
    .filter(
      (block) => !(byChapter.get(today.get(block)!.chapter) ?? []).some((entry) => mayRemove(entry, block, variant)),
    )
    .map((block) => `${getKey(block)} is gone, but no entry was written for it: ${block.text.slice(0, 60)}`);
}

function checkReplacements(book: EditionBook, entries: readonly Entry[]): readonly string[] {
  const blocks = listChapters(book).flatMap((chapter) => chapter.blocks);
  const shown = blocks.flatMap(({ override, text }) => (override === undefined ? [] : text)).join("\n");
  return entries
    .filter(({ target }) => !shown.includes(getMarker(target)))
    .map(({ target }) => `${toKey(target)} lost its replacement text.`);
}

/** Hides or replaces all of these targets in one edition, and returns a line for each problem. */
export function findProblems(batch: readonly Target[], variant: Variant): readonly string[] {
  const { book, entries } = applyEntries(batch, variant);
  const removed = listRemovedBlocks(book);
  return [
    ...checkAppliedBlocks(entries),
    ...checkRemovedBlocks(removed, entries, variant),
    ...checkPages(book, new Set(removed)),
    ...(variant.action === "replace" ? checkReplacements(book, entries) : []),
  ];
}

/** Returns the section in which a pinned `hide` entry takes effect, by its target. */
export const findHiddenSections = (batch: readonly Target[]): readonly (readonly [string, string])[] =>
  applyEntries(batch, { action: "hide", isPinned: true }).entries.flatMap(({ target, applied }) =>
    applied === undefined ? [] : [[toKey(target), getSectionKey(applied)] as const],
  );

/** Splits targets into editions with a few entries per chapter, spread out, and all from the same release. */
export function toBatches(all: readonly Target[], maxPerChapter: number): readonly (readonly Target[])[] {
  return [...Map.groupBy(all, ({ version }) => version).values()].flatMap((release) => {
    const chapters = [...Map.groupBy(release, ({ chapter }) => chapter).values()];
    const count = Math.ceil(Math.max(...chapters.map(({ length }) => length)) / maxPerChapter);
    return Array.from({ length: count }, (_, batch) =>
      chapters.flatMap((items) => items.filter((_item, index) => index % count === batch)),
    );
  });
}
