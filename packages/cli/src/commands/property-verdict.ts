/** Applies the shared verdict rule to the commands that report on properties, which hold or are violated. */
import type { Verdict } from "@fieldbook/check";
import { decideVerdict, toExitCode } from "@fieldbook/kernel/verdict";
import type { ExitCode } from "../command-line.ts";

type PropertyVerdict = Verdict["verdict"];

const toolVerdicts = { holds: "passed", violated: "failed", unknown: "unknown" } as const;

/** Returns the verdict on several runs, given how many of them were violated or unknown. */
export function summarizeRuns({
  violated,
  unknown,
}: {
  readonly violated: number;
  readonly unknown: number;
}): PropertyVerdict {
  if (violated > 0) return "violated";
  return unknown > 0 ? "unknown" : "holds";
}

export const getExitCode = (...verdicts: readonly PropertyVerdict[]): ExitCode =>
  toExitCode(decideVerdict(verdicts.map((verdict) => toolVerdicts[verdict])));
