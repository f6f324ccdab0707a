import { toExitCode } from "@fieldbook/kernel/verdict";
import type { WhatIf } from "@fieldbook/load";
import type { Command } from "commander";
import { basename } from "node:path";
import type { ExitStatus } from "../../command-line.ts";
import { readInputFile, assertWritable, writeFile } from "../../files.ts";
import { notSummedHelp, numbersHelp, parseNumberKind } from "../../number-kinds.ts";
import { parseInteger } from "../../numbers.ts";
import type { Terminal } from "../../terminal.ts";
import { createProgressLine, UserError } from "../../terminal.ts";
import { createThousandsOption } from "../../thousands-option.ts";
import type { WhatIfOptions } from "./options.ts";
import { parseChange, parseColumnRole, parseLoad, parseObjective, parseTimeout } from "./options.ts";
import { assertResolved, listBlankHints, skipUnreadHelp } from "../../unread-input.ts";

/** Registers `fieldbook whatif`, which predicts how a service would handle more load. */
export function addWhatIf(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  program
    .command("whatif")
    .requiredOption(
      "--history <file...>",
      "at least two hours of traffic: Prometheus, OpenMetrics, a table, or request logs (up to 500 MB per file)",
    )
    .option("--numbers <kind>", numbersHelp)
    .option("--not-summed", notSummedHelp)
    .option(
      "--column <name=role>",
      "a column's role, such as hits=requests, slow=p95_ms, or retries=ignore (repeatable)",
      (text: string, previous: readonly string[] | undefined) => [...(previous ?? []), text],
    )
    .addOption(createThousandsOption())
    .option("--load <change>", "the change in load, such as +30% or 2x", "+30%")
    .option("--retries <percent>", "retry budget as a percentage of requests, such as 10%")
    .option("--instances <change>", "add instances: +2, or 4+2 if the history has no instance count")
    .option("--queue <number>", "limit each instance's queue to this many requests")
    .option("--objective <percent>", "percentage of requests that must succeed", "99.9")
    .option("--servers <number>", "total concurrency across all instances, if known")
    .option("--timeout <time>", "client timeout, such as 2s, if known")
    .option("--attempts <number>", "maximum attempts per request, if known")
    .option("--service <name>", "service name (default: the file name)")
    .option("-o, --output <file>", "write the model to this file, for `fieldbook simulate`")
    .option("--force", "overwrite an existing file")
    .option("--skip-unread", skipUnreadHelp)
    .option("--json", "print all results as JSON")
    .action(async (options: WhatIfOptions) => {
      await run(options, terminal, exitStatus);
    });
}

/** Returns a name that's valid in a service graph. */
function deriveServiceName({ service, history }: WhatIfOptions): string {
  const sanitized = (service ?? basename(history[0]!).replace(/\..*$/, "")).replaceAll(/[^A-Za-z0-9_-]+/g, "-");
  return /^[A-Za-z]/.test(sanitized) ? sanitized : "service";
}

/** Rejects a concurrency or timeout with which the service couldn't have served the traffic that it did. */
function assertFlagsFitHistory({ doubts, recorded }: WhatIf, options: WhatIfOptions): void {
  const flags = (["servers", "timeout"] as const).flatMap((flag) =>
    options[flag] === undefined ? [] : `--${flag} ${options[flag]}`,
  );
  if (flags.length === 0 || recorded.success === 0 || !doubts.some(({ kind }) => kind === "no-successes")) return;
  const peak = Math.round(recorded.busiest).toLocaleString("en");
  const hint =
    options.numbers === "rates"
      ? "If each row has a total instead of a rate per second, use --numbers counts. Otherwise, check"
      : "Check";
  throw new UserError(
    `${options.history.join(", ")}: The history peaks at ${peak} requests per second, but with ${flags.join(" and ")}, none of them would succeed. ${hint} the latencies' units, and raise or remove ${flags.length === 1 ? "that flag" : "those flags"}.`,
  );
}

async function run(options: WhatIfOptions, terminal: Terminal, exitStatus: ExitStatus): Promise<void> {
  const { thousands } = options;
  const numbers = parseNumberKind(options.numbers);
  const roles = (options.column ?? []).map(parseColumnRole);
  const load = parseLoad(options.load);
  const objective = parseObjective(options.objective);
  const timeout = parseTimeout(options.timeout);
  const servers = options.servers === undefined ? undefined : parseInteger("--servers", options.servers, 1, 1_000_000);
  const attempts = options.attempts === undefined ? undefined : parseInteger("--attempts", options.attempts, 1, 20);
  if (options.output !== undefined) assertWritable(options.output, options.force === true);
  const [
    { readTraffic, applyColumnRoles, assertNotSummed },
    { whatIf },
    { getVerdict, formatGraphFile, formatJson, formatText },
  ] = await Promise.all([import("@fieldbook/assess"), import("@fieldbook/load"), import("./format-text.ts")]);
  const warnings = new Set<string>();
  const files = options.history.map((path) => ({
    path,
    text: readInputFile(path, "Aggregate it into one row per minute."),
    thousands,
  }));
  const traffic = readTraffic(applyColumnRoles(files, roles), (warning) => void warnings.add(warning), numbers);
  assertResolved(traffic.input, options, [
    ...listBlankHints(traffic.input),
    ...warnings,
    "Put each request's result in a column or label named status, or failure counts in a column named errors. Use --column NAME=ROLE to say which one it is.",
  ]);
  if (options.notSummed !== true) assertNotSummed(traffic.counters);
  const { min, max } = traffic.instances ?? {};
  if (min !== max) {
    throw new UserError(
      `There were ${min} to ${max} instances. The model needs a fixed count, so choose a period with no scaling.`,
    );
  }
  const { change, instances } = parseChange(options, min);
  const name = deriveServiceName(options);
  const dependency = traffic.dependency === name ? "dependency" : traffic.dependency;
  const progress = createProgressLine(terminal);
  progress.show(`${name}: fitting and simulating`);
  const known = { name, dependency, instances, servers, timeout, attempts };
  const prediction: WhatIf = whatIf({ records: traffic.records, known, load, change, objective });
  progress.clear();
  assertFlagsFitHistory(prediction, options);
  const scenario = {
    name,
    load,
    objective,
    change,
    countsAttempts: traffic.countsAttempts,
    instances,
    numbers: traffic.numbers,
    hasOutcomes: traffic.hasOutcomes,
    input: traffic.input,
    warnings: [...warnings],
  };
  terminal.out(options.json === true ? formatJson(prediction, scenario) : formatText(prediction, scenario));
  exitStatus.code = toExitCode(getVerdict(prediction, scenario));
  if (options.output === undefined) return;
  if (prediction.calibrated === undefined) {
    terminal.err(`${options.output} wasn't written, because there isn't enough data to fit a graph.\n`);
    return;
  }
  writeFile(options.output, formatGraphFile(prediction, scenario, options.history), options.force === true);
  terminal.err(`Wrote ${options.output}. To run it: fieldbook simulate ${options.output}\n`);
}
