/** Reads a page that an edition wrote. Unlike a chapter of the book, it can be any GitHub-flavored Markdown. */
import type { Heading, Image, Link, Nodes, Root, RootContent, Text } from "mdast";
import { posix } from "node:path";
import { SKIP, visit } from "unist-util-visit";
import type { AnswerPage } from "../answers/answer-pages.ts";
import { ContentError } from "../content-error.ts";
import { removeCopiedEvidence } from "../editions/copied-evidence.ts";
import { findDirectoryOwner } from "../editions/directory-owners.ts";
import type { DirectoryOwners } from "../editions/directory-owners.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { expandAttachment } from "../parse/attachments.ts";
import { BlockIds, slugify } from "../parse/block-ids.ts";
import { hashContent, toCanonicalText } from "../parse/canonical-text.ts";
import type { Merge } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { ChapterDraft } from "../parse/parse-chapter.ts";
import { IncidentFinder } from "../runbook-tests/find-incident.ts";
import { readRunbookTest } from "../runbook-tests/runbook-test.ts";
import type { RunbookTest } from "../runbook-tests/runbook-test.ts";
import { labelIfUntested } from "../runbook-tests/untested-label.ts";
import { checkCodeAttributes, readCodeCaption } from "./code-attributes.ts";
import { authorIdPrefix } from "./embedded-html.ts";
import { reportHiddenText } from "./hidden-text.ts";
import { hashControls, listNamedBlocks } from "./page-controls.ts";
import { resolveDirectives, toChapterId } from "./page-directives.ts";
import type { DirectiveContext } from "./page-directives.ts";
import { isAbsoluteUrl, PageFiles } from "./page-files.ts";
import { htmlElement, PageSource, rewriteNodes } from "./page-source.ts";
import { toTitle } from "./page-title.ts";
import { readPageIncident } from "./read-page-incident.ts";
import { readPage } from "./read-page.ts";
import { UnpublishedFiles } from "./unpublished.ts";
import { describeUnclearMark } from "./withheld.ts";
import { compareRendered } from "./compare-rendered.ts";
import type { PageFacts } from "./page-front-matter.ts";

/** What a page needs from the other pages, and offers them. Links are resolved once every page has been read. */
export interface PageLinks {
  readonly id: string;
  readonly source: PageSource;
  readonly dir: EditionDir;
  readonly facts: PageFacts;
  /** A hash of the file. */
  readonly hash: string;
  /** A hash of the parts of the file that affect other files. */
  readonly controls: string;
  readonly hasDiagrams: boolean;
  readonly links: readonly Link[];
  /** The paragraphs that its links name, by ID. */
  readonly namedBlocks: readonly string[];
  /** The link targets that aren't blocks: the title, nested headings, and HTML anchors. IDs by name. */
  readonly anchors: ReadonlyMap<string, string>;
}

export interface AnswerDraft extends Pick<ChapterDraft["frontMatter"], "title" | "errors" | "questions"> {
  readonly body: readonly RootContent[];
}

export interface LinkSource extends Omit<PageLinks, "facts" | "hash" | "controls" | "hasDiagrams"> {
  /** The chapter that an answer was written for, which differs from `id` if it was merged into another's. */
  readonly home?: string;
}

/** Everything that reading the pages of an edition and its bases collects. */
export class PageReader {
  readonly warnings: ContentError[] = [];
  readonly notices: string[] = [];
  readonly files = new PageFiles(this.notices);
  /** By page ID. A later edition's page replaces an earlier one. */
  readonly pages = new Map<string, PageLinks>();
  readonly unpublished = new UnpublishedFiles(this.warnings);
  /** The files in `answers/`. Each has its chapter's ID. */
  readonly answers: LinkSource[] = [];
  /** The tests of the files that have `testedBy`, by their paths for messages. */
  readonly tests = new Map<string, RunbookTest>();
  /** The paths, for messages, of the edition's files that pages include. */
  readonly included = new Set<string>();
  /** The paths, for messages, of the pages that are read as if they only had front matter. */
  readonly skippedBodies = new Set<string>();
  hasDiagrams = false;
  owners: DirectoryOwners = new Map();
  /** The `company` and `owner` of this edition and its bases. */
  readonly companies: readonly string[];
  readonly #bookDir: string;
  readonly #incidentFinders = new Map<EditionDir, IncidentFinder>();

  constructor(companies: readonly string[], bookDir: string) {
    this.companies = companies;
    this.#bookDir = bookDir;
  }

  /** @param fallbackTitle For a page with no title in its front matter or its first heading. */
  draft(dir: EditionDir, file: string, id: string, vocabulary: Vocabulary, fallbackTitle?: string): ChapterDraft {
    const { tree, context, frontMatter, facts, original, incident, hasDiagrams } = this.#parse(
      dir,
      file,
      toChapterId(file),
      vocabulary,
    );
    const { source } = context;
    const anchors = new Map<string, string>();
    const name = fallbackTitle || toTitle(file.replace(/(?:\/(?:readme|_?index))?\.\w+$/i, ""));
    const heading = takeTitle(tree, frontMatter.title, anchors);
    resolveDirectives(tree, context);
    const copy = { chapter: { id }, vocabulary, path: source.path, notices: this.notices, companies: this.companies };
    // An answer that the page includes is still our text, from our file.
    tree.children = tree.children.flatMap((node) =>
      node.data?.file === undefined ? removeCopiedEvidence(node, copy) : node,
    );
    const links = collectTargets(tree, anchors);
    const hashes = { hash: hashContent("page", original), controls: hashControls(original) };
    const namedBlocks = listNamedBlocks(links);
    this.pages.set(id, { id, source, dir, facts, ...hashes, hasDiagrams, links, namedBlocks, anchors });
    const title = frontMatter.title || heading || name;
    const summary = frontMatter.summary || findSummary(tree) || title;
    return {
      id,
      path: source.path,
      frontMatter: { ...frontMatter, title, summary, ...(incident !== undefined && { incident }) },
      nodes: tree.children.map((node) => ({ node })),
      isEditionPage: true,
    };
  }

  /** Reads a file in `answers/`, whose text goes into the answer's chapter. The title is empty if it has none. */
  draftAnswer(
    dir: EditionDir,
    file: string,
    { chapter, heading }: Pick<AnswerPage, "chapter"> & Partial<AnswerPage>,
    vocabulary: Vocabulary,
    merge?: Merge,
  ): AnswerDraft {
    // Its recipes, figures, and anchors are those of the chapter that it was written for.
    const home = merge?.from.chapter ?? chapter.id;
    const { tree, context, frontMatter } = this.#parse(dir, file, home, vocabulary);
    const [first] = tree.children;
    const text = first?.type === "heading" ? toCanonicalText(first) : undefined;
    const title = frontMatter.title || (first?.type === "heading" && first.depth === 1 ? text! : "");
    if (text === title || (text !== undefined && text === heading?.text)) tree.children.shift();
    resolveDirectives(tree, context);
    const copy = {
      chapter: { id: home, blocks: chapter.blocks },
      vocabulary,
      path: context.source.path,
      notices: this.notices,
      companies: this.companies,
    };
    tree.children = tree.children.flatMap((node) => removeCopiedEvidence(node, copy));
    const anchors = new Map<string, string>();
    const links = collectTargets(tree, anchors);
    const namedBlocks = listNamedBlocks(links);
    this.answers.push({ id: chapter.id, home, source: context.source, dir, links, namedBlocks, anchors });
    return { title, body: tree.children, errors: frontMatter.errors, questions: frontMatter.questions };
  }

  #parse(dir: EditionDir, file: string, chapterId: string, vocabulary: Vocabulary) {
    const source = new PageSource(file, dir.resolvePath(file), this.warnings);
    const original = this.unpublished.findStandIn(dir, file) ?? dir.readToHash(file);
    const isSkipped = this.skippedBodies.has(source.path);
    const page = readPage(original, source, {
      directoryOwner: findDirectoryOwner(this.owners, file),
      skipsBody: isSkipped,
    });
    const { frontMatter, facts, body, visible, tree, unclearMark } = page;
    if (unclearMark !== undefined)
      this.warnings.push(describeUnclearMark(unclearMark, source.path, "the page is withheld"));
    const { text } = page.parsed;
    const incident = readPageIncident(page, file);
    reportHiddenText(visible.spans, { path: source.path, line: 1 }, this);
    const context = { source, dir, vocabulary, chapterId, text };
    tree.children = tree.children.map((node) => readFigure(node, context));
    let hasDiagrams = false;
    rewriteNodes(tree, (node, parent) => {
      adaptNode(node);
      if (node.type === "image") readImageTheme(node, parent);
      if (node.type === "text") checkText(node, parent, source);
      if (node.data?.isDiagram === true) hasDiagrams = true;
      if (node.type === "code") checkCodeAttributes(node, source);
      if (node.type === "code") return [...readCodeCaption(node), node];
      return [node.type === "image" ? this.#readImage(node, context, parent.type === "link") : node];
    });
    source.reuse(["comparison", body, page.literalMarks, tree], () => compareRendered(page, source));
    this.hasDiagrams ||= hasDiagrams;
    markFullSizeImages(tree);
    const test =
      isSkipped || unclearMark !== undefined
        ? undefined
        : readRunbookTest(this.#getIncidentFinder(dir), file, original);
    if (test !== undefined) {
      this.tests.set(source.path, test);
      rewriteNodes(tree, (node) => (node.type === "code" ? [...labelIfUntested(node, test), node] : [node]));
    }
    this.warnings.push(...(test?.problems ?? []));
    return { tree, context, frontMatter, facts, original, incident, hasDiagrams };
  }

  #getIncidentFinder(dir: EditionDir): IncidentFinder {
    const finder = this.#incidentFinders.get(dir) ?? new IncidentFinder(dir, this.#bookDir);
    this.#incidentFinders.set(dir, finder);
    return finder;
  }

  #readImage(image: Image, { source, dir }: DirectiveContext, isInLink: boolean): RootContent {
    const { url, position } = image;
    if (image.data?.figure !== undefined || /^data:image\//i.test(url)) return image;
    const label: RootContent = { type: "text", value: image.alt || posix.basename(url), position };
    if (isAbsoluteUrl(url)) {
      source.warn(image, `The image "${url}" is on another site, so it's shown as a link.`, "Copy it into pages/.");
      return isInLink ? label : { type: "link", url, children: [label], position };
    }
    const result = this.files.publish(url, source.file, dir, "image");
    if ("url" in result) return { ...image, url: result.url, data: { ...image.data, imageFile: result.path } };
    source.warn(image, `The image "${url}" ${result.problem}.`, result.hint);
    return { ...htmlElement("span", { className: ["missing-image"] }, [label]), position };
  }
}

/** An SVG in the handbook's own dialect follows the theme. Any other is an ordinary image. */
function readFigure(node: RootContent, { source, vocabulary, chapterId }: DirectiveContext): RootContent {
  const [image] = node.type === "paragraph" ? node.children : [];
  if (image?.type !== "image" || !image.url.startsWith("figures/")) return node;
  try {
    expandAttachment(node, source.path, chapterId, vocabulary);
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
  }
  return node;
}

/** Reads the URL fragment that limits an image to one theme, as GitHub and Material for MkDocs write it. */
function readImageTheme(image: Image, parent: Nodes): void {
  const urls = parent.type === "link" ? [image.url, parent.url] : [image.url];
  const theme = (["light", "dark"] as const).find((name) =>
    urls.some((url) => url.endsWith(`#gh-${name}-mode-only`) || url.endsWith(`#only-${name}`)),
  );
  if (theme === undefined) return;
  image.data = { ...image.data, theme };
  // Otherwise, the other theme would have an empty link.
  if (parent.type === "link" && parent.children.length === 1)
    parent.data = { ...parent.data, hProperties: { ...parent.data?.hProperties, dataOnlyTheme: theme } };
}

/** Marks the images that don't already respond to a click. An SVG is inlined, so it has no file to open. */
function markFullSizeImages(tree: Root): void {
  visit(tree, (node) => {
    const isClickable =
      node.type === "htmlElement" ? /^(?:a|summary|picture)$/.test(node.tagName) : node.type === "link";
    if (node.type === "image" && node.data?.imageFile !== undefined && node.url.startsWith("/"))
      node.data.opensFullSize = true;
    return isClickable ? SKIP : undefined;
  });
}

const mistypedDirective = /(?:^|\n)(?::(?=incident|claim)|:{2,3}) *([a-z]+) *[[{]/;
/** MkDocs's attributes, as in `[text](url){:target="_blank"}`. */
const attributeList = /^\{: *[^{}]{1,200}\}/;

/** Reports text that was probably meant as syntax, and drops another tool's attributes after a link or an image. */
function checkText(node: Text, parent: Nodes, source: PageSource): void {
  const siblings: readonly Nodes[] = "children" in parent && attributeList.test(node.value) ? parent.children : [];
  const previous = siblings[siblings.indexOf(node) - 1];
  if (previous?.type === "link" || previous?.type === "image") node.value = node.value.replace(attributeList, "");
  const name = mistypedDirective.exec(node.value)?.[1];
  if (name !== undefined) {
    const hint = `Write it on its own line, with straight quotes and no spaces before [ or {, as in ::incident{graph="shop.yaml"}.`;
    source.warn(node, `This "${name}" directive can't be read, so it's shown as text.`, hint);
  }
  if (/\]\([^()\n]{0,200} [^()\n]{0,200}\.(?:png|jpe?g|gif|svg|webp|md|pdf)\)/i.test(node.value)) {
    source.warn(node, "A path with a space is shown as text.", "Put it in angle brackets, as in (<My Shot.png>).");
  }
}

function adaptNode(node: RootContent): void {
  if (node.type === "htmlElement" && node.tagName === "details") node.properties["className"] = ["print-expanded"];
  if (node.type === "code" && node.lang === "mermaid") node.data = { ...node.data, isDiagram: true };
  if (node.type === "listItem" && node.checked === true) node.data = { ...node.data, hProperties: { dataChecked: "" } };
}

/** Removes the heading that's the page's title, and fits the others under it. Returns its text. */
function takeTitle(tree: Root, title: string, anchors: Map<string, string>): string | undefined {
  const headings: Heading[] = [];
  visit(tree, "heading", (heading) => void headings.push(heading));
  const [first] = headings;
  const text = first?.depth === 1 && tree.children.includes(first) ? toCanonicalText(first) : undefined;
  const isTitle = text !== undefined && text !== "" && (title === "" || title === text);
  if (isTitle) {
    // A logo or a badge in the title stays on the page.
    const images = first!.children.filter(
      (node) => node.type === "image" || (node.type === "link" && node.children[0]?.type === "image"),
    );
    const rest: RootContent[] =
      images.length === 0 ? [] : [{ type: "paragraph", children: images, position: first!.position }];
    tree.children.splice(tree.children.indexOf(headings.shift()!), 1, ...rest);
    anchors.set(text, "_top");
    visit(first!, "htmlElement", ({ properties: { id } }) => {
      if (typeof id === "string") anchors.set(id.replace(authorIdPrefix, ""), "_top");
    });
  }
  const shift = headings.some(({ depth }) => depth === 1) ? 1 : 0;
  for (const heading of headings) {
    heading.depth = Math.min(4, heading.depth + shift) as Heading["depth"];
    heading.data = { ...heading.data, isEdition: true };
  }
  return isTitle ? text : undefined;
}

/** Returns the page's links, and records the anchors inside its blocks. */
function collectTargets(tree: Root, anchors: Map<string, string>): readonly Link[] {
  const links: Link[] = [];
  const ids = new BlockIds();
  visit(tree, (node, _, parent) => {
    if (node.type === "link") links.push(node);
    if (node.type === "heading" && parent !== tree) {
      const text = toCanonicalText(node);
      const id = ids.take(authorIdPrefix + slugify(text));
      node.data = { ...node.data, hProperties: { id } };
      if (!anchors.has(text)) anchors.set(text, id);
      return;
    }
    const id = (node.type === "htmlElement" ? node.properties : node.data?.hProperties)?.["id"];
    if (typeof id === "string") anchors.set(id.replace(authorIdPrefix, ""), id);
  });
  return links;
}

const maxSummaryLength = 200;

function findSummary({ children }: Root): string | undefined {
  const paragraph = children.find(
    (node) => node.type === "paragraph" && node.children.some(({ type }) => type === "text"),
  );
  const text = paragraph && toCanonicalText(paragraph).replaceAll("\n", " ").slice(0, maxSummaryLength);
  return text && (/^.*?[.!?](?= |$)/.exec(text)?.[0] ?? text);
}
