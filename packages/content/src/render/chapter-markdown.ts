import type { Heading, PhrasingContent, Root, RootContent } from "mdast";
import remarkGfm from "remark-gfm";
import remarkStringify from "remark-stringify";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import { isEmergencySection } from "../answers/answer-pages.ts";
import { listAnswerSections } from "../answers/answer-sections.ts";
import type { AnswerSection } from "../answers/answer-sections.ts";
import { slugify } from "../parse/block-ids.ts";
import { formatHeadingNotes } from "../search/heading-notes.ts";
import { formatFormerId } from "../search/sections.ts";
import { sourcesHeading } from "../parse/book-lint.ts";
import type { Block, Chapter } from "../chapter.ts";
import type { Override } from "../editions/override.ts";
import { listRehearsedBlockIds } from "../extract/runbooks.ts";
import { describeReview } from "../lifecycle/review-status.ts";
import { toBlocks, toOneLine } from "./html-as-markdown.ts";
import type { TextOptions } from "./markdown-handlers.ts";
import { describeOverride } from "./render-override.ts";
import { formatReading } from "../assemble/sources.ts";
import { paragraph, strong, textNode, toPlainMarkdown } from "./plain-markdown.ts";
import type { MarkdownContext } from "./plain-markdown.ts";

const createWriter = (tablePipeAlign: boolean) =>
  unified().use(remarkGfm, { tablePipeAlign }).use(remarkStringify, { bullet: "-" }).freeze();
const writer = createWriter(true);
/** An imported table can have a very long cell, and aligning it would pad every row to that length. */
const pageWriter = createWriter(false);

const heading = (depth: Heading["depth"], children: PhrasingContent[]): RootContent => ({
  type: "heading",
  depth,
  children: toOneLine(children),
});

const note = (label: string, value: string): RootContent => paragraph(strong(`${label}:`), textNode(` ${value}`));

/** An edition's metadata for a page. */
interface EditionFacts {
  /** The name that labels the edition's pages and passages. */
  readonly company: string;
  /** Such as a decision record's "superseded". */
  readonly status?: string | undefined;
  readonly date?: string | undefined;
  /** The status of the page's test, as Markdown. Empty if it has none. */
  readonly testNote?: string;
}

/** The text form of a claim. */
export interface ClaimSentences {
  readonly description: string;
  readonly control: string;
  readonly leavesOut: string;
  /** The result with an edition's numbers. */
  readonly edition?: string;
}

function toBlockNodes(block: Block, claims: (id: string) => ClaimSentences, context: MarkdownContext): RootContent[] {
  if (block.kind === "claim") {
    const { description, control, leavesOut, edition } = claims(block.claim);
    return [
      note("Claim", description),
      note("Control", control),
      note("Left out of the model", leavesOut),
      ...(edition === undefined ? [] : [note("Edition result", edition)]),
    ];
  }
  if (block.kind === "heading") {
    const content = toOneLine(block.content.flatMap((node) => toPlainMarkdown(node, context)));
    return [heading(block.depth, content.length > 0 ? content : [textNode("Untitled")])];
  }
  if (block.kind === "lens") {
    const title = block.form === undefined ? `For ${block.for}s` : `The ${block.form}`;
    const parts = block.blocks.flatMap((item) => toBlockNodes(item, claims, context));
    const numbers = context.formatNumbers?.(block) ?? "";
    // The numbers follow the question and its first paragraph.
    if (numbers !== "") parts.splice(2, 0, { type: "html", value: numbers });
    return [heading(2, [textNode(title)]), ...parts];
  }
  return toBlocks(toPlainMarkdown(block.content, context));
}

const formatOverride = (override: Override): string =>
  `${describeOverride(override)} ${override.why}`.replaceAll(/\s+/g, " ").trim();

const startsSection = ({ kind }: Block): boolean => kind === "heading" || kind === "lens";

/** Marks an edition's passage. The mark repeats in every section, because sections are also read separately. */
function markEdition(nodes: RootContent[], index: number, blocks: readonly Block[]): RootContent[] {
  const [previous, block, next] = [blocks[index - 1], blocks[index]!, blocks[index + 1]];
  const { override } = block;
  if (override === undefined) return nodes;
  const start = note("Edition passage", formatOverride(override));
  if (startsSection(block)) nodes.splice(1, 0, start);
  else if (previous?.override !== override) nodes.unshift(start);
  const continues = next?.override === override && !startsSection(next);
  return continues ? nodes : [...nodes, paragraph(strong("End of edition passage."))];
}

const toComments = (value: string): RootContent[] => (value === "" ? [] : [{ type: "html", value }]);

/** Puts the boxes last, and an answer's heading above any note that an edition put before it, as on the site. */
function orderBlocks({ blocks }: Chapter, answers: readonly AnswerSection[]): readonly Block[] {
  const headings = new Map(answers.map((answer) => [answer.body[0], answer.heading]));
  const text = blocks.filter(({ kind }) => kind !== "lens").flatMap((block) => [headings.get(block) ?? block, block]);
  return [...new Set([...text, ...blocks])];
}

/** Returns the first block of each section that has an edition's passage, or `undefined` for the introduction. */
function findEditedSections(
  blocks: readonly Block[],
  answers: readonly AnswerSection[],
): ReadonlySet<Block | undefined> {
  // A replacement can start with a subheading, which leaves no passage directly below the question.
  const edited = new Set<Block | undefined>(
    answers.flatMap((answer) => (answer.body[0]?.override ? answer.heading : [])),
  );
  let section: Block | undefined;
  for (const block of blocks) {
    if (startsSection(block)) section = block;
    if (block.override !== undefined) edited.add(section);
  }
  return edited;
}

/** Returns the text below the title. An edition's summary defaults to a sentence on the page, which isn't repeated. */
function listOpening({ title, subtitle, summary, blocks, isEditionPage }: Chapter): readonly string[] {
  if (!isEditionPage) return [summary];
  const isRepeat = (line: string): boolean => blocks.some(({ text }) => text.replaceAll("\n", " ").startsWith(line));
  return [...new Set([subtitle, summary])].filter((line) => line !== "" && line !== title && !isRepeat(line));
}

const describeAuthor = ({ company, status, date }: EditionFacts): string =>
  [company, status && `Status: ${status}`, date && `Date: ${date}`].filter(Boolean).join(" · ").replaceAll(/\s+/g, " ");

/** Returns the comments that map an author's own anchors, such as `{#id}`, to their sections. */
function formatInnerAnchors(blocks: readonly Block[]): string {
  let comments = "";
  let section = "_top";
  for (const block of blocks) {
    if (block.kind === "heading") section = block.id;
    if (!("content" in block)) continue;
    visit({ type: "root", children: [block.content].flat() } as Root, (node) => {
      const id = (node.type === "htmlElement" ? node.properties : node.data?.hProperties)?.["id"];
      if (typeof id === "string") comments += formatFormerId(id, section);
    });
  }
  return comments;
}

const listSources = (chapter: Chapter): RootContent => ({
  type: "list",
  spread: false,
  children: chapter.sources.map((source) => ({
    type: "listItem",
    spread: false,
    children: [
      {
        type: "paragraph",
        children: [
          textNode(`${source.authors.join(", ")}: `),
          { type: "link", url: source.link, children: [textNode(source.title)] },
          textNode(`${formatReading(source)}. ${source.container}, ${source.year}`),
        ],
      },
    ],
  })),
});

/**
 * Renders a chapter as plain Markdown for other programs, replacing each claim with its sentences.
 *
 * @param formatNote Returns Markdown to print below a block, or an empty string.
 */
export function renderChapterMarkdown(
  chapter: Chapter,
  claims: (id: string) => ClaimSentences,
  getEditionNumber?: TextOptions["numberHere"],
  formatNumbers?: MarkdownContext["formatNumbers"],
  formatNote?: (blockId: string, chapter: Chapter) => string,
  edition?: EditionFacts,
): string {
  const isEditionPage = chapter.isEditionPage === true;
  const isInEditionFile = (block: Block): boolean => isEditionPage || block.override?.file !== undefined;
  const context = {
    root: "../".repeat(chapter.id.split("/").length - 1),
    sources: new Map(chapter.sources.map((source) => [source.key, source])),
    getEditionNumber,
    formatNumbers,
  };
  const pageOverrides = (chapter.overrides ?? []).filter(
    ({ target, action }) => target === "page" || action === "hide",
  );
  const answers = listAnswerSections(chapter);
  const blocks = orderBlocks(chapter, answers);
  const rehearsedBlocks = listRehearsedBlockIds(chapter);
  const toNodesWithNote = (block: Block): RootContent[] => {
    // A recipe is a file to save. Among a runbook's steps, a reader or a rehearsal would take it for one to paste.
    const isRecipe = block.kind === "code" && block.content.data?.recipe === "file";
    if (isRecipe && block.content.type === "code" && rehearsedBlocks.has(block.id))
      return [{ type: "code", lang: "text", value: block.content.value }];
    const value = formatNote?.(block.id, chapter) ?? "";
    const nodes = toBlockNodes(block, claims, { ...context, isEditionFile: isInEditionFile(block) });
    return [...nodes, ...(value === "" ? [] : [{ type: "html", value } as const])];
  };
  const author = isEditionPage ? edition : undefined;
  const edited = findEditedSections(blocks, answers);
  const getEditedBy = (section?: Block): string | undefined => (edited.has(section) ? edition?.company : undefined);
  const annotateHeading = (nodes: RootContent[], block: Block): RootContent[] => {
    if (!startsSection(block)) return nodes;
    const answer = answers.find((section) => section.heading === block);
    // An edition's heading can have images and HTML, so its Markdown may give another slug.
    const needsId = block.kind === "heading" && (isInEditionFile(block) || block.id !== slugify(block.text));
    const notes = formatHeadingNotes({
      id: needsId ? block.id : undefined,
      isAnswer: answer !== undefined,
      isEmergency: answer !== undefined && isEmergencySection(answer, chapter),
      errors: (answer?.facts ?? (block.kind === "heading" ? block.answer : undefined))?.errors,
      editedBy: getEditedBy(block),
    });
    return nodes.toSpliced(1, 0, ...toComments(notes));
  };
  const tree: Root = {
    type: "root",
    children: [
      heading(1, [textNode(chapter.title)]),
      ...toComments(formatHeadingNotes({ company: author?.company, editedBy: getEditedBy(), errors: chapter.errors })),
      note("Review status", describeReview(chapter)),
      ...(author === undefined ? [] : [note("Written by", describeAuthor(author))]),
      ...toComments(author?.testNote ?? ""),
      ...pageOverrides.map((override) => note("Edition page", formatOverride(override))),
      ...listOpening(chapter).map((line) => paragraph(textNode(line))),
      ...blocks.flatMap((block, index) => annotateHeading(markEdition(toNodesWithNote(block), index, blocks), block)),
      ...(chapter.sources.length > 0 ? [heading(2, [textNode(sourcesHeading)]), listSources(chapter)] : []),
    ],
  };
  return isEditionPage ? pageWriter.stringify(tree) + formatInnerAnchors(blocks) : writer.stringify(tree);
}
