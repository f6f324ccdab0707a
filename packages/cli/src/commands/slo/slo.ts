import type { Command } from "commander";
import { dirname, relative, resolve } from "node:path";
import type { ServiceObjective } from "@fieldbook/slo";
import type { ThousandsSeparator } from "@fieldbook/assess";
import type { ExitStatus } from "../../command-line.ts";
import { writeFile } from "../../files.ts";
import { notSummedHelp, numbersHelp } from "../../number-kinds.ts";
import { serviceNamesHelp } from "../../service-names.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { createThousandsOption } from "../../thousands-option.ts";
import type { BacktestOptions } from "./backtest.ts";
import type { SelectionOptions } from "./inputs.ts";
import { resolveHistoryFiles, readTextFiles, selectChecks, parseRelease } from "./inputs.ts";
import { skipUnreadHelp } from "../../unread-input.ts";

interface RulesOptions extends SelectionOptions {
  readonly check?: string;
  readonly history?: readonly string[];
  readonly prometheus: string;
  readonly thousands?: ThousandsSeparator;
  readonly output?: string;
  readonly force?: true;
}

const collect = (value: string, previous: readonly string[] = []): readonly string[] => [...previous, value];

/** Registers `fieldbook slo`, which backtests SLOs and alerts on recorded metrics. */
export function addSlo(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  const slo = program.command("slo");
  const withSelectionOptions = (command: Command): Command =>
    command
      .argument("<file...>", "OpenSLO, Sloth, or Pyrra SLOs, or Prometheus alerting rules")
      .option("--slo <name>", "use only the SLO or alert with this name")
      .option("--objective <percent>", "try another target, such as 99.5 (repeatable)", collect);
  withSelectionOptions(slo.command("backtest"))
    .description("Replay alerts against recorded metrics and report pages, missed incidents, and error budget use")
    .option("--history <file>", "a file or directory of recorded metrics (repeatable)", collect)
    .option("--incidents <file>", "known incidents, as JSON Lines or a table")
    .option("--service-names <names>", serviceNamesHelp, collect)
    .option("--skip <name>", "leave out the SLO or alert with this name (repeatable)", collect)
    .option("--numbers <kind>", numbersHelp)
    .option("--not-summed", notSummedHelp)
    .option("--not-failure <value>", "a label value that only looks like a failure (repeatable)", collect)
    .addOption(createThousandsOption())
    .option("--zone <name>", "time zone for timestamps that have none, such as Europe/Berlin", "UTC")
    .option("--prometheus <version>", "evaluate queries as this Prometheus version would", "3.0")
    .option("--skip-unread", skipUnreadHelp)
    .option("--json", "print the results as JSON")
    .action(async (files: readonly string[], options: BacktestOptions) => {
      const { runBacktest } = await import("./backtest.ts");
      await runBacktest(files, options, terminal, exitStatus);
    });
  withSelectionOptions(slo.command("rules"))
    .description("Write Prometheus rules that fire the same alerts")
    .option("-o, --output <file>", "the file to write (default: standard output)")
    .option("--force", "overwrite an existing file")
    .option("--check <file>", "also write a promtool test that compares these rules with the backtest")
    .option("--history <file>", "the metrics for that test; one day is enough", collect)
    .addOption(createThousandsOption())
    .option("--prometheus <version>", "the promtool version that will run the test", "3.0")
    .action(async (files: readonly string[], options: RulesOptions) => {
      await runRules(files, options, terminal);
    });
}

async function runRules(files: readonly string[], options: RulesOptions, terminal: Terminal): Promise<void> {
  if ((options.objective ?? []).length > 1)
    throw new UserError("Rules have a single target. Pass --objective only once.");
  const { objectiveRules } = await import("@fieldbook/slo");
  const { assertHasQueries, readObjectives } = await import("@fieldbook/assess");
  const warn = (warning: string): void => terminal.err(`Warning: ${warning}\n`);
  const objectives = (
    await selectChecks(readObjectives(readTextFiles(files), false, warn), [], options)
  ).objectives.flat();
  assertHasQueries(objectives);
  const text = objectiveRules(objectives);
  if (options.check !== undefined) await writeCheck(objectives, options, options.check, warn);
  if (options.output === undefined) terminal.out(text);
  else writeFile(options.output, text, options.force === true);
}

async function writeCheck(
  objectives: readonly ServiceObjective[],
  options: RulesOptions,
  file: string,
  warn: (warning: string) => void,
): Promise<void> {
  const { output, history, force, thousands } = options;
  if (output === undefined || history === undefined) {
    throw new UserError("--check needs the rules in a file (-o rules.yaml) and metrics (--history FILE).");
  }
  const [slo, assess] = await Promise.all([import("@fieldbook/slo"), import("@fieldbook/assess")]);
  const metrics = assess.readMetricsHistory(history.flatMap((path) => resolveHistoryFiles(path, thousands)));
  for (const warning of metrics.warnings) warn(warning);
  const series = assess.keepFiniteSamples(metrics.series);
  const release = parseRelease(options.prometheus);
  const expected = objectives.flatMap((objective) =>
    slo
      .measure(objective, series, release)
      .flatMap((measured) => slo.expectedAlerts(objective, slo.backtest(objective, measured, undefined))),
  );
  if (expected.length === 0) throw new UserError("The history has none of the metrics that these SLOs use.");
  const rules = relative(dirname(resolve(file)), resolve(output));
  writeFile(file, slo.ruleCheck(rules, series, expected), force === true);
}
