import type { Code, Heading, Image, Paragraph, Root, RootContent } from "mdast";
import { posix } from "node:path";
import { visit } from "unist-util-visit";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { getAnswerFile, parseAnswerFile } from "./answer-file.ts";
import { slugify } from "./block-ids.ts";
import { attachCues } from "./cues.ts";
import { parseFigure } from "./figure.ts";
import { parseAttributes, resolveInline } from "./inline.ts";
import type { Vocabulary } from "./inline.ts";
import { locateNode, readMarkdown } from "./markdown.ts";
import { parseRetiredRecipes, retiredListName } from "./retired-recipes.ts";

type ContainerDirective = Extract<RootContent, { type: "containerDirective" }>;
type LeafDirective = Extract<RootContent, { type: "leafDirective" }>;

/** Languages by file extension, where the two differ. A file without an extension is a shell script. */
const languages = new Map([
  ["", "sh"],
  ["mjs", "js"],
  ["yml", "yaml"],
  ["txt", "text"],
]);

/**
 * Loads a tree's answers, figures, and recipes, and flattens its tabs, in place. Recipes and tabs become ordinary
 * code blocks, so a block keeps its ID, test result, threads, and edition overrides when it moves into one.
 *
 * @throws ContentError
 */
export function resolveAttachments(tree: Root, path: string, chapterId: string, vocabulary: Vocabulary): void {
  tree.children = tree.children.flatMap((node) => expandAttachment(node, path, chapterId, vocabulary));
  tree.children = attachCues(tree.children, path);
  visit(tree, "image", (image) => {
    if (image.data?.figure !== undefined) return;
    const hint = "Give it its own paragraph, outside lists, quotes, and boxes.";
    throw new ContentError(locateNode(image, path), "A figure isn't allowed here.", hint);
  });
}

/**
 * Returns the blocks that a top-level node stands for. A figure is loaded in place.
 *
 * @throws ContentError
 */
export function expandAttachment(
  node: RootContent,
  path: string,
  chapterId: string,
  vocabulary: Vocabulary,
): RootContent[] {
  const { readFile } = vocabulary;
  const dir = posix.dirname(chapterId);
  const location = locateNode(node, path);
  const read = (file: string): { path: string; text: string } => {
    const found = readFile?.(`${dir}/${file}`);
    if (found !== undefined) return found;
    throw new ContentError(location, `The file ${dir}/${file} is missing.`, "Create it, or correct the name.");
  };
  if (isAnswerDirective(node)) return expandAnswer(node, location, chapterId, vocabulary);
  if (node.type === "containerDirective" && node.name === "tabs") return flattenTabs(node, location);
  if (node.type === "leafDirective" && node.name === "recipe") {
    const recipes = `recipes/${posix.basename(chapterId)}`;
    return expandRecipe(node, location, (file) => {
      // An edition's page can still name a file that the handbook has retired.
      const isMissing = readFile?.(`${dir}/${recipes}/${file}`) === undefined;
      const list = isMissing ? readFile?.(`${dir}/${recipes}/${retiredListName}`) : undefined;
      const retired = list && parseRetiredRecipes(list.text, list.path, chapterId).find((item) => item.file === file);
      return retired === undefined ? read(`${recipes}/${file}`) : { text: retired.notice, isRetired: true };
    });
  }
  if (node.type === "leafDirective" && node.name === "runbook") return [expandRunbook(node, location)];
  const [image, other] = node.type === "paragraph" ? node.children : [];
  if (image?.type === "image" && other === undefined) {
    checkImage(image, location);
    const file = read(image.url);
    image.data = { ...image.data, figure: parseFigure(file.text, file.path) };
  }
  return [node];
}

const isAnswerDirective = (node: RootContent): node is LeafDirective & { name: "answer" } =>
  node.type === "leafDirective" && node.name === "answer";

/** Returns an answer's section. Its links are relative to its own file, but its figures and recipes are the chapter's. */
function expandAnswer(
  node: LeafDirective,
  location: SourceLocation,
  chapterId: string,
  vocabulary: Vocabulary,
): RootContent[] {
  const { id: name } = parseAttributes(node, ["id"], location);
  const merge = vocabulary.merges?.find(({ from }) => from.fragment === name);
  // An edition's copy of the chapter may predate the merge. The merged answer is already included elsewhere.
  if (merge?.from.chapter === chapterId) return [];
  const id = merge?.into.fragment ?? name;
  const file = id === slugify(id) ? vocabulary.readHandbookFile?.(getAnswerFile(id)) : undefined;
  if (file === undefined) {
    const hint = "Use the name of a file in the handbook's answers directory, in lowercase and without .md.";
    throw new ContentError(location, `Unknown answer "${id}".`, hint);
  }
  const { section, topic, errors, merged, formerTitle } = parseAnswerFile(file.text, file.path);
  const tree = readMarkdown(section);
  const [heading, ...body] = tree.children as [Heading, ...RootContent[]];
  const nextSection = body.find((child) => isAnswerDirective(child) || (child.type === "heading" && child.depth <= 3));
  if (nextSection !== undefined) {
    const hint = "Use #### for a subheading, and include other answers from the chapter.";
    throw new ContentError(locateNode(nextSection, file.path), "An answer can only have one section.", hint);
  }
  heading.data = { answer: { id, topic, errors, ...(merged && { merged }), ...(formerTitle && { formerTitle }) } };
  resolveInline(tree, file.path, `answers/${id}`, vocabulary);
  tree.children = tree.children.flatMap((child) => expandAttachment(child, file.path, chapterId, vocabulary));
  visit(tree, (child) => void (child.data = { ...child.data, file: file.path }));
  return tree.children;
}

function checkImage({ url, alt }: Image, location: SourceLocation): void {
  const hint = "Write ![What the figure shows.](figures/NAME.svg), with a lowercase name.";
  if (!/^figures\/[a-z0-9-]+\.svg$/u.test(url)) {
    throw new ContentError(location, `The image "${url}" isn't an SVG file in figures/.`, hint);
  }
  if ((alt ?? "").trim() === "") throw new ContentError(location, "The figure has no alt text.", hint);
}

function assertFileNames(names: readonly (string | undefined)[], location: SourceLocation): void {
  const invalid = names.find((name) => name !== undefined && !/^\w[\w.-]*$/u.test(name));
  if (invalid !== undefined) {
    throw new ContentError(location, `Invalid file name "${invalid}".`, "Use a name without spaces or a directory.");
  }
}

/** Returns a runbook's "Basis" paragraph, which links its section to a test or a rehearsal. */
function expandRunbook(node: LeafDirective, location: SourceLocation): Paragraph {
  const { test, rehearsal } = parseAttributes(node, [], location, ["test", "rehearsal"]);
  if (node.children.length === 0) {
    const hint = 'Write ::runbook[What we ran, and what we didn\'t.], and add {test="TEST"} if it has a test.';
    throw new ContentError(location, "The runbook doesn't say whether it was run.", hint);
  }
  assertFileNames([test, rehearsal], location);
  const label: Paragraph["children"] = [
    { type: "strong", children: [{ type: "text", value: "Basis:" }] },
    { type: "text", value: " " },
  ];
  return {
    type: "paragraph",
    children: [...label, ...node.children],
    position: node.position,
    data: { runbook: { test, rehearsal } },
  };
}

/** Returns a recipe's description as a paragraph, followed by its file as a code block. */
function expandRecipe(
  node: LeafDirective,
  location: SourceLocation,
  read: (file: string) => { text: string; isRetired?: true },
): RootContent[] {
  const { file, test, untested } = parseAttributes(node, ["file"], location, ["test", "untested"]);
  const hint = 'Write ::recipe[What it does and what it assumes.]{file="NAME" test="TEST"}, or untested="reason".';
  if (node.children.length === 0) throw new ContentError(location, "The recipe has no description.", hint);
  if ((test === undefined) === (untested === undefined)) {
    throw new ContentError(location, 'A recipe needs exactly one of "test" and "untested".', hint);
  }
  assertFileNames([file, test], location);
  const { text, isRetired } = read(file);
  const reason = isRetired ? "the handbook has retired this file, and its first lines say what replaced it" : untested;
  const extension = posix.extname(file).slice(1);
  const { position, children } = node;
  const code: Code = {
    type: "code",
    lang: languages.get(extension) ?? extension,
    meta: `file=${file} ${reason === undefined ? `test=${test}` : `untested="${reason.replaceAll('"', "'")}"`}`,
    value: text.replaceAll("\r\n", "\n").replace(/\n$/u, ""),
    position,
    data: { recipe: "file" },
  };
  return [{ type: "paragraph", children, position, data: { recipe: "description" } }, code];
}

function flattenTabs({ children }: ContainerDirective, location: SourceLocation): RootContent[] {
  if (children.length < 2 || children.some((child) => child.type !== "code" || !child.lang)) {
    const hint = "Put two or more code blocks between :::tabs and :::, each with a language, and nothing else.";
    throw new ContentError(location, "Tabs can only contain code blocks.", hint);
  }
  for (const child of children) child.data = { ...child.data, tabGroup: `${location.path}:${location.line}` };
  return children;
}
