// Notices a server's error that its client printed, but didn't turn into an exit status.
import { stripVTControlCharacters } from "node:util";

/** By default, redis-cli exits with 0 after any error reply, and psql does after an error in its input. */
const clients = [
  {
    command: /\b(?:redis|valkey)-cli\b/u,
    error:
      /^(?:\(error\) )?((?:ERR|WRONGTYPE|NOAUTH|WRONGPASS|NOPERM|OOM|READONLY|MISCONF|NOSCRIPT|EXECABORT|MOVED|CROSSSLOT) .*)/mu,
  },
  { command: /\bpsql\b/u, error: /^(?:psql:\S+ )?(ERROR: {2}.*|(?:error: )?invalid command \\.*)/mu },
];

/** As with `set -e`, a command that's a condition is allowed to fail. A comment doesn't run at all. */
const mayFailPattern = /\|\||^\s*(?:#|!|(?:if|elif|while|until)\s)/u;

/** Returns the first error from a client that the step runs, unless the step only uses that client as a condition. */
export function findClientError(code: string, output: string): string | undefined {
  const lines = code.split(/(?<!\\)\n/u).filter((line) => !mayFailPattern.test(line));
  const plain = stripVTControlCharacters(output);
  return clients
    .filter(({ command }) => lines.some((line) => command.test(line)))
    .map(({ error }) => error.exec(plain)?.[1])
    .find((error) => error !== undefined);
}
