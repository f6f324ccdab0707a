/** An edition's `answers/SLUG.md` replaces the answer at `/answers/SLUG/`, with no entry in `edition.yaml`. */
import { editDistance } from "@fieldbook/kernel";
import { suggestNames } from "@fieldbook/schema";
import type { RootContent } from "mdast";
import { posix } from "node:path";
import { visit } from "unist-util-visit";
import { listAnswerPages } from "../answers/answer-pages.ts";
import type { AnswerPage } from "../answers/answer-pages.ts";
import type { Chapter } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { AnswerDraft, PageReader } from "../pages/draft-page.ts";
import { describeLimit, sizeLimits } from "../pages/page-files.ts";
import { isUnpublished } from "../pages/unpublished.ts";
import { slugify } from "../parse/block-ids.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { isKnownId } from "../parse/former-ids.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { BaseTexts } from "./base-texts.ts";
import { readBasedOn } from "./based-on.ts";
import type { EditionDir } from "./edition-dir.ts";
import type { EditionPlan } from "./edition-file.ts";
import type { Override } from "./override.ts";
import { pinAnswer } from "./pins.ts";

export interface OwnAnswer {
  /** The base's answer. */
  readonly page: AnswerPage;
  readonly nodes: readonly RootContent[];
  readonly override: Override;
}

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

/** Returns `undefined` if the file has no text, as when the editor's template is saved unchanged. */
function readOwnAnswer(file: string, page: AnswerPage, context: OwnAnswerContext): OwnAnswer | undefined {
  const { plan, dir, base, vocabulary, reader } = context;
  const draft = reader.draftAnswer(dir, file, page, vocabulary);
  if (draft.body.length === 0) return undefined;
  const path = dir.resolvePath(file);
  const nodes = fitUnderHeading(draft, page);
  for (const root of nodes) visit(root, (node) => void (node.data = { ...node.data, file: path }));
  const text = dir.read(file);
  const pin = readBasedOn(text);
  const current = pinAnswer([page.heading, ...page.body]);
  const override: Override = {
    edition: plan.title,
    target: "block",
    id: `${page.chapter.id}#${page.heading.id}`,
    action: "replace",
    why: "",
    place: { path, line: 1 },
    file,
    state: pin === undefined ? "not tracked" : pin === current.hash ? "fits" : "base changed",
    pin,
    baseThen: pin === current.hash ? current.text : base.text(pin),
    now: current,
    ours: text.trim(),
  };
  return { page, nodes, override };
}

/** Reads the files in `answers/`, and reports what became of each. A file that can't be used never stops the build. */
export function readOwnAnswers(chapters: readonly Chapter[], context: OwnAnswerContext): readonly OwnAnswer[] {
  const { dir, reader } = context;
  const pages = listAnswerPages({ parts: [{ chapters }] });
  const answers = new Map<AnswerPage, OwnAnswer>();
  for (const file of dir.listAnswers()) {
    const path = dir.resolvePath(file);
    const skip = (problem: string, hint: string): void =>
      void reader.warnings.push(new ContentError({ path, line: 1 }, `${problem}, so this file isn't published.`, hint));
    const slug = slugify(posix.parse(file).name);
    const page = pages.find(({ id }) => id === `answers/${slug}`);
    const isReadable = dir.has(file) && dir.getSize(file) <= sizeLimits.page;
    if (isReadable && isUnpublished(dir, file)) reader.unpublished.set(path, file);
    else if (!/\.(?:md|markdown)$/i.test(file)) {
      if (page === undefined)
        reader.notices.push(`${path}: The name doesn't end in .md, so this file isn't published.`);
      else skip("The name doesn't end in .md", "Rename it.");
    } else if (page === undefined) {
      const problem = `There's no answer at /answers/${slug}/`;
      const slugs = pages.map(({ id }) => posix.basename(id));
      const hint = `${suggestNames(slug, slugs)} To add a new answer, put it in pages/.`;
      // An edition may keep unrelated files here, so only one that's meant as an override fails --strict.
      const isTypo = slugs.some((name) => editDistance(slug, name) <= slug.length / 5);
      if (isTypo || (isReadable && readBasedOn(dir.read(file)) !== undefined)) skip(problem, hint);
      else reader.notices.push(`${path}: ${problem}, so this file isn't published. ${hint}`);
    } else if (!isReadable) {
      skip(`An answer has to be a regular file of up to ${describeLimit(sizeLimits.page)}`, "Put its text here.");
    } else if (answers.has(page)) {
      skip(`${answers.get(page)!.override.file} replaces the same answer`, "Combine them.");
    } else {
      const answer = readOwnAnswer(file, page, context);
      if (answer === undefined) skip("The answer is empty", "Add your text, or delete the file.");
      else {
        answers.set(page, answer);
        reader.notices.push(`${path}: This file replaces the answer "${page.heading.text}"`);
      }
    }
  }
  return [...answers.values()];
}

/** Returns the `basedOn` that a new file for this answer needs. It leaves out the edition's own notes on the answer. */
export function findBasePin({ chapter, heading, body }: AnswerPage, editionTitle: string): string {
  const isPatched = chapter.overrides?.some(({ target, edition }) => target === "block" && edition === editionTitle);
  const base = isPatched ? chapter.baseAnswers?.find(({ anchors }) => anchors[0] === heading.id) : undefined;
  return base?.pin ?? pinAnswer([heading, ...body]).hash;
}
