import type { System } from "@fieldbook/engine";
import { maxSeed, systems } from "@fieldbook/lab";
import {
  CampaignPool,
  codeOf,
  isFile,
  loadCustomExperiment,
  loadSystem,
  mergeShards,
  toCampaignShard,
  readShard,
} from "@fieldbook/lab/node";
import type { CampaignOrigin } from "@fieldbook/lab/node";
import type { Command } from "commander";
import type { ExitCode, ExitStatus } from "../../command-line.ts";
import { readTextFile } from "../../files.ts";
import { parseInteger } from "../../numbers.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { Checkpoint } from "./campaign-checkpoint.ts";
import { assertNoSystemOptions, runExperiment } from "./campaign-experiment.ts";
import { searchByFeedback } from "./campaign-feedback.ts";
import { createCampaignProgress } from "./campaign-progress.ts";
import { describeTally } from "./campaign-text.ts";
import type { SystemOptions } from "../system-options.ts";
import { addSystemOptions, checkSystemName, formatFlags, readSettings } from "../system-options.ts";
import { getExitCode, summarizeRuns } from "../property-verdict.ts";

interface CampaignOptions extends SystemOptions {
  readonly runs: string;
  readonly from: string;
  readonly threads?: string;
  readonly timeout: string;
  readonly checkpoint?: string;
  readonly search: string;
  readonly save?: string;
  readonly force?: true;
  readonly json?: true;
}

/** The number of initial runs that check each handler for nondeterminism. */
const checkedRuns = 20;

/** `fieldbook campaign merge FILE …`: merges the results of a sharded campaign. */
function addMerge(campaign: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  campaign
    .command("merge")
    .argument("<files...>", "files that `campaign` wrote with --json or --checkpoint, in any order")
    .description("Merge campaign shards into a single result")
    .option("--json", "print the result as JSON")
    .action((files: readonly string[], _: unknown, merge: Command) => {
      // The parent command has the same option and consumes it first.
      const { json } = merge.optsWithGlobals<{ readonly json?: true }>();
      const merged = mergeShards(files.map((name) => ({ name, shard: readShard(name, readTextFile(name)) })));
      const { settings, runs: seeds } = merged;
      const system = systems.find(({ id }) => id === merged.system) ?? merged.system;
      terminal.out(
        json === true ? `${JSON.stringify(merged, null, 2)}\n` : describeTally({ system, settings, seeds }, merged),
      );
      exitStatus.code = getExitCode(summarizeRuns(merged));
    });
}

/** `fieldbook campaign SYSTEM`: fuzzes a system across many seeds with random faults. */
export function addCampaign(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  const command = program
    .command("campaign")
    .argument("<system>", 'a system ID ("raft"), or a file that exports a system or an experiment')
    .option("-r, --runs <number>", "number of seeds", "2000")
    .option("--from <seed>", "the first seed; combine shards with `campaign merge`", "1")
    .option("-t, --threads <number>", "number of worker threads (default: one per core)")
    .option("--timeout <seconds>", "time limit per run; the campaign stops after three timeouts in a row", "30")
    .option("--checkpoint <file>", "save progress to this file, and resume from it if it exists")
    .option("--search <kind>", "seeds, or feedback (coverage-guided: mutate schedules that reach new states)", "seeds")
    .option("--save <file>", "with --search feedback: shrink the failing run and save it for `fieldbook replay`")
    .option("--force", "overwrite an existing file")
    .option("--json", "print the result as JSON");
  addMerge(command, terminal, exitStatus);
  addSystemOptions(command).action(async (name: string, options: CampaignOptions) => {
    checkSystemName(name);
    const seeds = parseInteger("--runs", options.runs, 1, 100_000_000);
    const from = parseInteger("--from", options.from, 1, maxSeed - seeds + 1);
    const timeout = parseInteger("--timeout", options.timeout, 1, 86_400) * 1_000;
    const experiment = isFile(name) ? await loadCustomExperiment(name, timeout) : undefined;
    if (experiment !== undefined) {
      assertNoSystemOptions(name, command);
      exitStatus.code = runExperiment(experiment, { name, from, runs: seeds, json: options.json === true }, terminal);
      return;
    }
    exitStatus.code = await runCampaign(await loadSystem(name), { name, from, seeds, timeout, options }, terminal);
  });
}

interface CampaignInput {
  readonly name: string;
  readonly from: number;
  readonly seeds: number;
  /** In ms. */
  readonly timeout: number;
  readonly options: CampaignOptions;
}

async function runCampaign(
  system: System,
  { name, from, seeds, timeout, options }: CampaignInput,
  terminal: Terminal,
): Promise<ExitCode> {
  const settings = readSettings(system, options);
  const json = options.json === true;
  if (options.search === "feedback") {
    if (options.checkpoint !== undefined) throw new UserError("--checkpoint works only with --search seeds.");
    const { save, force = false } = options;
    const search = { name, settings, from, runs: seeds, force, json, save };
    return searchByFeedback(system, search, terminal);
  }
  if (options.search !== "seeds") throw new UserError(`--search must be seeds or feedback; got "${options.search}".`);
  if (options.save !== undefined) {
    throw new UserError("--save works only with --search feedback; for a seed, use `fieldbook shrink`.");
  }
  const threads = options.threads === undefined ? undefined : parseInteger("--threads", options.threads, 1, 64);
  const { mutant } = settings;
  const origin: CampaignOrigin = {
    system: system.id,
    mutant,
    code: codeOf(name),
    settings,
  };
  const checkpoint =
    options.checkpoint === undefined ? undefined : new Checkpoint(options.checkpoint, origin, { from, seeds });
  const pool = new CampaignPool(threads, timeout);
  const progress = createCampaignProgress(terminal, system.id, seeds);
  try {
    const done = checkpoint?.done;
    const request = { system: name, settings, seeds, from, checked: from - 1 + checkedRuns };
    const tally = await pool.runSystem({ ...request, done }, (_, status) => {
      progress.show(status);
      checkpoint?.update(status.joined);
    });
    checkpoint?.write(tally);
    progress.clear();
    terminal.out(
      json
        ? `${JSON.stringify(toCampaignShard(origin, tally, tally.runs === seeds), null, 2)}\n`
        : describeTally({ system, settings, seeds, rerunArgs: `${name}${formatFlags(options)}` }, tally),
    );
    // A shard that stopped early is incomplete, and the job scheduler needs to know.
    return tally.runs < seeds ? 2 : getExitCode(summarizeRuns(tally));
  } finally {
    progress.clear();
    await pool.close();
  }
}
