import { runSystem } from "@fieldbook/engine";
import type { System, SystemRun } from "@fieldbook/engine";
import { percentile } from "@fieldbook/kernel/internal";
import { controlOf, huntMutant, shrinkHunted } from "@fieldbook/lab";
import { isFile, loadWatched, refuseWhatOutlivesRuns } from "@fieldbook/lab/node";
import { systems } from "@fieldbook/systems";
import type { Command } from "commander";
import { parseInteger } from "../numbers.ts";
import type { ExitStatus } from "../command-line.ts";
import type { Terminal } from "../terminal.ts";
import { createProgressLine, UserError } from "../terminal.ts";
import { checkSystemName } from "./system-options.ts";

interface MutantsOptions {
  readonly timeout: string;
  readonly json?: true;
}

/** One mutant's row in the results table. */
interface Row {
  readonly system: string;
  readonly mutant: string;
  /** Whether the mutant violated a property while the correct system passed with the same faults and requests. */
  readonly found: boolean;
  /** The correct system's verdict on the same run, or null if there's nothing to compare. */
  readonly correct: SystemRun["verdict"] | null;
  /** The violated property, or null. An exception in the mutant's code counts as a violation too. */
  readonly property: string | null;
  /** Runs until the mutant was caught, or the total if it wasn't. */
  readonly runs: number;
  /** CPU time until the mutant was caught, or the total if it wasn't. */
  readonly seconds: number;
  /** Events in the shrunk trace, or null if the mutant wasn't caught. */
  readonly events: number | null;
  /** CPU time spent shrinking. */
  readonly shrinkSeconds: number | null;
}

/** The number of runs of the correct system that check each handler for nondeterminism. */
const checkedRuns = 20;

/** `fieldbook mutants`: reports whether the default campaign catches each known bug. */
export function addMutants(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  program
    .command("mutants")
    .argument("[systems...]", "system IDs from `fieldbook list`, or files that export systems (default: all)")
    .option("--timeout <seconds>", "CPU time limit per mutant", "10")
    .option(
      "--json",
      "print an array of { system, mutant, found, correct, property, runs, seconds, events, shrinkSeconds }",
    )
    .action(async (names: readonly string[], options: MutantsOptions) => {
      const seconds = parseInteger("--timeout", options.timeout, 1, 86_400);
      names.forEach(checkSystemName);
      const selected = names.length === 0 ? systems : await Promise.all(names.map((name) => loadWatched(name)));
      for (const name of names.filter(isFile)) await refuseWhatOutlivesRuns(name, {}, 1);
      const untestable = selected.find(({ mutants }) => mutants.length === 0);
      if (untestable !== undefined) {
        throw new UserError(
          `${untestable.id} has no mutants, so there's nothing to search for. Add a known bug to its "mutants".`,
        );
      }
      const progress = createProgressLine(terminal);
      const rows: Row[] = [];
      for (const system of selected) {
        // Reject nondeterministic systems, as a campaign does.
        for (let seed = 1; seed <= checkedRuns; seed += 1) runSystem(system, { seed }, { checked: true });
        for (const mutant of system.mutants) {
          progress.show(`${system.id}: ${mutant.id}`);
          rows.push(searchForMutant(system, mutant.id, seconds));
        }
      }
      progress.clear();
      terminal.out(options.json === true ? `${JSON.stringify(rows, null, 2)}\n` : formatTable(rows));
      exitStatus.code = rows.every(({ found }) => found) ? 0 : 1;
    });
}

/** CPU time in ms across all threads, including the JIT compiler and garbage collector. */
function readCpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

function searchForMutant(system: System, mutant: string, seconds: number): Row {
  const started = readCpuTime();
  const search = huntMutant(system, mutant, () => readCpuTime() - started < seconds * 1_000);
  const caughtAt = readCpuTime();
  const shrunk = shrinkHunted(system, search);
  const correct = shrunk === undefined ? undefined : controlOf(system, shrunk.result)?.verdict;
  const toSeconds = (span: number): number => Math.round(span) / 1_000;
  return {
    system: system.id,
    mutant,
    found: shrunk !== undefined && correct !== "violated",
    correct: correct ?? null,
    property: shrunk?.result.property ?? null,
    runs: search.runs,
    seconds: toSeconds(caughtAt - started),
    events: shrunk?.events ?? null,
    shrinkSeconds: shrunk === undefined ? null : toSeconds(readCpuTime() - caughtAt),
  };
}

function formatTable(rows: readonly Row[]): string {
  const measureColumn = (pick: (row: Row) => string): number => Math.max(8, ...rows.map((row) => pick(row).length));
  const system = measureColumn((row) => row.system);
  const mutant = measureColumn((row) => row.mutant);
  const lines = rows.map(
    (row) =>
      `${row.found ? "✓" : "✕"} ${row.system.padEnd(system)}  ${row.mutant.padEnd(mutant)}  ` +
      `${String(row.runs).padStart(7)}  ${row.seconds.toFixed(2).padStart(7)}  ` +
      `${String(row.events ?? "–").padStart(6)}  ${(row.shrinkSeconds ?? 0).toFixed(2).padStart(6)}  ${row.property ?? ""}`.trimEnd(),
  );
  const header = `  ${"system".padEnd(system)}  ${"mutant".padEnd(mutant)}     runs  seconds  events  shrink  found by`;
  const caught = rows.filter((row) => row.found);
  const sharedFailures = rows
    .filter((row) => row.correct === "violated")
    .map(
      (row) =>
        `${row.system}: the correct system fails in the same way as ${row.mutant}. Fix the system or its property first.`,
    );
  const missed = rows.some((row) => row.events === null)
    ? [
        "Not found: search longer (--timeout 60) or with `fieldbook campaign --search feedback`, then check which property the mutant should violate.",
      ]
    : [];
  const events = caught.map((row) => row.events!).toSorted((a, b) => a - b);
  const median = percentile(events, 50);
  const summary =
    `${caught.length} of ${rows.length} found` +
    (median === undefined ? "" : `; median counterexample: ${median} events`);
  return `${[header, ...lines, "", ...sharedFailures, ...missed, summary].join("\n")}\n`;
}
