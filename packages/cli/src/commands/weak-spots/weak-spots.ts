import { toExitCode } from "@fieldbook/kernel/verdict";
import type { SearchOptions } from "@fieldbook/playground";
import { defaultMaxEvents } from "@fieldbook/playground";
import { availableParallelism } from "node:os";
import type { ExitCode } from "../../command-line.ts";
import { parseInteger } from "../../numbers.ts";
import type { Terminal } from "../../terminal.ts";
import { createProgressLine } from "../../terminal.ts";
import { formatReport } from "./format-report.ts";
import { searchInThreads } from "./search-in-threads.ts";
import { decideSearchVerdict } from "./verdict.ts";

export interface WeakSpotOptions {
  readonly budget?: string;
  readonly threads?: string;
  readonly json?: true;
}

/** Runs `fieldbook simulate --weak-spots` and returns its exit code. */
export async function reportWeakSpots(
  text: string,
  known: Pick<SearchOptions, "guesses" | "lacksCapacities">,
  options: WeakSpotOptions,
  terminal: Terminal,
): Promise<ExitCode> {
  const maxEvents = parseInteger("--budget", options.budget ?? String(defaultMaxEvents), 1, Number.MAX_SAFE_INTEGER);
  // A batch rarely has enough runs to keep more than 16 threads busy.
  const threads = parseInteger("--threads", options.threads ?? String(Math.min(16, availableParallelism())), 1, 64);
  const progress = createProgressLine(terminal);
  const report = await searchInThreads(text, { maxEvents, threads, ...known }, ({ summary, runs, events }) =>
    progress.show(`${summary} (${runs} runs, ${Math.floor((100 * events) / maxEvents)}% of the budget)`),
  ).finally(progress.clear);
  const decision = decideSearchVerdict(report);
  terminal.out(
    options.json === true
      ? `${JSON.stringify({ ...decision, ...report }, undefined, 2)}\n`
      : formatReport(report, decision),
  );
  return toExitCode(decision.verdict);
}
