import { UserError } from "./terminal.ts";

const kinds = ["counters", "counts", "rates"] as const;

export type NumberKind = (typeof kinds)[number];

export const numbersHelp = "required for a table of metrics: counters, counts (per row), or rates (per second)";

export const notSummedHelp = "declare that each counter is one instance's, so any drop is a restart";

/** Parses `--numbers`. */
export function parseNumberKind(text: string | undefined): NumberKind | undefined {
  const kind = kinds.find((candidate) => candidate === text);
  if (text === undefined || kind !== undefined) return kind;
  throw new UserError(`--numbers takes ${kinds.join(", ")}; got "${text}".`);
}
