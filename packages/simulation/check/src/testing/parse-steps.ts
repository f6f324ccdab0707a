import type { History, Operation, Value } from "../history.ts";

/**
 * Parses a compact history of sequential transactions: process, steps with their results, and outcome.
 *
 *     0 append x 1, r y [1 2]; 1 append y 3 failed; 2 r y [] open
 */
export function parseSteps(notation: string): History {
  return notation.split(";").map((text, index): Operation => {
    const [, process = "", rest = "", ending] = /^\s*(\d+)\s+(.*?)(?:\s+(failed|open))?\s*$/.exec(text)!;
    const steps = rest.split(",").map((step): Value => {
      const [, f = "", key = "", value = ""] = /^\s*(\w+)\s+(\w+)\s+(.*?)\s*$/.exec(step)!;
      return [f, key, parseValue(value)];
    });
    const outcome = ending === undefined ? "ok" : ending === "failed" ? "fail" : "open";
    const called = 2 * index + 1;
    return {
      process: Number(process),
      f: "txn",
      input: steps.map((step) => ((step as Value[])[0] === "r" ? (step as Value[]).with(2, null) : step)),
      output: outcome === "ok" ? steps : undefined,
      called,
      returned: outcome === "open" ? Infinity : called + 1,
      outcome,
    };
  });
}

function parseValue(text: string): Value {
  if (!text.startsWith("[")) return text === "null" ? null : Number(text);
  return text.slice(1, -1).split(" ").filter(Boolean).map(Number);
}
