import { searchWithFeedback, shrink } from "@fieldbook/engine";
import type { System, SystemSettings } from "@fieldbook/engine";
import { count } from "@fieldbook/lab";
import type { ExitCode } from "../../command-line.ts";
import { assertWritable } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { formatVerdict } from "../../terminal.ts";
import { getExitCode, summarizeRuns } from "../property-verdict.ts";
import { toCounterexample, saveCounterexample } from "../save-counterexample.ts";

/** The search's inputs and output destination. */
export interface FeedbackSearch {
  /** The ID or path that the system was loaded from. */
  readonly name: string;
  readonly settings: SystemSettings;
  readonly from: number;
  readonly runs: number;
  readonly save?: string;
  readonly force: boolean;
  readonly json: boolean;
}

/** `campaign --search feedback`: coverage-guided search that mutates the schedules that reach new states. */
export function searchByFeedback(
  system: System,
  { name, settings, from, runs, save, force, json }: FeedbackSearch,
  terminal: Terminal,
): ExitCode {
  if (save !== undefined) assertWritable(save, force);
  const { found, ...rest } = searchWithFeedback(system, settings, from, runs);
  const verdict = summarizeRuns({ violated: found === undefined ? 0 : 1, unknown: rest.unknown });
  if (json) {
    const violation =
      found === undefined ? undefined : { run: rest.runs, property: found.property, message: found.message };
    terminal.out(`${JSON.stringify({ system: system.id, verdict, found: violation, ...rest }, null, 2)}\n`);
  } else {
    const undecided = rest.unknown > 0 ? `, unknown in ${count(rest.unknown)}` : "";
    const finding =
      found === undefined
        ? `${formatVerdict(verdict)}: no violations in ${count(rest.runs)} runs${undecided}`
        : `${formatVerdict("violated")} in run ${count(rest.runs)}: ${found.property}. ${found.message}`;
    const coverage =
      rest.situations === 0
        ? "The search has no coverage feedback, because this system's nodes don't define a `view`."
        : `${count(rest.situations)} states covered; ${count(rest.fruitful)} runs added coverage`;
    const { mutant } = settings;
    const title = `${system.title}${mutant === undefined ? "" : `, mutant ${mutant}`}`;
    const saveHint =
      found === undefined || save !== undefined
        ? ""
        : "No seed reproduces this run. Use --save FILE to save a shrunk copy.\n";
    terminal.out(`${title}\n${finding}; ${count(rest.events)} events\n${coverage}\n${saveHint}`);
  }
  if (found !== undefined && save !== undefined) {
    const counterexample = toCounterexample(system, name, shrink(system, found).result);
    saveCounterexample(counterexample, name, { save, force }, terminal);
  }
  return getExitCode(verdict);
}
