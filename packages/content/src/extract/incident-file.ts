/** Reads an incident that a team wrote as Markdown, such as a postmortem. These names can change in any release. */
import { toPrintable, toSingleLine } from "@fieldbook/kernel/printable";
import type { Code, Nodes, RootContent } from "mdast";
import { basename, dirname } from "node:path";
import { parseLooseYaml } from "../yaml-data.ts";
import { ContentError } from "../content-error.ts";
import { removeHiddenText } from "../pages/hidden-text.ts";
import { readWithinLimits } from "../pages/page-limits.ts";
import { repairHeadingSpace } from "../parse/heading-space.ts";
import { readMarkdown } from "../parse/markdown.ts";
import { readIncidentDir } from "./incident-dir.ts";
import type { BundledFile } from "./incident-dir.ts";
import {
  assertNoHiddenScript,
  assertNoUnreadScript,
  findHiddenScript,
  hasUnreadScript,
  readIncidentScripts,
} from "./incident-scripts.ts";
import type { IncidentScripts, OwnScripts } from "./incident-scripts.ts";
import { findSection, matchSectionTitle } from "./incident-sections.ts";
import { reduceDirectives } from "./reduce-directives.ts";
import { readRichText } from "./rich-text.ts";
import type { MarkdownFile, TextBlock } from "./rich-text.ts";
import { isFaultBlock, toText } from "./runbook-steps.ts";

export { formatAlertTitle } from "./alert-title.ts";
export type { IncidentScript, ScriptKind } from "./incident-scripts.ts";
export type { TextBlock, TextSpan } from "./rich-text.ts";

/** Everything but the scripts and the files is safe to print in a terminal. */
export type IncidentFile = IncidentScripts & IncidentContent;

/** An incident with `on=ours`. */
export type OwnIncidentFile = OwnScripts & IncidentContent;

interface IncidentContent {
  /** As the user typed it. */
  readonly path: string;
  readonly title: string;
  readonly alert: string;
  readonly hints: readonly IncidentHint[];
  /** Empty if the file doesn't say. */
  readonly whatHappened: string;
  /** `alert` and `whatHappened` are each one line. These have their paragraphs, lists, and links. */
  readonly richText: RichSections;
  /** The contents of `filesDir`, sorted by path. Only `loadIncidentFile` reads them. */
  readonly files?: readonly BundledFile[];
  /** Set if the file is an edition's page: the name that plays it, and the key that a person's pass is saved under. */
  readonly page?: { readonly name: string; readonly key: string } | undefined;
}

type RichSections = Readonly<Record<"alert" | "whatHappened", readonly TextBlock[]>>;

export interface IncidentHint {
  readonly text: string;
  readonly commands: readonly string[];
}

/** Lists the blocks that hold text, such as paragraphs and code, however deeply they're nested. */
function listBlocks(node: Nodes): readonly Nodes[] {
  if (node.type === "html") return [];
  const isLeaf = ["paragraph", "heading", "tableCell"].includes(node.type);
  return "children" in node && !isLeaf ? node.children.flatMap(listBlocks) : [node];
}

const isFault = (node: Nodes): node is Code => node.type === "code" && isFaultBlock(node);

export const containsFault = (node: Nodes): boolean => listBlocks(node).some(isFault);

const listShownBlocks = (nodes: readonly Nodes[]): readonly Nodes[] =>
  nodes.flatMap(listBlocks).filter((block) => !isFault(block));

const joinText = (blocks: readonly Nodes[]): string => toSingleLine(blocks.map(toText).join(" "));

/** Each list item or paragraph is a hint. A code block belongs to the text before it. */
function readHints(nodes: readonly RootContent[]): readonly IncidentHint[] {
  const groups: Nodes[][] = [];
  for (const node of nodes.filter(({ type }) => type !== "heading")) {
    const last = groups.at(-1);
    if (node.type === "list") groups.push(...node.children.map((item) => [item]));
    else if (node.type === "code" && last !== undefined) last.push(node);
    else groups.push([node]);
  }
  return groups
    .map(listShownBlocks)
    .map((blocks) => ({
      text: joinText(blocks.filter(({ type }) => type !== "code")),
      commands: blocks
        .filter(({ type }) => type === "code")
        .map((block) => toText(block).replaceAll(/[^\n\t]+/gu, toPrintable)),
    }))
    .filter(({ text, commands }) => text !== "" || commands.length > 0);
}

const frontMatterPattern = /^---\n(.*?\n)---\n/su;

/** Removes the text that the file's page doesn't show, apart from its line breaks. */
const blankHiddenText = (text: string): string =>
  removeHiddenText(text).spans.reduceRight(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(start, end).replaceAll(/[^\n]/gu, "") + rest.slice(end),
    text,
  );

const blankFrontMatter = (text: string): string =>
  text.replace(frontMatterPattern, (block) => block.replaceAll(/./gu, ""));

/** Parses a file. Blank lines replace its front matter and hidden text, so that line numbers stay the same. */
function readBody(text: string): MarkdownFile {
  const body = blankHiddenText(blankFrontMatter(text));
  const tree = readMarkdown(body);
  const lines = body.split("\n");
  // A script's comments start with "#" too, so only paragraphs are repaired.
  for (const { type, position } of tree.children) {
    if (type !== "paragraph" || position === undefined) continue;
    for (let line = position.start.line; line <= position.end.line; line += 1) {
      lines[line - 1] = repairHeadingSpace(lines[line - 1]!);
    }
  }
  const source = lines.join("\n");
  return { source, tree: source === body ? tree : readMarkdown(source) };
}

/** @param sections The headings that start the sections that we read. */
function readTitle(nodes: readonly RootContent[], sections: readonly unknown[], text: string, path: string): string {
  const isTitle = (node: RootContent): boolean =>
    node.type === "heading" &&
    node.depth === 1 &&
    !sections.includes(node) &&
    matchSectionTitle(toText(node))?.match !== "exact";
  const heading = nodes.find(isTitle);
  const frontMatter = frontMatterPattern.exec(text)?.[1] ?? "";
  const title: unknown = heading === undefined ? parseLooseYaml(frontMatter, path).get("title") : toText(heading);
  return toSingleLine(typeof title === "string" ? title : "") || toSingleLine(basename(path));
}

/**
 * Reads the title, the alert, the fault, the hints, and what happened. Everything else is ignored.
 *
 * @throws ContentError
 */
export function parseIncidentFile(markdown: string, path: string): IncidentFile {
  const text = markdown.replaceAll(/\r\n?/gu, "\n");
  return readWithinLimits(text, path, () => readIncident(text, path));
}

function readIncident(text: string, path: string): IncidentFile {
  assertNoHiddenScript(blankFrontMatter(text), path);
  const file = readBody(text);
  reduceDirectives(file);
  const nodes = file.tree.children;
  const scripts = readIncidentScripts(nodes.flatMap(listBlocks).filter(isFault), path);
  assertNoUnreadScript(file, path);
  const hasText = (node: RootContent): boolean => joinText(listShownBlocks([node])) !== "";
  const alert = findSection(nodes, "alert", hasText);
  if (alert === undefined) {
    const hint = 'Add a heading "## Alert" or "## Detection", followed by the text that pages the player.';
    throw new ContentError({ path, line: 1 }, "There's no alert.", hint);
  }
  const hints = findSection(nodes, "hints", hasText);
  const whatHappened = findSection(nodes, "whatHappened", hasText);
  return {
    path,
    title: readTitle(nodes, [alert.heading, hints?.heading, whatHappened?.heading], text, path),
    alert: joinText(listShownBlocks(alert.nodes)),
    ...scripts,
    hints: readHints(hints?.nodes ?? []),
    whatHappened: joinText(listShownBlocks(whatHappened?.nodes ?? [])),
    richText: { alert: readRichText(alert.nodes, file), whatHappened: readRichText(whatHappened?.nodes ?? [], file) },
  };
}

/**
 * Parses an incident, and reads the directory that its `files=` names. The result is plain JSON, and has everything
 * that a rehearsal needs.
 *
 * @param path The name that messages use.
 * @param diskPath The file that `markdown` came from.
 * @throws ContentError
 */
export function loadIncidentFile(markdown: string, path: string, diskPath = path): IncidentFile {
  const file = parseIncidentFile(markdown, path);
  if (file.on !== "ours" || file.filesDir === undefined) return file;
  return { ...file, files: readIncidentDir(dirname(diskPath), file.filesDir, { path, line: file.faultLine }) };
}

/** Whether a file is meant to be an incident, even a broken one. A script that's only quoted as an example doesn't count. */
export function hasIncidentScript(markdown: string): boolean {
  // Most pages never have to be parsed.
  if (!/(?:```|~~~).*\sfault\b/iu.test(markdown)) return false;
  const text = markdown.replaceAll(/\r\n?/gu, "\n");
  try {
    return readWithinLimits(text, "", () => {
      const file = readBody(text);
      return (
        containsFault(file.tree) || hasUnreadScript(file) || findHiddenScript(blankFrontMatter(text)) !== undefined
      );
    });
  } catch (error) {
    // It's over a limit, which `parseIncidentFile` reports with the file's name.
    if (error instanceof ContentError) return true;
    throw error;
  }
}

/** Returns a file's alert, or `undefined` if `fieldbook rehearse` doesn't accept the file as an incident. */
export function findPlayableAlert(markdown: string, path: string): string | undefined {
  try {
    return parseIncidentFile(markdown, path).alert;
  } catch (error) {
    if (error instanceof ContentError) return undefined;
    throw error;
  }
}
