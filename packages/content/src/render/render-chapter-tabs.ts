import type { AnswerPage } from "../answers/answer-pages.ts";
import type { Block, Chapter } from "../chapter.ts";
import { authorIdPrefix } from "../pages/embedded-html.ts";
import { createManualIds, slugify } from "../parse/block-ids.ts";
import { sourcesHeading } from "../parse/book-lint.ts";
import { tabsBySection } from "../parse/tab-sections.ts";
import type { Tab } from "../parse/tab-sections.ts";
import { element, text } from "./elements.ts";
import { CitationNumbers } from "./number-citations.ts";
import { renderAnswerLinks } from "./render-answer.ts";
import { listHeadings, renderBlocks, stringify } from "./render-chapter.ts";
import type { Heading, RenderedChapter, RenderOptions } from "./render-chapter.ts";
import { renderIncidentPage } from "./render-incident-page.ts";
import { renderMovedLinks } from "./render-moved.ts";
import { renderNumberedSources } from "./render-sources.ts";

/** A chapter's HTML, divided as its page shows it. */
export interface ChapterTabs extends Readonly<Record<Tab | "sources", string>> {
  /** The lesson's headings. */
  readonly headings: readonly Heading[];
}

function groupByTab(blocks: readonly Block[]): ReadonlyMap<Tab, readonly Block[]> {
  let tab: Tab = "lesson";
  return Map.groupBy(blocks, (block) => {
    if (block.kind === "heading" && block.depth === 2) tab = tabsBySection.get(block.id) ?? tab;
    return block.kind === "lens" ? block.for : tab;
  });
}

/** Returns a chapter with only its lesson and its Limits section. */
export function selectLessonAndLimits(chapter: Chapter): Chapter {
  const lesson = new Set(groupByTab(chapter.blocks).get("lesson"));
  let isInLimits = false;
  const blocks = chapter.blocks.filter((block) => {
    if (block.kind === "heading" && block.depth === 2) isInLimits = block.id === "limits";
    return lesson.has(block) || (isInLimits && block.kind !== "lens");
  });
  return { ...chapter, blocks, claims: blocks.flatMap((block) => (block.kind === "claim" ? block.claim : [])) };
}

/**
 * Renders a chapter for its page, with citations numbered in reading order.
 *
 * @param answers The sections to replace with links to their pages.
 */
export function renderChapterTabs(
  chapter: Chapter,
  options: RenderOptions,
  answers: readonly AnswerPage[] = [],
): ChapterTabs {
  const moved = new Set(answers.flatMap(({ heading, body }) => [heading, ...body]));
  const tabs = groupByTab(chapter.blocks);
  const citations = new CitationNumbers(chapter.sources);
  const renderRest = (blocks: readonly Block[]) =>
    renderBlocks(
      blocks.filter((block) => !moved.has(block)),
      chapter,
      options,
    );
  const render = (tab: Tab): string => {
    const blocks = tabs.get(tab) ?? [];
    const linked = answers.filter(({ heading }) => blocks.includes(heading));
    const first = linked[0] === undefined ? blocks.length : blocks.indexOf(linked[0].heading);
    const root = element("div", {}, [
      ...renderRest(blocks.slice(0, first)),
      ...(linked.length === 0 ? [] : [renderAnswerLinks(linked)]),
      ...renderRest(blocks.slice(first)),
    ]);
    citations.rewrite(root);
    return stringify(root.children);
  };
  return {
    lesson: render("lesson") + stringify(renderMovedLinks(chapter)),
    practice: render("practice"),
    production: render("production"),
    executive: render("executive"),
    manager: render("manager"),
    sources: chapter.sources.length === 0 ? "" : stringify([renderNumberedSources(citations.sources)]),
    headings: listHeadings(tabs.get("lesson") ?? []),
  };
}

/** Returns the IDs of the elements inside a heading. Its `{#id}` comes first, with `authorIdPrefix`. */
function listInnerIds(block: Block): readonly string[] {
  const ids =
    block.kind === "heading" ? block.content.map((node) => node.type === "htmlElement" && node.properties["id"]) : [];
  return ids.filter((id) => typeof id === "string");
}

/**
 * Returns each heading's `{#id}` as it was written, with the heading's current ID, because a bookmark doesn't have
 * `authorIdPrefix`. Only a slug counts, so an author can't create an ID that a heading's text couldn't.
 */
function listExplicitAnchors({ blocks }: Chapter): readonly (readonly [alias: string, id: string])[] {
  return blocks.flatMap((block) => {
    const [id] = listInnerIds(block);
    if (id?.startsWith(authorIdPrefix) !== true) return [];
    const alias = id.slice(authorIdPrefix.length);
    return slugify(alias) === alias && !alias.startsWith(authorIdPrefix) ? [[alias, block.id] as const] : [];
  });
}

/** Adds each heading's `{#id}` and its anchor on GitHub as aliases, unless the page already uses that ID. */
function withHeadingAliases(page: Chapter): Chapter {
  const takeId = createManualIds();
  const taken = new Set(["", "sources", "_top", ...page.blocks.flatMap((block) => [block.id, ...listInnerIds(block)])]);
  // On GitHub, the title is the first heading.
  takeId(page.title);
  const onGitHub = listHeadings(page.blocks).map((heading) => [takeId(heading.text), heading.slug] as const);
  const aliases = [...listExplicitAnchors(page), ...onGitHub];
  return { ...page, formerIds: new Map([...aliases.filter(([alias]) => !taken.has(alias)), ...page.formerIds]) };
}

/** Renders an edition's ordinary page, which has no tabs: its blocks in order, and then the sources that it cites. */
export function renderOrdinaryPage(page: Chapter, options: RenderOptions): RenderedChapter {
  const citations = new CitationNumbers(page.sources);
  const withAnchors = withHeadingAliases(page);
  const render = (blocks: readonly Block[]) => renderBlocks(blocks, withAnchors, { ...options, isVerbatim: true });
  const root = element("div", {}, renderIncidentPage(page, render));
  citations.rewrite(root);
  const sources = [element("h2", { id: "sources" }, [text(sourcesHeading)]), renderNumberedSources(citations.sources)];
  return {
    html: stringify([...root.children, ...(page.sources.length === 0 ? [] : sources)]),
    headings: listHeadings(page.blocks),
  };
}
