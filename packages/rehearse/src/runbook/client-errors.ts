// Notices a server's error that its client printed, but didn't turn into an exit status.
import { stripVTControlCharacters } from "node:util";
import { parse } from "unbash";
import type { SyntaxNode } from "unbash";
import { listChildren } from "../shell-syntax.ts";

/** By default, redis-cli exits with 0 after any error reply, and psql does after an error in its input. */
const clients = [
  {
    commands: ["redis-cli", "valkey-cli"],
    error:
      /^(?:\(error\) )?((?:ERR|WRONGTYPE|NOAUTH|WRONGPASS|NOPERM|OOM|READONLY|MISCONF|NOSCRIPT|EXECABORT|MOVED|CROSSSLOT) .*)/mu,
  },
  { commands: ["psql"], error: /^(?:psql:\S+ )?(ERROR: {2}.*|(?:error: )?invalid command \\.*)/mu },
];

const fallbacks = new Set([":", "true", "echo", "printf", "continue", "break"]);

/** Whether a command after `||` lets the step go on. `|| exit 1` and `|| echo 'STOP: no'` mean that the error matters. */
const isFallback = (node: SyntaxNode): boolean =>
  node.type === "Command" &&
  fallbacks.has(node.name?.value ?? "") &&
  !node.args.some(({ text }) => text.includes("STOP:"));

const listSubstitutions = (node: SyntaxNode): readonly SyntaxNode[] =>
  node.type === "CommandExpansion" ? [node] : listChildren(node).flatMap(listSubstitutions);

/** Lists a node's children, except for conditions, negated commands, and commands with a fallback. */
function listRequiredChildren(node: SyntaxNode): readonly SyntaxNode[] {
  if (node.type === "Pipeline" && node.prefixes.some(({ type }) => type === "Negation")) return [];
  if (node.type === "AndOr") {
    const last = node.commands.findLastIndex((next, index) => node.operators[index - 1] === "||" && isFallback(next));
    if (last === -1) return node.commands;
    // A fallback's message is only text, but a command substitution in it still runs.
    return [...listSubstitutions(node.commands[last]!), ...node.commands.slice(last + 1)];
  }
  const children = listChildren(node);
  return "clause" in node ? children.filter((child) => child !== node.clause) : children;
}

/** Lists the names in the commands that have to succeed. Arguments count too, as in `ssh db1 'psql -f a.sql'`. */
function listRequiredNames(node: SyntaxNode): readonly string[] {
  const children = listRequiredChildren(node);
  const names = children.flatMap(listRequiredNames);
  if (node.type === "ParameterExpansion") return [node.parameter, ...names];
  return children.length === 0 && "text" in node ? (node.text.match(/\w(?:[\w-]|::)*/gu) ?? []) : names;
}

/** Prints the shell's functions, variables, and aliases, for `findClientError`. */
export const printDefinitions = "declare -f; declare -p; alias";

/** Returns the name in `NAME () { … }`, `declare -x NAME=…`, or `alias NAME=…`. */
function findDefinedName(node: SyntaxNode): string | undefined {
  if (node.type === "Function") return node.name.value;
  return node.type === "Command" ? node.args.at(-1)?.text.split("=", 1)[0] : undefined;
}

/** Returns the commands and every name that leads to one, such as `sql` after `sql() { $PSQL "$@"; }` and `PSQL=psql`. */
function findCallers(commands: readonly string[], printed: string): ReadonlySet<string> {
  const definitions = parse(printed).commands.map(({ command }) => ({
    name: findDefinedName(command),
    uses: listRequiredNames(command),
  }));
  const callers = new Set(commands);
  // The loop also visits the names that it adds.
  for (const callee of callers) {
    for (const { name, uses } of definitions) if (name !== undefined && uses.includes(callee)) callers.add(name);
  }
  return callers;
}

/**
 * Returns the first server error in a step's output, if one of the step's required commands names that server's client.
 * Otherwise it returns `undefined`, since the error may come from an optional command, or from a printed log.
 *
 * @param readDefinitions Returns the output of `printDefinitions` in the step's shell.
 */
export async function findClientError(
  code: string,
  output: string,
  readDefinitions: () => Promise<string>,
): Promise<string | undefined> {
  const plain = stripVTControlCharacters(output);
  for (const { commands, error } of clients) {
    const message = error.exec(plain)?.[1];
    if (message === undefined) continue;
    const callers = findCallers(commands, await readDefinitions());
    if (listRequiredNames(parse(code)).some((name) => callers.has(name))) return message;
  }
  return undefined;
}
