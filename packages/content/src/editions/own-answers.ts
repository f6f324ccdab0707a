/** An edition's `answers/SLUG.md` replaces the answer at `/answers/SLUG/`, with no entry in `edition.yaml`. */
import { editDistance } from "@fieldbook/kernel";
import { suggestNames } from "@fieldbook/input";
import type { RootContent } from "mdast";
import { posix } from "node:path";
import { visit } from "unist-util-visit";
import { listAnswerPages } from "../answers/answer-pages.ts";
import type { AnswerPage } from "../answers/answer-pages.ts";
import type { Chapter } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { AnswerDraft, PageReader } from "../pages/draft-page.ts";
import { describeLimit, sizeLimits } from "../pages/page-files.ts";
import { slugify } from "../parse/block-ids.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { isKnownId } from "../parse/former-ids.ts";
import type { Merge } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { BaseTexts } from "./base-texts.ts";
import { readBasedOn } from "./based-on.ts";
import type { EditionDir } from "./edition-dir.ts";
import type { EditionPlan } from "./edition-file.ts";
import { findBlock } from "./find-block.ts";
import { addFormerTitle, findFormerSection, isMergedAnswer, placePassage } from "./former-section.ts";
import type { FormerSection } from "./former-section.ts";
import { findMerge, findMergedHeading, placeInFormerChapter } from "./merged-answers.ts";
import { coverAnswer } from "./overlay-answer.ts";
import type { Override } from "./override.ts";
import type { Patch } from "./patch.ts";
import { ignoreNewTitles, pinAnswer } from "./pins.ts";
import { readReleasedAnswers } from "./released-book.ts";

/** The base's answer that a file is named after. */
type ReplacedAnswer =
  | { readonly id: string; readonly page: AnswerPage; readonly merge?: Merge }
  /** It was cut, or the edition has no answer that continues it, so the file replaces nothing. */
  | { readonly id: string; readonly section: FormerSection; readonly merge?: Merge };

export interface OwnAnswerContext {
  readonly plan: EditionPlan;
  readonly dir: EditionDir;
  readonly base: BaseTexts;
  readonly vocabulary: Vocabulary;
  readonly reader: PageReader;
}

/**
 * Fits a file's text under the answer's heading. A title rewords that heading, but only a question can replace a
 * question, so "Our queue policy" becomes a subheading of "Should I use Kafka?"
 */
function fitUnderHeading({ title, body, errors = [], questions }: AnswerDraft, page: AnswerPage): RootContent[] {
  const { chapter, heading } = page;
  const isNewTitle = title !== "" && title !== heading.text;
  const isReworded = isNewTitle && (title.endsWith("?") || !heading.text.endsWith("?"));
  const children = [{ type: "text", value: title } as const];
  const nodes: RootContent[] =
    isNewTitle && !isReworded ? [{ type: "heading", depth: 4, children }, ...body] : [...body];
  visit({ type: "root", children: nodes }, "heading", (node) => {
    const id = slugify(toCanonicalText(node));
    // A subheading such as "Limits" must not take its ID, and so its links and threads, from another section.
    const isTaken = isKnownId(chapter, id) && !page.body.some((block) => block.id === id);
    node.depth = 4;
    node.data = { ...node.data, isEdition: true, headingId: isTaken ? `${heading.id}-${id}` : id };
  });
  if (!isReworded && errors.length === 0 && questions === undefined) return nodes;
  const answer = heading.answer && { ...heading.answer, errors: [...new Set([...errors, ...page.errors])], questions };
  const content = isReworded ? children : structuredClone([...heading.content]);
  return [{ type: "heading", depth: 3, children: content, data: { headingId: heading.id, answer } }, ...nodes];
}

function toNodes(draft: AnswerDraft, replaced: ReplacedAnswer, baseThen: string | undefined): readonly RootContent[] {
  const { title, body } = draft;
  if ("section" in replaced) return addFormerTitle(body, title || baseThen);
  if (replaced.merge === undefined) return fitUnderHeading(draft, replaced.page);
  return addFormerTitle(fitUnderHeading({ title: "", body }, replaced.page), title || undefined);
}

/** A file is one page, so no heading below its title starts another. */
const toSubheading = (node: RootContent, index: number): RootContent =>
  node.type === "heading" && index > 0 ? { ...node, depth: 4 } : node;

const toSlug = (file: string): string => slugify(posix.parse(file).name);

/** Follows a slug to its answer, even if the base has renamed, merged, or cut it since. */
function findReplacedAnswer(
  slug: string,
  pages: readonly AnswerPage[],
  chapters: readonly Chapter[],
  { dir, vocabulary }: OwnAnswerContext,
): ReplacedAnswer | undefined {
  const toReplacedAnswer = (page: AnswerPage): ReplacedAnswer => ({
    id: `${page.chapter.id}#${page.heading.id}`,
    page,
  });
  const named = pages.find(({ id }) => id === `answers/${slug}`);
  if (named !== undefined) return toReplacedAnswer(named);
  const { releases } = readReleasedAnswers(vocabulary);
  // It may have been in several chapters over the releases.
  const lastHome = vocabulary.merges?.find(({ from }) => from.fragment === slug)?.from.chapter;
  const home = chapters.find(({ id }) =>
    lastHome === undefined ? Object.hasOwn(releases[id] ?? {}, slug) : id === lastHome,
  );
  if (home === undefined) return undefined;
  const merge = findMerge(`${home.id}#${slug}`, chapters, vocabulary);
  if (merge !== undefined) {
    const found = findMergedHeading(merge, chapters);
    const page = pages.find(({ heading }) => heading === found?.block);
    const target = page === undefined ? { section: findFormerSection(home, slug, [home], vocabulary) } : { page };
    return { id: `${home.id}#${slug}`, merge, ...target };
  }
  const successor = findBlock(home, slug, undefined, chapters);
  const page = pages.find(({ heading }) => heading === successor?.block);
  // A heading that kept its ID but has no page is a setup section, or is in the edition's own copy of the chapter.
  if (page === undefined && successor?.block.id === slug) return undefined;
  const hasOwnFile = (file: string): boolean => `answers/${toSlug(file)}` === page?.id;
  if (
    page !== undefined &&
    !dir.listAnswers().some(hasOwnFile) &&
    !isMergedAnswer(home, slug, successor!, chapters, vocabulary)
  )
    return toReplacedAnswer(page);
  return { id: `${home.id}#${slug}`, section: findFormerSection(home, slug, chapters, vocabulary) };
}

function getPinState(pin: string | undefined, currentHash: string | undefined): Override["state"] {
  if (currentHash === undefined) return "base gone";
  if (pin === undefined) return "not tracked";
  return pin === currentHash ? "fits" : "base changed";
}

/** Returns no patches if the file has no text, as when the editor's template is saved unchanged. */
function readOwnAnswer(file: string, replaced: ReplacedAnswer, context: OwnAnswerContext): readonly Patch[] {
  const { plan, dir, base, vocabulary, reader } = context;
  const page = "page" in replaced ? replaced.page : undefined;
  const { merge } = replaced;
  const draft = reader.draftAnswer(dir, file, "page" in replaced ? replaced.page : replaced.section, vocabulary, merge);
  if (draft.body.length === 0) return [];
  const path = dir.resolvePath(file);
  const standIn = reader.unpublished.findStandIn(dir, file);
  const text = standIn ?? dir.read(file);
  // A pin is ASCII, so it can be read even if the rest of the file can't.
  const pin = readBasedOn(standIn === undefined ? text : dir.scan(file));
  const current = page && ignoreNewTitles(pinAnswer([page.heading, ...page.body]), pin, [page.heading]);
  const baseThen = current !== undefined && pin === current.hash ? current.text : base.text(pin);
  const nodes = toNodes(draft, replaced, baseThen);
  for (const root of nodes) visit(root, (node) => void (node.data = { ...node.data, file: path }));
  const { chapter: chapterOfAnswer } = "page" in replaced ? replaced.page : replaced.section;
  const override: Override = {
    edition: plan.title,
    target: "block",
    id: replaced.id,
    action: "replace",
    why: "",
    location: { path, line: 1 },
    file,
    state: getPinState(pin, current?.hash),
    pin,
    baseThen,
    now: current,
    isBasePrivate: base.isPrivate(pin, current, chapterOfAnswer, page ? [page.heading, ...page.body] : []),
    ours: text.trim(),
    ...(merge && page && { movedTo: `${page.chapter.id}#${page.heading.id}`, keepsOriginal: true }),
  };
  const patch = { override, merge, report: (problem: ContentError) => void reader.warnings.push(problem) };
  if ("section" in replaced) {
    const { section } = replaced;
    const placements = merge
      ? placeInFormerChapter(nodes.map(toSubheading), merge, [section.chapter], vocabulary)
      : placePassage(nodes, section, true);
    return placements.map((placement) => ({ ...placement, ...patch }));
  }
  const { chapter, heading, body } = replaced.page;
  const position = { chapter: chapter.id, blockIndex: chapter.blocks.indexOf(heading) };
  if (merge !== undefined) return [{ ...patch, ...position, action: "after", nodes, searchTerms: draft }];
  return [{ ...patch, ...position, action: "replace", answer: coverAnswer(chapter, heading, body), nodes }];
}

/** Reads the files in `answers/`, and reports what became of each. A file that can't be used never stops the build. */
export function readOwnAnswers(chapters: readonly Chapter[], context: OwnAnswerContext): readonly Patch[] {
  const { dir, reader } = context;
  const pages = listAnswerPages({ parts: [{ chapters }] });
  const answers = new Map<string, readonly Patch[]>();
  for (const file of dir.listAnswers()) {
    const path = dir.resolvePath(file);
    const skip = (problem: string, hint: string): void =>
      void reader.warnings.push(new ContentError({ path, line: 1 }, `${problem}, so this file isn't published.`, hint));
    const slug = toSlug(file);
    const replaced = findReplacedAnswer(slug, pages, chapters, context);
    const isReadable = dir.has(file) && dir.getSize(file) <= sizeLimits.page;
    if (isReadable && reader.unpublished.leaveOut(dir, file, replaced && "answer")) continue;
    if (!/\.(?:md|markdown)$/i.test(file)) {
      if (replaced === undefined)
        reader.notices.push(`${path}: The name doesn't end in .md, so this file isn't published.`);
      else skip("The name doesn't end in .md", "Rename it.");
    } else if (replaced === undefined) {
      const problem = `There's no answer at /answers/${slug}/`;
      const slugs = pages.map(({ id }) => posix.basename(id));
      const hint = `${suggestNames(slug, slugs)} To add a new answer, put it in pages/.`;
      // An edition may keep unrelated files here, so only one that's meant as an override fails --strict.
      const isTypo = slugs.some((name) => editDistance(slug, name) <= slug.length / 5);
      if (isTypo || (isReadable && readBasedOn(dir.read(file)) !== undefined)) skip(problem, hint);
      else reader.notices.push(`${path}: ${problem}, so this file isn't published. ${hint}`);
    } else if (!isReadable) {
      skip(`An answer has to be a regular file of up to ${describeLimit(sizeLimits.page)}`, "Put its text here.");
    } else if (answers.has(replaced.id)) {
      skip(`${answers.get(replaced.id)![0]!.override.file} replaces the same answer`, "Combine them.");
    } else {
      const patches = readOwnAnswer(file, replaced, context);
      if (patches.length === 0) skip("The answer is empty", "Add your text, or delete the file.");
      else {
        answers.set(replaced.id, patches);
        if ("page" in replaced && replaced.merge === undefined)
          reader.notices.push(`${path}: This file replaces the answer "${replaced.page.heading.text}"`);
      }
    }
  }
  return [...answers.values()].flat();
}

/** Returns the `basedOn` that a new file for this answer needs. It leaves out the edition's own notes on the answer. */
export function findBasePin({ chapter, heading, body }: AnswerPage, editionTitle: string): string {
  const isPatched = chapter.overrides?.some(({ target, edition }) => target === "block" && edition === editionTitle);
  const base = isPatched ? chapter.baseAnswers?.find(({ anchors }) => anchors[0] === heading.id) : undefined;
  return base?.pin ?? pinAnswer([heading, ...body]).hash;
}
