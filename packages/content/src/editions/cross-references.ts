/** The references between an edition and the handbook. Either side can change, so a broken one never stops the build. */
import { suggestNames } from "@fieldbook/input";
import type { Nodes } from "mdast";
import type { Block, Chapter } from "../chapter.ts";
import { ContentError, findContentError } from "../content-error.ts";
import { listBlockDecisions } from "../leaders/leaders-blocks.ts";
import type { SourceLocation } from "../content-error.ts";
import { checkLedger, indexLatestEntries } from "../lifecycle/ledger.ts";
import type { Ledger } from "../lifecycle/ledger.ts";
import { htmlElement } from "../pages/page-source.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import { isKnownId } from "../parse/former-ids.ts";
import { locateNode } from "../parse/markdown.ts";
import type { ChapterLink, ClaimNumber } from "../parse/markdown.ts";

function listNodes(block: Block): readonly Nodes[] {
  if (block.kind === "claim") return [];
  if (block.kind === "lens") return block.blocks.flatMap(listNodes);
  return block.kind === "heading" ? block.content : [block.content];
}

/** A link to a missing section leads to the top of its page, and a link to a missing page becomes text. */
function repairLink(link: ChapterLink, location: SourceLocation, pages: readonly Chapter[]): ContentError | undefined {
  const { chapter, fragment } = link;
  const target = pages.find(({ id }) => id === chapter);
  if (target === undefined) {
    Object.assign(link, htmlElement("span", {}, link.children));
    return new ContentError(
      location,
      `Unknown chapter "${chapter}".`,
      suggestNames(
        chapter,
        pages.map(({ id }) => id),
      ),
    );
  }
  if (fragment === undefined || fragment === "sources" || isKnownId(target, fragment)) return undefined;
  link.fragment = undefined;
  return new ContentError(
    location,
    `Unknown heading or claim ID "${fragment}" in ${target.path}.`,
    "Use one of its heading or claim IDs.",
  );
}

function linkNumber(
  number: ClaimNumber,
  location: SourceLocation,
  pages: readonly Chapter[],
): ContentError | undefined {
  const { claim } = number;
  number.chapter = pages.find(({ claims }) => claims.includes(claim))?.id ?? null;
  if (number.chapter !== null) return undefined;
  return new ContentError(
    location,
    `A number is quoted from the claim "${claim}", which isn't on any page.`,
    `Add ::claim{id="${claim}"}.`,
  );
}

/**
 * Points links and quoted numbers at targets that the edition has, in place. Returns the problems in the edition's text.
 *
 * @param toRepair The pages whose links to repair. Default: all of them.
 */
export function repairReferences(pages: readonly Chapter[], toRepair = pages): readonly ContentError[] {
  const warnings: ContentError[] = [];
  for (const page of toRepair) {
    const repair = (node: Nodes): ContentError | undefined => {
      if (node.type === "chapterLink") return repairLink(node, locateNode(node, page.path), pages);
      if (node.type !== "claimNumber" || page.claims.includes(node.claim)) return undefined;
      return linkNumber(node, locateNode(node, page.path), pages);
    };
    for (const block of page.blocks) {
      for (const node of flattenNodes(listNodes(block))) {
        const problem = repair(node);
        if (problem !== undefined && (page.isEditionPage || block.override !== undefined)) warnings.push(problem);
      }
    }
  }
  return warnings;
}

/** Drops the entries for missing pages, and reports the edition's entries that don't match its pages. */
export function repairLedger(
  ledger: Ledger,
  handbookLedger: Ledger,
  pages: readonly Chapter[],
  warnings: ContentError[],
): Ledger {
  const ids = new Set(pages.map(({ id }) => id));
  const latest = new Set(indexLatestEntries(ledger).values());
  for (const entry of ledger.filter((item) => !handbookLedger.includes(item))) {
    const hint = "If the page moved, update the entry. Otherwise, remove it.";
    const problem = ids.has(entry.practice)
      ? findContentError(() => checkLedger(latest.has(entry) ? [entry] : [], pages))
      : new ContentError(entry, `There's no page "${entry.practice}".`, hint);
    if (problem !== undefined) warnings.push(problem);
  }
  return ledger.filter(({ practice }) => ids.has(practice));
}

/**
 * Reports the edition's decisions that have the same ID as one in the handbook.
 *
 * @throws ContentError if two of the edition's own decisions have the same ID
 */
export function checkDecisionIds(pages: readonly Chapter[]): readonly ContentError[] {
  const decisions = pages.flatMap(({ blocks, isEditionPage }) =>
    blocks.flatMap((block) =>
      listBlockDecisions(block).map((decision) => ({
        ...decision,
        isOwn: isEditionPage ?? block.override !== undefined,
      })),
    ),
  );
  return decisions.flatMap(({ id, location, isOwn }, index) => {
    const other = decisions.find((item, position) => item.id === id && (position < index || !item.isOwn));
    if (!isOwn || other === undefined) return [];
    const problem = new ContentError(
      location,
      `The decision ID "${id}" is already used in ${other.location.path}.`,
      "Choose another.",
    );
    if (other.isOwn) throw problem;
    return [problem];
  });
}
