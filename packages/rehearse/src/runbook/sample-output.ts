// Finds commands that lost their `$ ` prompt, among the lines that a block would skip as sample output.
import type { Rehearsal } from "../rehearsal.ts";
import { quote } from "../sandbox/quote.ts";
import type { Step } from "./read-runbook.ts";

type Operator = Pick<Rehearsal, "type">;

/** An "ambiguous" line works as a command, but is also common as output, such as `yes` or `PGHOST=db1`. */
type LineKind = "command" | "ambiguous" | "output";

/** The text that can come before a command's name, as in `(psql`, `pid=$(psql`, or `PGHOST=db2 psql`. */
const commandPrefix = /^(?:\( *|\w+="?(?:\$\(|`) *|\w+=(?:"[^"]*"|'[^']*'|\S*) +)*/u;

/** Bash can't look up a name that comes from a variable or another command, as in `$REDIS` or `"$(which psql)"`. */
const expansionPattern = /^"?\$[{(A-Za-z_]/u;

/** `> app.log` empties a file. */
const truncationPattern = /^>\|? *\S+$/u;

const assignmentPattern = /^[A-Za-z_]\w*\+?=/u;

/** Splits a line into the commands of its pipeline. `rest` is the text after a command's name. */
function parsePipeline(line: string) {
  return line.split(/(?<!\|)\|(?!\|)/u).map((stage) => {
    const text = stage.trim().replace(commandPrefix, "");
    const word = text.replace(/[\s;&|<>].*/su, "");
    return { text, name: word.replaceAll(/["'\\]/gu, ""), rest: text.slice(word.length) };
  });
}

/** Returns Bash's type for each name, such as "file" or "function", or "" if it doesn't know the name. */
async function lookUpTypes(operator: Operator, names: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const { output } = await operator.type(
    names.map((name, index) => `echo "is:${index}:$(type -t -- ${quote(name)})"`).join("\n"),
  );
  return new Map(names.map((name, index) => [name, new RegExp(`is:${index}:(\\w*)`, "u").exec(output)?.[1] ?? ""]));
}

function classifyLine(line: string, types: ReadonlyMap<string, string>): LineKind {
  if (truncationPattern.test(line)) return "command";
  const stages = parsePipeline(line).map(({ text, name, rest }): LineKind => {
    if (expansionPattern.test(text)) return "command";
    const type = types.get(name);
    if (!type) return "output";
    if (type === "function" || name.includes("/") || rest !== "") return "command";
    // A word such as `done`, or the `[` that starts a JSON array, can't run alone.
    return type === "keyword" || name === "[" ? "output" : "ambiguous";
  });
  if (stages[0] === "command") return "command";
  // A table's header, such as `id | state`, can start with a program's name.
  if (stages.includes("output")) return assignmentPattern.test(line) ? "ambiguous" : "output";
  return stages.includes("command") ? "command" : "ambiguous";
}

/**
 * Decides which of a block's lines run. Once a shell block has a command without a prompt, its prompts don't separate
 * commands from output, so every line runs. A `console` block declares that they do, so that line is only reported.
 */
export async function resolveSampleOutput(operator: Operator, step: Step): Promise<Step> {
  const { sampleOutput = [], script } = step;
  if (sampleOutput.length === 0) return step;
  const names = new Set(sampleOutput.flatMap(parsePipeline).map(({ name }) => name));
  const types = await lookUpTypes(operator, [...names]);
  const findLine = (kind: LineKind) => sampleOutput.find((line) => classifyLine(line, types) === kind);
  const command = findLine("command");
  if (script === undefined) return { ...step, skippedInput: step.skippedInput ?? command };
  if (command !== undefined) return { ...step, code: script };
  return { ...step, skippedInput: step.skippedInput ?? findLine("ambiguous") };
}
