/** Reads the `sh fault` blocks in a team's own incident. These names can change in any release. */
import { toPrintable } from "@fieldbook/kernel/printable";
import type { Code, Nodes } from "mdast";
import { visit } from "unist-util-visit";
import { ContentError } from "../content-error.ts";
import { parseFenceAttributes } from "../parse/fence-attributes.ts";
import type { MarkdownFile } from "./rich-text.ts";
import { isFaultBlock } from "./runbook-steps.ts";

export interface IncidentScript {
  readonly code: string;
  /** The line of the block's opening fence. */
  readonly line: number;
}

/** The scripts aren't safe to print in a terminal. */
export interface IncidentScripts {
  /** The script that breaks the shop. */
  readonly fault: string;
  readonly faultLine: number;
  /** The tables, columns, settings, and other objects that a correct fix may change. */
  readonly mayChange: readonly string[];
  /** The stock incident whose servers the fault breaks. By default, it breaks the plain shop. */
  readonly on?: "checkout" | undefined;
  /** Adds to the healthy system, before the baseline is recorded. */
  readonly setup?: IncidentScript | undefined;
  /** The author's own test of a fix. */
  readonly check?: IncidentScript | undefined;
}

export type ScriptKind = "setup" | "fault" | "check";

interface Block extends IncidentScript {
  readonly kind: ScriptKind;
  readonly options: ReadonlyMap<string, string | undefined>;
}

const markers = ["setup", "check"] as const;

function readBlock(node: Code): Block {
  // The first attribute is the "fault" marker.
  const options = new Map([...parseFenceAttributes(node)].slice(1));
  const block = { code: node.value, line: node.position?.start.line ?? 1, options };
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
  const known = kind === "fault" ? ["may-change", "on"] : [];
  const unknown = [...options.keys()].find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new ContentError(
    { path, line },
    `A ${kind} block has no option "${unknown}".`,
    kind === "fault"
      ? 'Mark it "sh fault setup", "sh fault check", or "sh fault". The last one can take on=checkout, and a list ' +
          "without spaces, as in may-change=orders.id,work_mem."
      : `Mark it "sh fault ${kind}", and nothing more. on= and may-change= go on the block that breaks the shop.`,
  );
}

function readOptionalScript(blocks: readonly Block[], kind: ScriptKind, path: string): IncidentScript | undefined {
  const block = findOnly(blocks, kind, path);
  if (block === undefined) return undefined;
  const { code, line } = block;
  if (code.trim() !== "") return { code, line };
  throw new ContentError({ path, line }, `This ${kind} block is empty.`, "Add its commands, or delete it.");
}

function readMayChange({ line, options }: Block, path: string): readonly string[] {
  const names = (options.get("may-change") ?? "").split(/[\s,]+/u).filter((name) => name !== "");
  if (names.length > 0 || !options.has("may-change")) return names.map(toPrintable);
  const hint = 'It takes a list without spaces, as in "sh fault may-change=orders.id,work_mem".';
  throw new ContentError({ path, line }, "may-change has no names.", hint);
}

function readOn({ line, options }: Block, path: string): IncidentScripts["on"] {
  if (!options.has("on")) return undefined;
  const value = options.get("on") ?? "";
  if (value.toLowerCase() === "checkout") return "checkout";
  const problem = value === "" ? '"on" has no value.' : `A fault can't run on "${toPrintable(value)}".`;
  throw new ContentError({ path, line }, problem, "Write on=checkout, or remove it to break the plain shop.");
}

/**
 * Reads a file's `sh fault` blocks, which can be in any order.
 *
 * @throws ContentError
 */
export function readIncidentScripts(nodes: readonly Code[], path: string): IncidentScripts {
  const blocks = nodes.map(readBlock);
  // This comes first, since a misspelled marker would otherwise be reported as a second fault.
  for (const block of blocks) assertKnownOptions(block, path);
  const fault = findOnly(blocks, "fault", path);
  if (fault === undefined || fault.code.trim() === "") {
    const hint = 'Put the commands that break the shop in a code block marked "sh fault", with a blank line above it.';
    throw new ContentError({ path, line: fault?.line ?? 1 }, "There's no fault to run.", hint);
  }
  return {
    fault: fault.code,
    faultLine: fault.line,
    mayChange: readMayChange(fault, path),
    on: readOn(fault, path),
    setup: readOptionalScript(blocks, "setup", path),
    check: readOptionalScript(blocks, "check", path),
  };
}

const optionalFence = /^[\s>]*(?:`{3,}|~{3,})\s*\w+\s+fault\s+(setup|check)\b/iu;

/** Whether a node is one of the file's scripts that starts on a line, or quotes that line as an example or a comment. */
function accountsFor(node: Nodes, line: number, source: string): boolean {
  const { start, end } = node.position!;
  if (line < start.line || line > end.line) return false;
  if (node.type === "html") return node.value.trimStart().startsWith("<!--");
  if (node.type !== "code") return false;
  const isFenced = source.startsWith("```", start.offset) || source.startsWith("~~~", start.offset);
  return line === start.line ? isFaultBlock(node) : isFenced;
}

/**
 * Rejects a setup or a check that Markdown doesn't read as a script. Skipping it would let a harmful fix pass.
 *
 * @throws ContentError
 */
export function assertNoUnreadScript({ source, tree }: MarkdownFile, path: string): void {
  for (const [index, text] of source.split("\n").entries()) {
    const kind = optionalFence.exec(text)?.[1]?.toLowerCase();
    if (kind === undefined) continue;
    const line = index + 1;
    let isAccountedFor = false;
    visit(tree, (node) => {
      if (node.position !== undefined && accountsFor(node, line, source)) isAccountedFor = true;
    });
    if (isAccountedFor) continue;
    const hint = `Mark it "sh fault ${kind}" with ordinary spaces, don't indent it, and put a blank line above it.`;
    throw new ContentError({ path, line }, `This ${kind} block isn't read as a script, so it would never run.`, hint);
  }
}
