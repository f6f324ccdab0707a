/** Reads an incident that a team wrote as Markdown, such as a postmortem. These names can change in any release. */
import { toPrintable, toSingleLine } from "@fieldbook/kernel/printable";
import type { Code, Nodes, RootContent } from "mdast";
import { basename, dirname } from "node:path";
import { ContentError } from "../content-error.ts";
import { readPageToRun } from "../pages/read-page.ts";
import type { ParsedPage } from "../pages/read-page.ts";
import { listFaultFences } from "../parse/fault-fences.ts";
import { findStrayFault, listCodeBlocks, listHiddenFaults } from "./fault-blocks.ts";
import { readIncidentDir } from "./incident-dir.ts";
import type { BundledFile } from "./incident-dir.ts";
import { assertHasFaultMarker, readIncidentScripts } from "./incident-scripts.ts";
import type { Fault, IncidentScripts, OwnScripts } from "./incident-scripts.ts";
import { findSection, matchSectionTitle } from "./incident-sections.ts";
import type { SectionName } from "./incident-sections.ts";
import { assertSeparate, splitByVariation } from "./incident-variations.ts";
import { reducePage } from "./reduce-page.ts";
import { readRichText } from "./rich-text.ts";
import type { TextBlock } from "./rich-text.ts";
import { isFaultBlock, toText } from "./runbook-steps.ts";

export { formatAlertTitle } from "./alert-title.ts";
export type { Archive } from "./incident-archives.ts";
export type { IncidentScript, ScriptKind } from "./incident-scripts.ts";
export type { TextBlock, TextSpan } from "./rich-text.ts";

/** Everything but the scripts, the files, and an archive's `privateUrl` is safe to print in a terminal. */
export type IncidentFile = IncidentScripts & IncidentContent;

/** An incident with `on=ours`. */
export type OwnIncidentFile = OwnScripts & IncidentContent;

/** A fault, and the text that gives it away. */
interface Variation extends Fault {
  readonly hints: readonly IncidentHint[];
  /** Empty if the file doesn't say. */
  readonly whatHappened: string;
  /** `alert` and `whatHappened` are each one line. These have their paragraphs, lists, and links. */
  readonly richText: RichSections;
}

/** The fields of `Variation` are the first one's, until `selectVariation` picks another. */
interface IncidentContent extends Variation {
  /** Absent if the fault block has no `variation=`. */
  readonly variations?: readonly Variation[];
  /** As the user typed it. */
  readonly path: string;
  readonly title: string;
  readonly alert: string;
  /** The author's description of the system, for the player. */
  readonly briefing?: readonly TextBlock[];
  /** The lines of the `sh fault` blocks that are commented out, if there are any. */
  readonly disabledLines?: readonly number[];
  /** The contents of `filesDir`, sorted by path. Only `loadIncidentFile` reads them. */
  readonly files?: readonly BundledFile[];
  /** For an edition's page or a stock incident: the name that plays it, and the key that a pass is saved under. */
  readonly page?: { readonly name: string; readonly key: string } | undefined;
  /** Set if it's one of the handbook's. That only changes how it's introduced, and never its grade. */
  readonly isStock?: true;
}

type RichSections = Readonly<Record<"alert" | "whatHappened", readonly TextBlock[]>>;

export interface IncidentHint {
  readonly text: string;
  readonly commands: readonly string[];
}

/** Lists the blocks that hold text, such as paragraphs and code, however deeply they're nested. */
function listBlocks(node: Nodes): readonly Nodes[] {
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

/** @param sections The headings that start the sections that we read. */
function readTitle(
  nodes: readonly RootContent[],
  sections: readonly unknown[],
  { frontMatter, path }: ParsedPage,
): string {
  const isTitle = (node: RootContent): boolean =>
    node.type === "heading" &&
    node.depth === 1 &&
    !sections.includes(node) &&
    matchSectionTitle(toText(node))?.match !== "exact";
  const heading = nodes.find(isTitle);
  return toSingleLine(heading === undefined ? frontMatter.title : toText(heading)) || toSingleLine(basename(path));
}

/** Returns the error for a block that's meant as a script, but would never run. */
function findLostScript(page: ParsedPage): ContentError | undefined {
  const hidden = listHiddenFaults(page).find(({ isDisabled }) => !isDisabled);
  if (hidden === undefined) return findStrayFault(page);
  // Its author may have only meant to hide a spoiler.
  return new ContentError(
    { path: page.path, line: hidden.line },
    'This "sh fault" block is in hidden text, so it would never run.',
    "Move it into the visible text, where the page folds it. To disable it, put it between <!-- and -->, each on its own line.",
  );
}

const hasText = (node: RootContent): boolean => joinText(listShownBlocks([node])) !== "";

const readSection = (nodes: readonly RootContent[], name: SectionName): readonly RootContent[] =>
  findSection(nodes, name, hasText)?.nodes ?? [];

/** A variation's hints follow the shared ones, which give less away. Its cause comes before the shared lesson. */
function readVariations(
  faults: readonly Fault[],
  nodes: readonly RootContent[],
  alert: readonly TextBlock[],
  path: string,
): readonly Variation[] {
  const lines = faults.flatMap(({ variation, faultLine }) => (variation === undefined ? [] : faultLine));
  const { shared, own } = splitByVariation(nodes, lines);
  assertSeparate({ shared, own }, path);
  const [sharedHints, sharedCause] = [readHints(readSection(shared, "hints")), readSection(shared, "whatHappened")];
  return faults.map((fault, index) => {
    const cause = [...readSection(own[index] ?? [], "whatHappened"), ...sharedCause];
    return {
      ...fault,
      hints: [...sharedHints, ...readHints(readSection(own[index] ?? [], "hints"))],
      whatHappened: joinText(listShownBlocks(cause)),
      richText: { alert, whatHappened: readRichText(cause) },
    };
  });
}

/** Returns the file with the fault and the text of the variation that a seed selects, by its remainder. */
export const selectVariation = <File extends IncidentFile>(file: File, seed: number): File => ({
  ...file,
  ...file.variations?.[seed % file.variations.length],
});

/** Returns the file once for each variation. */
export const listVariations = <File extends IncidentFile>(file: File): readonly File[] =>
  file.variations?.map((_, seed) => selectVariation(file, seed)) ?? [file];

/**
 * Reads the title, the alert, the briefing, the faults, the hints, and what happened. Everything else is ignored.
 *
 * @throws ContentError
 */
export const parseIncidentFile = (markdown: string, path: string): IncidentFile =>
  readIncident(readPageToRun(markdown, path));

function readIncident(page: ParsedPage): IncidentFile {
  const { path } = page;
  const lost = findLostScript(page);
  if (lost !== undefined) throw lost;
  const blocks = listCodeBlocks(page);
  for (const block of blocks) assertHasFaultMarker(block, path);
  const { faults, ...scripts } = readIncidentScripts(blocks.filter(isFaultBlock), page);
  const disabledLines = listHiddenFaults(page).map(({ line }) => line);
  const nodes = reducePage(page);
  const alert = findSection(nodes, "alert", hasText);
  if (alert === undefined) {
    const hint = 'Add a heading "## Alert" or "## Detection", followed by the text that pages the player.';
    throw new ContentError({ path, line: 1 }, "There's no alert.", hint);
  }
  const hints = findSection(nodes, "hints", hasText);
  const whatHappened = findSection(nodes, "whatHappened", hasText);
  const briefing = readRichText(readSection(nodes, "briefing"));
  const variations = readVariations(faults, nodes, readRichText(alert.nodes), path);
  const first = variations[0]!;
  return {
    path,
    title: readTitle(nodes, [alert.heading, hints?.heading, whatHappened?.heading], page),
    alert: joinText(listShownBlocks(alert.nodes)),
    ...scripts,
    ...first,
    ...(first.variation !== undefined && { variations }),
    ...(briefing.length > 0 && { briefing }),
    ...(disabledLines.length > 0 && { disabledLines }),
  };
}

/** Returns a notice for each block that's commented out, so that a disabled check never goes unnoticed. */
export const describeDisabledBlocks = ({ path, disabledLines = [] }: IncidentFile): readonly string[] =>
  disabledLines.map((line) => `${path}:${line}: This "sh fault" block is commented out, so it doesn't run.`);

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
  if (listFaultFences(markdown).length === 0) return false;
  try {
    const page = readPageToRun(markdown, "");
    return containsFault(page.tree) || findLostScript(page) !== undefined;
  } catch (error) {
    // It can't be read, and `parseIncidentFile` says why.
    if (error instanceof ContentError) return true;
    throw error;
  }
}

/** Returns a page's incident, or `undefined` if `fieldbook rehearse` doesn't accept the file as an incident. */
export function findPlayableIncident(page: ParsedPage): IncidentFile | undefined {
  if (!containsFault(page.tree)) return undefined;
  try {
    return readIncident(page);
  } catch (error) {
    if (error instanceof ContentError) return undefined;
    throw error;
  }
}
