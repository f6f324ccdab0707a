/** Reads the `sh fault` blocks in a team's own incident. These names can change in any release. */
import type { Code, Nodes } from "mdast";
import { visit } from "unist-util-visit";
import type { Span } from "../anchors/sentences.ts";
import { ContentError } from "../content-error.ts";
import { removeHiddenText } from "../pages/hidden-text.ts";
import { listFenceAttributes } from "../parse/fence-attributes.ts";
import { readMarkdown } from "../parse/markdown.ts";
import {
  commonOptionNames,
  ownOptionNames,
  readMayChange,
  readName,
  readOn,
  readOwnOptions,
} from "./incident-options.ts";
import type { OwnOptions } from "./incident-options.ts";
import type { MarkdownFile } from "./rich-text.ts";
import { isFaultBlock, shellLanguages } from "./runbook-steps.ts";

export interface IncidentScript {
  readonly code: string;
  /** The line of the block's opening fence. */
  readonly line: number;
}

interface CommonScripts {
  /** The script that breaks the system. */
  readonly fault: string;
  readonly faultLine: number;
  /** The tables, columns, settings, services, and other objects that a correct fix may change. */
  readonly mayChange: readonly string[];
  /** The service's name, as it would start a sentence. */
  readonly name?: string | undefined;
  /** Adds to the healthy system, before the baseline is recorded. */
  readonly setup?: IncidentScript | undefined;
  /** The author's own test of a fix. */
  readonly check?: IncidentScript | undefined;
}

interface StockScripts extends CommonScripts {
  /** The stock incident whose servers the fault breaks. By default, it breaks the plain shop. */
  readonly on?: "checkout" | undefined;
}

/** An incident that brings its own system to an empty sandbox. */
export interface OwnScripts extends CommonScripts, OwnOptions {
  readonly on: "ours";
  readonly setup: IncidentScript;
  /** Sends one customer's request, with a new `$ID`. Exiting with 0 acknowledges it. */
  readonly request: IncidentScript;
  /** Prints the IDs that the system has finished and kept. */
  readonly stored?: IncidentScript | undefined;
}

/** The scripts aren't safe to print in a terminal. */
export type IncidentScripts = StockScripts | OwnScripts;

const markers = ["setup", "request", "stored", "check"] as const;

export type ScriptKind = "fault" | (typeof markers)[number];

interface Block extends IncidentScript {
  readonly kind: ScriptKind;
  readonly options: ReadonlyMap<string, string | undefined>;
}

function readBlock(node: Code, path: string): Block {
  const line = node.position?.start.line ?? 1;
  const options = new Map<string, string | undefined>();
  // The first attribute is the "fault" marker.
  for (const [name, value] of listFenceAttributes(node).slice(1)) {
    if (options.get(name) !== undefined) {
      const hint = "Write it once. In a list, separate the names with commas.";
      throw new ContentError({ path, line }, `This block has ${name}= twice.`, hint);
    }
    options.set(name, value);
  }
  const block = { code: node.value, line, options };
  for (const [name, value] of options) {
    const kind = markers.find((marker) => marker === name.toLowerCase());
    if (kind === undefined || value !== undefined) continue;
    options.delete(name);
    return { ...block, kind };
  }
  return { ...block, kind: "fault" };
}

function findOnly(blocks: readonly Block[], kind: ScriptKind, path: string): Block | undefined {
  const [first, second] = blocks.filter((block) => block.kind === kind);
  if (first === undefined || second === undefined) return first;
  const hint = `Move its commands into the one on line ${first.line}.`;
  throw new ContentError({ path, line: second.line }, `This is a second ${kind} block.`, hint);
}

function assertKnownOptions({ kind, line, options }: Block, path: string): void {
  const known = kind === "fault" ? [...commonOptionNames, ...ownOptionNames] : [];
  const unknown = [...options.keys()].find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new ContentError(
    { path, line },
    `A ${kind} block has no option "${unknown}".`,
    kind === "fault"
      ? `Mark it ${markers.map((marker) => `"sh fault ${marker}"`).join(", ")}, or "sh fault". The last one can take ` +
          `${known.map((name) => `${name}=`).join(", ")}. Write lists without spaces, and put a name in double quotes.`
      : `Mark it "sh fault ${kind}", and nothing more. Options go on the block that breaks the system.`,
  );
}

function readOptionalScript(blocks: readonly Block[], kind: ScriptKind, path: string): IncidentScript | undefined {
  const block = findOnly(blocks, kind, path);
  if (block === undefined) return undefined;
  const { code, line } = block;
  if (code.trim() !== "") return { code, line };
  throw new ContentError({ path, line }, `This ${kind} block is empty.`, "Add its commands, or delete it.");
}

/** Rejects the parts of `on=ours` in a file that doesn't have it, where they would be ignored. */
function assertNothingOfOurs(blocks: readonly Block[], fault: Block, path: string): void {
  const fix = `To run your own system, write on=ours on line ${fault.line}.`;
  const option = ownOptionNames.find((name) => fault.options.has(name));
  if (option !== undefined) {
    throw new ContentError({ path, line: fault.line }, `${option}= needs on=ours.`, `${fix} Otherwise, remove it.`);
  }
  const block = blocks.find(({ kind }) => kind === "request" || kind === "stored");
  if (block === undefined) return;
  const hint = `${fix} Otherwise, delete this block, since the shop has its own customers.`;
  throw new ContentError({ path, line: block.line }, `A ${block.kind} block needs on=ours.`, hint);
}

function readOwnBlocks(
  blocks: readonly Block[],
  { line, options }: Block,
  path: string,
): Pick<OwnScripts, "setup" | "request" | "stored"> {
  const readRequired = (kind: ScriptKind, purpose: string): IncidentScript => {
    const script = readOptionalScript(blocks, kind, path);
    if (script !== undefined) return script;
    const hint = `Add a block marked "sh fault ${kind}" that ${purpose}, with a blank line above it.`;
    throw new ContentError({ path, line }, `on=ours needs a ${kind} block.`, hint);
  };
  const setup = readRequired("setup", "starts your programs as services");
  const request = readRequired("request", "sends one customer's request");
  const stored = readOptionalScript(blocks, "stored", path);
  const option = ["within", "data-loss"].find((name) => options.has(name));
  if (stored !== undefined || option === undefined) return { setup, request, stored };
  const hint = 'It only applies to stored IDs. Add a block marked "sh fault stored", or remove it.';
  throw new ContentError({ path, line }, `${option}= needs a stored block.`, hint);
}

/**
 * Reads a file's `sh fault` blocks, which can be in any order.
 *
 * @throws ContentError
 */
export function readIncidentScripts(nodes: readonly Code[], path: string): IncidentScripts {
  const blocks = nodes.map((node) => readBlock(node, path));
  // This comes first, since a misspelled marker would otherwise be reported as a second fault.
  for (const block of blocks) assertKnownOptions(block, path);
  const fault = findOnly(blocks, "fault", path);
  if (fault === undefined || fault.code.trim() === "") {
    const hint =
      'Put the commands that break the system in a code block marked "sh fault", with a blank line above it.';
    throw new ContentError({ path, line: fault?.line ?? 1 }, "There's no fault to run.", hint);
  }
  const fence = { path, line: fault.line, options: fault.options };
  const on = readOn(fence);
  const common = {
    fault: fault.code,
    faultLine: fault.line,
    mayChange: readMayChange(fence),
    name: readName(fence),
    check: readOptionalScript(blocks, "check", path),
  };
  if (on === "ours") return { ...common, on, ...readOwnOptions(fence), ...readOwnBlocks(blocks, fault, path) };
  assertNothingOfOurs(blocks, fault, path);
  return { ...common, on, setup: readOptionalScript(blocks, "setup", path) };
}

const optionalFence = new RegExp(String.raw`^[\s>]*(?:\x60{3,}|~{3,})\s*\w+\s+fault\s+(${markers.join("|")})\b`, "iu");

const isComment = (node: Nodes): boolean => node.type === "html" && node.value.trimStart().startsWith("<!--");

/** Whether a node is one of the file's scripts that starts on a line, or quotes that line as an example or a comment. */
function accountsFor(node: Nodes, line: number, source: string): boolean {
  const { start, end } = node.position!;
  if (line < start.line || line > end.line) return false;
  if (node.type !== "code") return isComment(node);
  const isFenced = source.startsWith("```", start.offset) || source.startsWith("~~~", start.offset);
  return line === start.line ? isFaultBlock(node) : isFenced;
}

function isAccountedFor(line: number, { source, tree }: MarkdownFile): boolean {
  let result = false;
  visit(tree, (node) => {
    if (node.position !== undefined && accountsFor(node, line, source)) result = true;
  });
  return result;
}

const anyFence = /^[\s>]*(?:`{3,}|~{3,})\s*\w+\s+fault(?:\s*$|\s+[\w-]+=)/iu;

/** Whether a line looks like a script's fence, but Markdown reads it as something else, such as indented code. */
export const hasUnreadScript = (file: MarkdownFile): boolean =>
  file.source
    .split("\n")
    .some((text, index) => (anyFence.test(text) || optionalFence.test(text)) && !isAccountedFor(index + 1, file));

/** Rejects `sh check`, `sh fualt check`, or `sh fault-check` where its author meant `sh fault check`. */
function assertHasFaultMarker(node: Code, path: string): void {
  if (isFaultBlock(node) || !shellLanguages.has(node.lang?.toLowerCase() ?? "")) return;
  const words = listFenceAttributes(node).flatMap(([name, value]) => (value === undefined ? name.toLowerCase() : []));
  const kind = markers.find((marker) => words.some((word) => word.replace(/^fault[^a-z]?/u, "") === marker));
  if (kind === undefined) return;
  throw new ContentError(
    { path, line: node.position?.start.line ?? 1 },
    `This ${kind} block's marker doesn't start with the word "fault", so it would never run.`,
    `Mark it "sh fault ${kind}". If it's only an example, mark it "sh".`,
  );
}

/**
 * Rejects a block, such as a check, that Markdown doesn't read as a script. Skipping it would let a harmful fix pass.
 *
 * @throws ContentError
 */
export function assertNoUnreadScript(file: MarkdownFile, path: string): void {
  visit(file.tree, "code", (node) => assertHasFaultMarker(node, path));
  for (const [index, text] of file.source.split("\n").entries()) {
    const kind = optionalFence.exec(text)?.[1]?.toLowerCase();
    if (kind === undefined) continue;
    const line = index + 1;
    if (isAccountedFor(line, file)) continue;
    const hint = `Mark it "sh fault ${kind}" with ordinary spaces, don't indent it, and put a blank line above it.`;
    throw new ContentError({ path, line }, `This ${kind} block isn't read as a script, so it would never run.`, hint);
  }
}

const contains = ({ start, end }: Span, offset: number): boolean => offset >= start && offset < end;

/** An opening fence anywhere in a line, since Markdown doesn't read one that's right below a tag. It skips code spans. */
const faultFence = new RegExp(
  String.raw`(?:\x60{3}|~{3})[^\S\n]*\w+[^\S\n]+fault(?:[^\S\n]*|[^\S\n]+(?:${markers.join("|")}|[\w-]+=)[^\x60\n]*)$`,
  "gimu",
);

/**
 * Returns the line of a script that's in hidden text, unless Markdown reads it as part of a closed HTML comment. For
 * example, a stray "<!--" in a sentence hides everything up to the next "-->", but doesn't disable the scripts there.
 */
export function findHiddenScript(markdown: string): number | undefined {
  const spans = removeHiddenText(markdown).spans.filter(({ start, end }) =>
    /```|~~~/u.test(markdown.slice(start, end)),
  );
  if (spans.length === 0) return undefined;
  const scripts: number[] = [];
  const comments: Span[] = [];
  visit(readMarkdown(markdown), (node) => {
    const span = { start: node.position?.start.offset ?? 0, end: node.position?.end.offset ?? 0 };
    if (node.type === "code" && isFaultBlock(node)) scripts.push(span.start);
    if (isComment(node)) comments.push(span);
  });
  const fences = [...markdown.matchAll(faultFence)].map(({ index }) => index);
  const liveFences = fences.filter((offset) => !comments.some((comment) => contains(comment, offset)));
  for (const span of spans) {
    let unreadFences = span.isStandard ? [] : liveFences;
    if (span.isUnclosed) unreadFences = fences;
    const offset = [...scripts, ...unreadFences].find((candidate) => contains(span, candidate));
    if (offset !== undefined) return markdown.slice(0, offset).split("\n").length;
  }
  return undefined;
}

/**
 * Rejects a script in hidden text. Its author may have only meant to hide a spoiler, and skipping a check would let a
 * harmful fix pass. An HTML comment is the way to disable a block.
 *
 * @throws ContentError
 */
export function assertNoHiddenScript(markdown: string, path: string): void {
  const line = findHiddenScript(markdown);
  if (line === undefined) return;
  throw new ContentError(
    { path, line },
    'This "sh fault" block is in hidden text, so it would never run.',
    "Move it into the visible text, where the page folds it, or remove a stray <!-- above it. " +
      "To disable it, put it between <!-- and -->, each on its own line, with a blank line above the comment.",
  );
}
