// Finds the syntax errors in blocks, without running them.
import { listVariations } from "@fieldbook/content/incident-file";
import type { IncidentFile, IncidentScript, ScriptKind } from "@fieldbook/content/incident-file";
import { FileError } from "@fieldbook/kernel";
import { toSingleLine } from "@fieldbook/kernel/printable";
import { spawnSync } from "node:child_process";
import { parseSites } from "./sites.ts";

/** The user's environment is left out, because `BASH_ENV` would run a file, and a locale would translate the errors. */
const runBash = (args: readonly string[], input = "") =>
  spawnSync("bash", ["--norc", ...args], { input, encoding: "utf8", env: { PATH: process.env["PATH"] } });

let hasBash: boolean | undefined;

/** Whether this machine has Bash 5. The 3.2 that comes with macOS would reject scripts that the sandbox runs. */
export const canCheckSyntax = (): boolean => (hasBash ??= runBash(["-c", "((BASH_VERSINFO >= 5))"]).status === 0);

export interface BashError {
  /** The line in the code, from 1. */
  readonly line: number;
  readonly message: string;
  /** Bash only warns about a here-document that never ends, which swallows the rest of the code. */
  readonly isWarning: boolean;
}

/** Returns the first problem that Bash finds in some code, without running it. */
export function findBashError(code: string): BashError | undefined {
  if (!canCheckSyntax()) return undefined;
  const { status, stderr } = runBash(["-O", "extglob", "-n"], code);
  const [, line, warning, message = ""] = /: line (\d+): (warning: )?(.*)/u.exec(stderr) ?? [];
  if (line === undefined) return undefined;
  // An error at the end of the input is reported one line past it.
  const lastLine = code.split("\n").length;
  const text = warning === undefined ? toSingleLine(message) : message.replace(/ at line \d+/u, "");
  return { line: Math.min(Number(line), lastLine), message: text, isWarning: warning !== undefined && status === 0 };
}

function findBlockError(kind: ScriptKind, { code, line }: IncidentScript, path: string): FileError | undefined {
  const error = findBashError(code);
  // A fault may have a here-document that never ends, but the other blocks are rejected.
  if (error === undefined || (kind === "fault" && error.isWarning)) return undefined;
  const problem = `The ${kind} block has a syntax error (${error.message}).`;
  return new FileError({ path, line: line + error.line }, problem, "Fix it so that Bash can read the block.");
}

/** A check that can't be watched for ignored failures never gets a verdict. */
function findUnwatchableCheck({ code, line }: IncidentScript, path: string): FileError | undefined {
  if (parseSites(code) !== undefined) return undefined;
  const problem = "The check block has syntax that we can't follow.";
  return new FileError({ path, line }, problem, "Write it with simpler commands.");
}

/** Returns at most one error for each block, in the file's order. Without `canCheckSyntax`, it misses most of them. */
export function findSyntaxErrors(file: IncidentFile): readonly FileError[] {
  const own = file.on === "ours" ? file : undefined;
  const scripts: readonly (readonly [ScriptKind, IncidentScript | undefined])[] = [
    ["setup", file.setup],
    ["request", own?.request],
    ["stored", own?.stored],
    ...listVariations(file).map(({ fault, faultLine }) => ["fault", { code: fault, line: faultLine }] as const),
    ["check", file.check],
  ];
  return scripts
    .flatMap(([kind, script]) => {
      if (script === undefined) return [];
      const error = findBlockError(kind, script, file.path);
      return error ?? (kind === "check" ? findUnwatchableCheck(script, file.path) : undefined) ?? [];
    })
    .toSorted((a, b) => a.line - b.line);
}
