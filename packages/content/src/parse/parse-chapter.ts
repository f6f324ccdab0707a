import type { Nodes, RootContent } from "mdast";
import { checkEmergencies } from "./answers.ts";
import { assignLenses } from "./assign-lenses.ts";
import { resolveAttachments } from "./attachments.ts";
import { reviseBasis, reviseUnrunNotices } from "./basis.ts";
import { BlockReader } from "./blocks.ts";
import { lintLimits } from "./book-lint.ts";
import { toCanonicalText } from "./canonical-text.ts";
import type { Block, Chapter, Reference } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import { checkCues } from "./cues.ts";
import type { Override } from "../editions/override.ts";
import { flattenNodes } from "./flatten-nodes.ts";
import { collectFormerIds } from "./former-ids.ts";
import { splitFrontMatter } from "./front-matter.ts";
import type { FrontMatter } from "./front-matter.ts";
import { lookUpSource, resolveInline } from "./inline.ts";
import type { Vocabulary } from "./inline.ts";
import { dropReplacedChecklist } from "../leaders/leaders-blocks.ts";
import { checkBoxes } from "./check-boxes.ts";
import { locateNode, readMarkdown } from "./markdown.ts";
import { resolveQuestions } from "./question.ts";
import type { QuotedNumber } from "./quoted-number.ts";
import type { Source } from "../assemble/sources.ts";

export interface ParseOptions extends Vocabulary {
  /** The path for error messages. */
  readonly path: string;
  /** The directory and file name, without `.md`. Defaults to the last two path segments. */
  readonly id?: string;
}

/** A Markdown node and the edition's override for it, if any. */
export interface DraftNode {
  readonly node: RootContent;
  readonly override?: Override;
}

/** A chapter whose nodes have been validated individually but not yet as a whole. */
export interface ChapterDraft {
  readonly id: string;
  readonly path: string;
  readonly frontMatter: FrontMatter;
  readonly nodes: readonly DraftNode[];
  readonly overrides?: readonly Override[];
  /** Set if an edition wrote the whole page, so the book's editorial rules don't apply. */
  readonly isEditionPage?: true;
  /** Skips the checks that span blocks. An edition reports those as warnings, because its base can change. */
  readonly isLenient?: boolean;
}

/**
 * Parses and validates a chapter's Markdown.
 *
 * @throws ContentError at the first problem
 */
export const parseChapter = (text: string, options: ParseOptions): Chapter =>
  buildChapter(draftChapter(text, options), options);

/** @throws ContentError */
export function draftChapter(text: string, options: ParseOptions): ChapterDraft {
  const { path } = options;
  const id = options.id ?? path.replace(/\.md$/, "").split("/").slice(-2).join("/");
  const { frontMatter, body } = splitFrontMatter(text, path);
  const tree = readMarkdown(body);
  resolveQuestions(tree, path, options);
  resolveInline(tree, path, id, options);
  resolveAttachments(tree, path, id, options);
  return { id, path, frontMatter, nodes: tree.children.map((node) => ({ node })) };
}

/** The IDs of a chapter page's tabs, which the book's headings avoid but an edition's may not. */
const pageIds = ["lesson", "practice", "production", "for-leaders", "sources"];

/** @throws ContentError */
export function buildChapter(draft: ChapterDraft, vocabulary: Vocabulary): Chapter {
  const { id, path, frontMatter, nodes, overrides, isEditionPage, isLenient = false } = draft;
  const reader = new BlockReader(path, vocabulary, isEditionPage && pageIds);
  const parsedBlocks = nodes.map(({ node, override }): Block => {
    const block = reviseBasis(reader.read(node, isLenient));
    return override === undefined ? block : { ...block, override };
  });
  const blocks = assignLenses(dropReplacedChecklist(reviseUnrunNotices(parsedBlocks)));
  if (!isLenient) {
    checkShape(blocks, draft);
    checkCues(blocks);
    // An edition can hide an emergency, or use the key for something else on its own pages.
    if (!isEditionPage && overrides === undefined) checkEmergencies({ ...frontMatter, blocks }, path);
  }
  const claims = blocks.flatMap((block) => (block.kind === "claim" ? [block.claim] : []));
  const retiredClaimCount = nodes.filter(({ node }) => node.data?.isRetiredClaim === true).length;
  const allNodes = flattenNodes(nodes.map(({ node }) => node));
  const formerIds = collectFormerIds(blocks, frontMatter, vocabulary, path, isLenient);
  const knownIds = [...blocks.map((block) => block.id), ...formerIds.keys(), ...Object.keys(frontMatter.moved ?? {})];
  return {
    ...frontMatter,
    id,
    path,
    blocks,
    claims,
    ...(retiredClaimCount > 0 && { retiredClaimCount }),
    numbers: collectNumbers(allNodes, path, isEditionPage || isLenient ? undefined : claims),
    terms: collectTerms(allNodes),
    sources: collectSources(allNodes, blocks, path, vocabulary),
    // An edition's links are checked once all of its pages are known.
    references: isEditionPage ? [] : collectReferences(allNodes, path, isLenient ? undefined : knownIds),
    formerIds,
    overrides,
    ...(isEditionPage && { isEditionPage }),
  };
}

function checkShape(blocks: readonly Block[], { path, overrides = [], isEditionPage }: ChapterDraft): void {
  const claims = new Set<string>();
  for (const block of blocks) {
    if (block.kind !== "claim") continue;
    if (claims.has(block.claim)) {
      throw new ContentError(
        { path: block.file ?? path, line: block.line },
        `The claim "${block.claim}" is used twice here.`,
        `Keep one; elsewhere link to it: [text](#${block.claim}).`,
      );
    }
    claims.add(block.claim);
  }
  checkBoxes(blocks, claims, path, overrides, isEditionPage);
  if (!isEditionPage) lintLimits(blocks, path);
}

/** Collects the numbers backed by claims. In the handbook's own text, the claim must be on the same page. */
function collectNumbers(
  nodes: readonly Nodes[],
  path: string,
  claimsOnPage: readonly string[] | undefined,
): readonly QuotedNumber[] {
  const numbers: QuotedNumber[] = [];
  for (const node of nodes) {
    if (node.type !== "claimNumber") continue;
    const { claim, of, side } = node;
    const text = toCanonicalText(node);
    const location = locateNode(node, path);
    if (node.data?.isEdition !== true && claimsOnPage?.includes(claim) === false) {
      throw new ContentError(
        location,
        `The number "${text}" is quoted from the claim "${claim}", which isn't on this page.`,
        `Add ::claim{id="${claim}"} to the chapter, or quote one of this chapter's claims.`,
      );
    }
    numbers.push({ text, claim, of, side, ...location });
  }
  return numbers;
}

function collectTerms(nodes: readonly Nodes[]): readonly string[] {
  const terms = new Set<string>();
  for (const node of nodes) if (node.type === "termReference") terms.add(node.term);
  return [...terms];
}

/** Collects the sources cited by the text and its claims, sorted by name and year. */
function collectSources(
  nodes: readonly Nodes[],
  blocks: readonly Block[],
  path: string,
  vocabulary: Vocabulary,
): readonly Source[] {
  const cited = new Map<string, Source>();
  for (const node of nodes) {
    if (node.type !== "citation" && node.type !== "sourceNumber") continue;
    const source = vocabulary.sources.get(node.source);
    if (source !== undefined) cited.set(source.key, source);
  }
  for (const block of blocks) {
    if (block.kind !== "claim") continue;
    for (const key of vocabulary.claims.get(block.claim)?.sources ?? []) {
      const location = { path: block.file ?? path, line: block.line };
      cited.set(key, lookUpSource(vocabulary.sources, key, location, `source in claim "${block.claim}":`));
    }
  }
  return [...cited.values()].toSorted((a, b) => a.citedAs.localeCompare(b.citedAs, "en"));
}

/** Collects links to other chapters and validates links within this one. */
function collectReferences(
  nodes: readonly Nodes[],
  path: string,
  idsOnPage: readonly string[] | undefined,
): readonly Reference[] {
  const ids = idsOnPage && new Set(["sources", ...idsOnPage]);
  const references: Reference[] = [];
  for (const node of nodes) {
    if (node.type === "chapterLink") {
      const { chapter, fragment, data } = node;
      references.push({ chapter, fragment, file: data?.file, line: locateNode(node, path).line });
    }
    if (node.type === "link" && node.url.startsWith("#") && ids?.has(node.url.slice(1)) === false) {
      throw new ContentError(
        locateNode(node, path),
        `The link "${node.url}" doesn't match anything on this page.`,
        "Use one of the chapter's heading or claim IDs.",
      );
    }
  }
  return references;
}
