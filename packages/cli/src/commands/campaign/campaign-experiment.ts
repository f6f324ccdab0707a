import { chunkSeeds, count, mergeTallies, runChunk } from "@fieldbook/lab";
import type { AnyExperiment, Tally } from "@fieldbook/lab";
import type { Command } from "commander";
import type { ExitCode } from "../../command-line.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError, formatVerdict } from "../../terminal.ts";
import { getExitCode, summarizeRuns } from "../property-verdict.ts";
import { createCampaignProgress } from "./campaign-progress.ts";

export interface RunRequest {
  /** The file that exports the experiment. */
  readonly name: string;
  readonly from: number;
  readonly runs: number;
  readonly json: boolean;
}

/** The options that also apply to experiments. */
const experimentOptions: ReadonlySet<string> = new Set(["runs", "from", "timeout", "json"]);

/** @throws UserError if an option only applies to systems. */
export function assertNoSystemOptions(name: string, command: Command): void {
  const systemOption = Object.keys(command.opts()).find(
    (option) => command.getOptionValueSource(option) === "cli" && !experimentOptions.has(option),
  );
  if (systemOption === undefined) return;
  throw new UserError(`${name} exports an experiment, not a system, so --${systemOption} doesn't apply. Remove it.`);
}

/** Runs an experiment across many seeds with its default parameters. Runs take milliseconds, so it uses one thread. */
export function runExperiment(experiment: AnyExperiment, request: RunRequest, terminal: Terminal): ExitCode {
  const { from, runs, json } = request;
  const progress = createCampaignProgress(terminal, experiment.id, runs);
  let tally: Tally | undefined;
  try {
    for (let seed = from; seed < from + runs; seed += chunkSeeds) {
      const next = runChunk(experiment, {}, seed, Math.min(chunkSeeds, from + runs - seed));
      tally = tally === undefined ? next : mergeTallies(tally, next);
      progress.show(summarizeFindings(tally));
    }
  } finally {
    progress.clear();
  }
  terminal.out(json ? `${JSON.stringify(tally, null, 2)}\n` : describe(experiment, request, tally!));
  return getExitCode(...Object.values(tally!.properties).map(summarizeRuns));
}

function summarizeFindings({
  runs,
  properties,
}: Tally): Parameters<ReturnType<typeof createCampaignProgress>["show"]>[0] {
  const failed = Object.entries(properties).filter(([, { violated }]) => violated > 0);
  const violated = failed.reduce((sum, [, tally]) => sum + tally.violated, 0);
  const [first] = failed.map(([property, { violatedSeeds }]) => ({ seed: violatedSeeds[0]!, property }));
  return { runs, violated, first };
}

function describe(experiment: AnyExperiment, { name }: RunRequest, { properties, runs, events }: Tally): string {
  const lines = Object.entries(properties).flatMap(([property, tally]) => {
    const { violated, violatedSeeds, unknown, unknownSeeds } = tally;
    const undecided = unknown > 0 ? `, unknown in ${count(unknown)}` : "";
    const verdict = `${formatVerdict(summarizeRuns(tally))}: ${property}, violated in ${count(violated)} of ${count(runs)} runs${undecided}`;
    const first = violatedSeeds[0] ?? unknownSeeds[0];
    if (first === undefined) return [verdict];
    const { message } = experiment.run({}, first, [property]).verdicts[property]!;
    const others = violatedSeeds.length > 1 ? [`  Other failing seeds: ${violatedSeeds.slice(1).join(", ")}`] : [];
    return [
      verdict,
      `  Seed ${first}: ${message}`,
      ...others,
      "",
      `To reproduce it: fieldbook run ${name} --seed ${first}`,
    ];
  });
  const limitations = `What the model leaves out: ${experiment.leavesOut}`;
  if (lines.length === 0) lines.push(`${formatVerdict("unknown")}: nothing was checked. Add an entry to "properties".`);
  return [experiment.title, ...lines, "", `${count(events)} events`, limitations, ""].join("\n");
}
