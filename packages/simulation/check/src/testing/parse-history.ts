import type { History, Operation, Value } from "../history.ts";

/**
 * Parses a compact test history with one operation per line: process, operation, and times.
 *
 *     0  write 1      1..2
 *     1  read -> 1    3..4
 *     2  cas 1 2      3..      (never returns)
 *     0  write 3      5..6 failed
 *     1  a: put 5     7..8     (with a key)
 */
export function parseHistory(notation: string): History {
  return notation
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .map(parseOperation)
    .sort((a, b) => a.called - b.called);
}

const linePattern = /^(\d+)\s+(?:(\w+):\s+)?(\w+)\s*(.*?)\s+(\d+)\.\.(\d*)\s*(failed)?$/;

function parseOperation(text: string): Operation {
  const match = linePattern.exec(text);
  if (match === null) throw new Error(`Can't parse "${text}".`);
  const [, process, key, f = "", rest = "", called, returned, failed] = match;
  const [input = "", output] = rest.split("->").map((part) => part.trim());
  const inputs = input === "" ? [] : input.split(" ").map(parseValue);
  const outcome = failed === undefined ? (returned === "" ? "open" : "ok") : "fail";
  return {
    process: Number(process),
    f,
    ...(key === undefined ? {} : { key }),
    input: inputs.length > 1 ? inputs : (inputs[0] ?? null),
    output: output === undefined ? undefined : parseValue(output),
    called: Number(called),
    returned: returned === "" ? Infinity : Number(returned),
    outcome,
  };
}

const parseValue = (text: string): Value => {
  if (text === "null") return null;
  return /^-?\d+$/.test(text) ? Number(text) : text;
};
