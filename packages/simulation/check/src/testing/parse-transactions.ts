import type { Value } from "../history.ts";
import type { Step, Transaction } from "../transaction.ts";

/**
 * Parses one transaction per line, in the consistency map's notation: process, steps, and times. "r(x)–" finds x empty,
 * and "c(x)0" counts the keys that start with x.
 *
 *     0  r(x)– w(x)1   1..4
 *     1  w(x)2         2..3  aborted
 */
export const parseTransactions = (notation: string): readonly Transaction[] =>
  notation
    .trim()
    .split("\n")
    .map((text) => {
      const match = /^\s*(\d+)\s+(.+?)\s+(\d+)\.\.(\d+)\s*(aborted)?$/.exec(text);
      if (match === null) throw new Error(`Can't parse "${text}".`);
      const [, process, steps = "", called, returned, aborted] = match;
      return {
        process: Number(process),
        called: Number(called),
        returned: Number(returned),
        steps: steps.split(" ").map(parseStep),
        ...(aborted === undefined ? {} : { aborted: true }),
      };
    });

const stepKinds = { r: "read", w: "write", c: "count" } as const;

function parseStep(text: string): Step {
  const [, code, key = "", value] = /^([rwc])\((\w+)\)(–|\d+)$/.exec(text) ?? [];
  if (code === undefined) throw new Error(`Can't parse "${text}".`);
  const parsedValue: Value = value === "–" ? null : Number(value);
  return { f: stepKinds[code as keyof typeof stepKinds], key, value: parsedValue };
}
