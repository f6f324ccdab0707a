/** Reads the `sh fault` blocks in a team's own incident. These names can change in any release. */
import type { Code } from "mdast";
import { ContentError } from "../content-error.ts";
import type { ParsedPage } from "../pages/read-page.ts";
import { listFenceAttributes } from "../parse/fence-attributes.ts";
import { readArchives } from "./incident-archives.ts";
import type { Archive } from "./incident-archives.ts";
import {
  commonOptionNames,
  ownOptionNames,
  readDataLoss,
  readDifficulty,
  readLesson,
  readMayChange,
  readName,
  readOn,
  readOwnOptions,
  readVariationName,
  variationOptionNames,
} from "./incident-options.ts";
import type { OwnOptions } from "./incident-options.ts";
import { getLine, isArchivesBlock, isFaultBlock, shellLanguages } from "./runbook-steps.ts";
import type { Difficulty } from "./runbook-steps.ts";

export interface IncidentScript {
  readonly code: string;
  /** The line of the block's opening fence. */
  readonly line: number;
}

/** One way to break the system. */
export interface Fault {
  /** Absent if the file has no variations. */
  readonly variation?: string | undefined;
  /** The script that breaks the system. */
  readonly fault: string;
  readonly faultLine: number;
  /** The tables, columns, settings, services, and other objects that a correct fix may change. */
  readonly mayChange: readonly string[];
  /** Whether the author declared that no fix can restore the acknowledged data that the fault removes. */
  readonly isLossPermanent: boolean;
}

interface CommonScripts {
  /** Each block as it's written, from the word "fault" on its opening line to the end of its script. */
  readonly blockTexts: readonly string[];
  /** The page or section that teaches the idea, as `fieldbook docs` takes it. */
  readonly lesson?: string | undefined;
  readonly difficulty?: Difficulty | undefined;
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
  /** Every line of the archives block, for any CPU. */
  readonly archives?: readonly Archive[] | undefined;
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

/** Returns the fault blocks: either one, or one for each variation. The first has the options for the whole file. */
function findFaultBlocks(blocks: readonly Block[], path: string): readonly [Block, ...Block[]] {
  const [first, ...others] = blocks.filter(({ kind }) => kind === "fault");
  const empty = [first, ...others].find((block) => block?.code.trim() === "");
  if (first === undefined || empty !== undefined) {
    const hint =
      'Put the commands that break the system in a code block marked "sh fault", with a blank line above it.';
    throw new ContentError({ path, line: empty?.line ?? 1 }, "There's no fault to run.", hint);
  }
  for (const { line, options } of others) {
    if (!options.has("variation") || !first.options.has("variation")) {
      const hint = `Move its commands into the one on line ${first.line}. If they're different causes of the same alert, add variation=NAME to each.`;
      throw new ContentError({ path, line }, "This is a second fault block.", hint);
    }
    const option = [...options.keys()].find((name) => !variationOptionNames.includes(name));
    if (option === undefined) continue;
    const hint = `It applies to every variation, so only write it on line ${first.line}.`;
    throw new ContentError({ path, line }, `${option}= goes on the first fault block.`, hint);
  }
  return [first, ...others];
}

function readFaults(blocks: readonly Block[], on: string | undefined, path: string): readonly Fault[] {
  const lines = new Map<string | undefined, number>();
  return blocks.map(({ code, line, options }) => {
    const fence = { path, line, options };
    const variation = readVariationName(fence);
    if (lines.has(variation)) {
      const problem = `The block on line ${lines.get(variation)} already has variation=${variation}.`;
      throw new ContentError({ path, line }, problem, "Give each variation a different name.");
    }
    lines.set(variation, line);
    const isLossPermanent = readDataLoss(fence, on);
    return { variation, fault: code, faultLine: line, mayChange: readMayChange(fence), isLossPermanent };
  });
}

function assertKnownOptions({ kind, line, options }: Block, path: string): void {
  const known = kind === "fault" ? [...commonOptionNames, ...ownOptionNames] : [];
  const unknown = [...options.keys()].find((name) => !known.includes(name));
  if (unknown === undefined) return;
  if (/^archives?$/iu.test(unknown)) {
    const hint = 'List them in a separate block marked "text fault archives".';
    throw new ContentError({ path, line }, "Archives don't go in a script's block.", hint);
  }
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
  { line }: Block,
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
  for (const block of stored === undefined ? blocks : []) {
    const option = ["within", "data-loss"].find((name) => block.options.has(name));
    if (option === undefined) continue;
    const hint = 'It only applies to stored IDs. Add a block marked "sh fault stored", or remove it.';
    throw new ContentError({ path, line: block.line }, `${option}= needs a stored block.`, hint);
  }
  return { setup, request, stored };
}

function findArchivesBlock(nodes: readonly Code[], on: string | undefined, path: string): Code | undefined {
  const [block, second] = nodes.filter(isArchivesBlock);
  if (block === undefined) return undefined;
  const location = { path, line: getLine(block) };
  if (second !== undefined) {
    const hint = `Move its lines into the one on line ${location.line}.`;
    throw new ContentError({ path, line: getLine(second) }, "This is a second archives block.", hint);
  }
  if (listFenceAttributes(block).length > 2) {
    const hint = 'Mark it "text fault archives", and nothing more. arch= goes on an archive\'s own line.';
    throw new ContentError(location, "An archives block has no options.", hint);
  }
  if (on === "ours") return block;
  const hint = "To run your own system, write on=ours on the fault's block. Otherwise, delete this block.";
  throw new ContentError(location, "An archives block needs on=ours.", hint);
}

/**
 * Reads a file's `sh fault` blocks and its archives block, which can be in any order.
 *
 * @throws ContentError
 */
export function readIncidentScripts(
  nodes: readonly Code[],
  page: Pick<ParsedPage, "path" | "body">,
): IncidentScripts & { readonly faults: readonly Fault[] } {
  const { path } = page;
  const blocks = nodes.filter((node) => !isArchivesBlock(node)).map((node) => readBlock(node, path));
  // This comes first, since a misspelled marker would otherwise be reported as a second fault.
  for (const block of blocks) assertKnownOptions(block, path);
  const faultBlocks = findFaultBlocks(blocks, path);
  const [fault] = faultBlocks;
  const fence = { path, line: fault.line, options: fault.options };
  const on = readOn(fence);
  const common = {
    faults: readFaults(faultBlocks, on, path),
    blockTexts: nodes.map(({ meta, value }) => `${meta}\n${value}`),
    name: readName(fence),
    lesson: readLesson(fence),
    difficulty: readDifficulty(fence),
    check: readOptionalScript(blocks, "check", path),
  };
  const archivesBlock = findArchivesBlock(nodes, on, path);
  if (on === "ours") {
    const archives = archivesBlock && readArchives(archivesBlock, page);
    return { ...common, on, ...readOwnOptions(fence), ...readOwnBlocks(blocks, fault, path), archives };
  }
  assertNothingOfOurs(blocks, fault, path);
  return { ...common, on, setup: readOptionalScript(blocks, "setup", path) };
}

/** Rejects `sh check`, `sh fualt check`, or `sh faultcheck` where its author meant `sh fault check`. */
export function assertHasFaultMarker(node: Code, path: string): void {
  if (isFaultBlock(node) || !shellLanguages.has(node.lang?.toLowerCase() ?? "")) return;
  const words = listFenceAttributes(node).flatMap(([name, value]) => (value === undefined ? name.toLowerCase() : []));
  const kind = markers.find((marker) => words.some((word) => word.replace(/^fault/u, "") === marker));
  if (kind === undefined) return;
  throw new ContentError(
    { path, line: node.position?.start.line ?? 1 },
    `This ${kind} block's marker doesn't start with the word "fault", so it would never run.`,
    `Mark it "sh fault ${kind}". If it's only an example, mark it "sh".`,
  );
}
