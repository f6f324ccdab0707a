import { runSystem, searchSeeds, shrink, shrinkSmallest } from "@fieldbook/engine";
import type { ShrinkResult, System, SystemRun, SystemSettings } from "@fieldbook/engine";
import { pluralize } from "@fieldbook/kernel/internal";
import { afterVerdict, count, maxSeed, tellStory } from "@fieldbook/lab";
import type { Timeline } from "@fieldbook/lab";
import { loadWatched, placeOf } from "@fieldbook/lab/node";
import type { Command } from "commander";
import { assertWritable } from "../files.ts";
import { parseInteger } from "../numbers.ts";
import type { ExitStatus } from "../command-line.ts";
import type { Terminal } from "../terminal.ts";
import { UserError, formatVerdict } from "../terminal.ts";
import { toCounterexample, saveCounterexample } from "./save-counterexample.ts";
import type { SystemOptions } from "./system-options.ts";
import { addSystemOptions, checkSystemName, formatFlags, readSettings } from "./system-options.ts";
import { readSavedTest } from "./test/saved-test.ts";
import { getExitCode, summarizeRuns } from "./property-verdict.ts";

interface ShrinkCommandOptions extends SystemOptions {
  readonly bin?: string;
  readonly seed?: string;
  readonly runs: string;
  readonly budget: string;
  readonly save?: string;
  readonly force?: true;
  readonly json?: true;
}

/** `fieldbook shrink SYSTEM`: minimizes a failing run and explains the failure. */
export function addShrink(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  const command = program
    .command("shrink")
    .argument("<system>", 'a system ID ("raft"), a file that exports a system, or a run saved by `fieldbook test`')
    .option(
      "-s, --seed <number>",
      "the failing run's seed (default: the smallest of several runs with the same failure)",
    )
    .option("-r, --runs <number>", "number of seeds to search if no seed is given", "10000")
    .option("-b, --budget <number>", "the shrinking budget, in 250-event replays", "2000")
    .option("--bin <file>", "for `test` runs: the program's current path (default: the saved path)")
    .option("--save <file>", "save the counterexample for `fieldbook replay`")
    .option("--force", "overwrite an existing file")
    .option("--json", "print the counterexample and its explanation, message by message, as JSON");
  addSystemOptions(command).action(async (name: string, options: ShrinkCommandOptions) => {
    const test = readSavedTest(name);
    if (test !== undefined) {
      const { replayTest } = await import("./test/replay-test.ts");
      const { bin, save, force, json } = options;
      await replayTest(test, terminal, exitStatus, { bin, save, force, json });
      return;
    }
    if (options.bin !== undefined)
      throw new UserError("--bin works only with `test` runs, not with simulated systems.");
    checkSystemName(name);
    const system = await loadWatched(name);
    const settings = readSettings(system, options);
    const budget = parseInteger("--budget", options.budget, 1, 10_000_000);
    if (options.save !== undefined) assertWritable(options.save, options.force === true);
    const { shrunk, unknown } = findSmallest(system, settings, options, budget);
    if (shrunk === undefined) {
      const verdict = summarizeRuns({ violated: 0, unknown });
      const undecided = unknown > 0 ? `, but ${pluralize(unknown, "run")} had no verdict` : "";
      const seeds = options.seed === undefined ? `--runs ${options.runs}` : `--from ${options.seed} --runs 1`;
      const advice = unknown > 0 ? `To see why: fieldbook campaign ${name}${formatFlags(options)} ${seeds}\n` : "";
      const text = `${formatVerdict(verdict)}: nothing to shrink; no run violates a property${undecided}.\n${advice}`;
      terminal.out(options.json === true ? `${JSON.stringify({ verdict, unknown }, null, 2)}\n` : text);
      exitStatus.code = getExitCode(verdict);
      return;
    }
    exitStatus.code = 1;
    const timeline = tellStory(system, shrunk.result);
    const counterexample = toCounterexample(system, name, shrunk.result);
    const report = {
      counterexample,
      events: shrunk.events,
      replays: shrunk.replays,
      complete: shrunk.complete,
      ...timeline,
    };
    terminal.out(options.json === true ? `${JSON.stringify(report, null, 2)}\n` : describe(system, shrunk, timeline));
    if (options.save !== undefined) {
      saveCounterexample(counterexample, name, { save: options.save, force: options.force === true }, terminal);
    }
  });
}

function findSmallest(
  system: System,
  settings: SystemSettings,
  options: ShrinkCommandOptions,
  budget: number,
): { readonly shrunk?: ShrinkResult; readonly unknown: number } {
  if (options.seed !== undefined) {
    const result = runSystem(system, { ...settings, seed: parseInteger("--seed", options.seed, 0, maxSeed) });
    const unknown = result.verdict === "unknown" ? 1 : 0;
    return result.verdict === "violated" ? { shrunk: shrink(system, result, { budget }), unknown } : { unknown };
  }
  const runs = parseInteger("--runs", options.runs, 1, 100_000_000);
  const { found, unknown } = searchSeeds(system, settings, 1, runs);
  return found === undefined ? { unknown } : { shrunk: shrinkSmallest(system, settings, found, { budget }), unknown };
}

function describe(system: System, shrunk: ShrinkResult, timeline: Timeline): string {
  const { result } = shrunk;
  const budgetNote = shrunk.complete ? "" : " (the budget ran out: --budget 20000 may find a smaller run)";
  const lines = [
    `${formatVerdict("violated")}: ${result.property}. ${result.message}${placeOf(result.run.alarm?.error)}`,
    ...describeMutant(system, result),
    "",
    `Seed ${result.seed}, ${describeSize(result, timeline)}. Shrunk to ${pluralize(shrunk.events, "event")} in ${count(shrunk.replays)} replays${budgetNote}`,
    "",
    ...timeline.lines.map(
      ({ time, where: node, description }) =>
        `${(time / 1_000).toFixed(1).padStart(9)} ms  ${node.padEnd(3)} ${description}`,
    ),
    "",
  ];
  if (timeline.needed.length > 0)
    lines.push(
      timeline.needed.length === 1 ? "The violation requires this:" : "The violation requires all of these:",
      ...timeline.needed.map((text) => `  ${text}`),
    );
  else if (result.plan.faults.length === 0) lines.push("No faults are required: it happens on a fault-free network.");
  else lines.push("No single fault is required: it still happens if you remove any one of them.");
  if (timeline.control !== undefined) {
    lines.push(
      "",
      `The correct system with the same faults and requests: ${formatVerdict(timeline.control.verdict)}${afterVerdict(timeline.control)}`,
    );
    if (timeline.control.verdict === "violated")
      lines.push("So the injected bug isn't the cause. Fix the system or its property.");
  }
  return `${lines.join("\n")}\n`;
}

/** Describes the mutant's bug, and notes when the only finding is a protocol deviation. */
function describeMutant(system: System, { plan, property }: SystemRun): readonly string[] {
  const mutant = system.mutants.find(({ id }) => id === plan.mutant);
  const isStepProperty = system.properties.some(({ id, kind }) => id === property && kind === "step");
  return [
    ...(mutant === undefined ? [] : [`Mutant ${mutant.id}: ${mutant.description}`]),
    ...(isStepProperty ? ["This deviates from the protocol, but no run was found in which it affected a client."] : []),
  ];
}

/** Counts the message faults that the failure requires, such as "1 lost message". */
function describeUnusualMessages({ necessity }: Timeline): readonly string[] {
  const deliveryCounts = necessity.flatMap(({ part, needed }) =>
    needed && part.kind === "message" ? [part.arrives.length] : [],
  );
  const delayed = deliveryCounts.filter((deliveries) => deliveries === 1).length;
  const lost = deliveryCounts.filter((deliveries) => deliveries === 0).length;
  const kinds = [
    [delayed, `${pluralize(delayed, "message")} with ${delayed === 1 ? "an unusual delay" : "unusual delays"}`],
    [lost, pluralize(lost, "lost message")],
    [deliveryCounts.length - delayed - lost, pluralize(deliveryCounts.length - delayed - lost, "duplicated message")],
  ] as const;
  return kinds.flatMap(([number, text]) => (number > 0 ? [text] : []));
}

/** Counts operations, excluding unsuccessful retries of a request that got no response. */
function countOperations({ plan: { recovers, healedAt }, run: { history } }: SystemRun): number {
  const retriesFrom = recovers ? healedAt : Infinity;
  const unanswered = new Set<string>();
  const counted = history.filter(({ client, f, outcome, calledAt }) => {
    const isRecoveryAttempt = calledAt >= retriesFrom;
    if (outcome === "ok" || (outcome === "fail" && !isRecoveryAttempt)) return true;
    const key = `${client} ${f}`;
    const isRetry = isRecoveryAttempt && unanswered.has(key);
    unanswered.add(key);
    return !isRetry;
  });
  return counted.length;
}

function describeSize(result: SystemRun, timeline: Timeline): string {
  const { nodes, faults, absent = [] } = result.plan;
  const down = absent.length === 0 ? "" : ` (${absent.join(", ")} ${absent.length === 1 ? "is" : "are"} down)`;
  const sizes = [
    pluralize(countOperations(result), "operation"),
    pluralize(faults.length, "fault"),
    ...describeUnusualMessages(timeline),
  ];
  return `${pluralize(nodes, "node")}${down}, ${sizes.join(", ")}`;
}
