// Notices a server's error that its client printed, but didn't turn into an exit status.
import { stripVTControlCharacters } from "node:util";

/** By default, redis-cli exits with 0 after any error reply, and psql does after an error in its input. */
const clients = [
  {
    commands: ["redis-cli", "valkey-cli"],
    error:
      /^(?:\(error\) )?((?:ERR|WRONGTYPE|NOAUTH|WRONGPASS|NOPERM|OOM|READONLY|MISCONF|NOSCRIPT|EXECABORT|MOVED|CROSSSLOT) .*)/mu,
  },
  { commands: ["psql"], error: /^(?:psql:\S+ )?(ERROR: {2}.*|(?:error: )?invalid command \\.*)/mu },
];

/**
 * A comment, a condition, or a command with a fallback, as in `|| true`. Other uses of `||` don't count, because
 * `|| exit 1` means that the error matters, and SQL joins strings with it.
 */
const mayFailPattern =
  /^\s*(?:#|!|(?:if|elif|while|until)\s)|\|\|\s*(?::|(?:true|echo|printf|continue|break|psql|redis-cli|valkey-cli)\b)/u;

/** Whether the code uses one of the names on a line that isn't allowed to fail. */
function dependsOn(code: string, names: readonly string[]): boolean {
  return code
    .split(/(?<!\\)\n/u)
    .filter((line) => !mayFailPattern.test(line))
    .some((line) => line.split(/[^\w-]+/u).some((word) => names.includes(word)));
}

/** Prints the shell's functions, variables, and aliases, for `findClientError`. */
export const printDefinitions = "declare -f; declare -p; alias";

const definitionStart = /^(?:([\w-]+) \(\) $|(?:declare -\S+|alias) ([\w-]+)=)/gmu;

/** Adds every name that leads to one of the commands, such as `sql` after `sql() { $PSQL "$@"; }` and `PSQL=psql`. */
function listCallers(commands: readonly string[], definitions: string): readonly string[] {
  const starts = [...definitions.matchAll(definitionStart)];
  const names = [...commands];
  // The loop also visits the names that it adds.
  for (const callee of names) {
    for (const [index, start] of starts.entries()) {
      const name = start[1] ?? start[2]!;
      const body = definitions.slice(start.index, starts[index + 1]?.index);
      if (!names.includes(name) && dependsOn(body, [callee])) names.push(name);
    }
  }
  return names;
}

/**
 * Returns the first error from a client that the step depends on. A step that only prints a log can have the same lines.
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
    if (message !== undefined && dependsOn(code, listCallers(commands, await readDefinitions()))) return message;
  }
  return undefined;
}
