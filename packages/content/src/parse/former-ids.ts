import { suggestNames } from "@fieldbook/input";
import type { Block, Chapter, FormerIds } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import { isLeadersBlock } from "../leaders/leaders-blocks.ts";
import type { FrontMatter } from "./front-matter.ts";
import type { Vocabulary } from "./inline.ts";

const isHashId = (id: string): boolean => /^b-[0-9a-f]{12}$/.test(id);

/** Returns the entries of `formerly` that forward an edited block, as opposed to a heading or a claim. */
export const pickEditedBlocks = (formerly: FrontMatter["formerly"] = {}): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(formerly).filter(([, current]) => isHashId(current)));

/**
 * Collects the `formerly` IDs from a page's front matter and claims.
 *
 * @param isLenient Skips the entries that no longer fit the page.
 * @throws ContentError if a former ID is still in use or doesn't map to a heading or claim on the page
 */
export function collectFormerIds(
  blocks: readonly Block[],
  { formerly = {}, moved = {} }: Pick<FrontMatter, "formerly" | "moved">,
  { claims }: Pick<Vocabulary, "claims">,
  path: string,
  isLenient = false,
): FormerIds {
  const targets = new Set(blocks.flatMap(({ kind, id }) => (kind === "heading" || kind === "claim" ? [id] : [])));
  const ids = new Set(blocks.map(({ id }) => id));
  const formerIds = new Map<string, string>();
  for (const block of blocks) {
    if (block.kind !== "claim") continue;
    for (const id of claims.get(block.claim)?.formerly ?? []) formerIds.set(id, block.id);
  }
  // Links and editions name the two boxes that a brief or a decision stands in for.
  const shared = blocks.find((block) => isLeadersBlock(block));
  for (const id of ["for-manager", "for-executive"]) {
    if (shared !== undefined && !blocks.some((block) => block.id === id)) formerIds.set(id, shared.id);
  }
  for (const [former, current] of Object.entries(formerly)) {
    // A hash ID changes with its text, so an edition that edits or copies the page may not have the block.
    if (isHashId(current)) {
      if (ids.has(current) && !ids.has(former)) formerIds.set(former, current);
      continue;
    }
    if (isLenient && (!targets.has(current) || targets.has(former))) continue;
    const location = { path, line: 1 };
    if (!targets.has(current)) {
      throw new ContentError(
        location,
        `"formerly" points to "${current}", which isn't on this page.`,
        suggestNames(current, targets),
      );
    }
    if (targets.has(former)) {
      const hint = "Remove the line, because links to that ID already work.";
      throw new ContentError(location, `"formerly" names "${former}", which is still an ID on this page.`, hint);
    }
    formerIds.set(former, current);
  }
  const unmoved = Object.keys(moved).find((id) => Object.hasOwn(formerly, id));
  if (unmoved === undefined) return formerIds;
  throw new ContentError({ path, line: 1 }, `"${unmoved}" is in both "formerly" and "moved".`, "Keep one.");
}

/** Reports whether a link to the ID works, either on this page or by being forwarded to another chapter. */
export const isKnownId = (chapter: Pick<Chapter, "blocks" | "formerIds" | "moved">, id: string): boolean =>
  findCurrentId(chapter, id) !== undefined || Object.hasOwn(chapter.moved ?? {}, id);

/** Reports whether an ID's heading was cut, so that it only forwards links. An edition can bring the heading back. */
export const isCutHeading = ({ blocks, cutHeadings }: Pick<Chapter, "blocks" | "cutHeadings">, id: string): boolean =>
  cutHeadings?.includes(id) === true && !blocks.some((block) => block.id === id);

/** Resolves a current or former ID to the block's current ID, or `undefined` if it's unknown. */
export function findCurrentId(
  { blocks, formerIds }: { readonly blocks: readonly Pick<Block, "id">[]; readonly formerIds: FormerIds },
  id: string,
): string | undefined {
  return blocks.some((block) => block.id === id) ? id : formerIds.get(id);
}
