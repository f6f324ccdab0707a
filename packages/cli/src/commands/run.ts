import "@fieldbook/book/experiments";
import {
  count,
  describeRange,
  ExperimentError,
  experiments,
  fitParameters,
  maxSeed,
  metricText,
  systemExperiment,
  unitSuffix,
  writeValue,
} from "@fieldbook/lab";
import type { AnyExperiment, AnyValues, MetricSpec, Visualization, RunResult } from "@fieldbook/lab";
import type { Estimate } from "@fieldbook/load";
import { isFile, loadExperiment, loadCustomExperiment, loadWatched } from "@fieldbook/lab/node";
import { estimateMean } from "@fieldbook/load";
import type { Command } from "commander";
import type { ExitStatus } from "../command-line.ts";
import { parseInteger } from "../numbers.ts";
import { formatSparkline } from "../sparkline.ts";
import type { Terminal } from "../terminal.ts";
import { UserError, formatVerdict } from "../terminal.ts";
import { createUnknownNameError } from "../unknown-name.ts";
import { getExitCode } from "./property-verdict.ts";

interface RunOptions {
  readonly param?: Readonly<Record<string, string>>;
  readonly mutant?: string;
  readonly seed: string;
  readonly runs: string;
  readonly timeout: string;
  readonly json?: true;
  readonly help?: true;
}

/** Enough runs for a confidence interval. More runs narrow it. */
const defaultRuns = "5";

/** `fieldbook run EXPERIMENT`: runs an experiment once, exactly as the site and the tests do. */
export function addRun(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  const command = program.command("run");
  command
    // Commander's built-in help can't wait for an experiment to load.
    .helpOption(false)
    .usage("[options] <experiment>")
    .argument("[experiment]", "an ID from `fieldbook list`, or a file that exports a system or an experiment")
    .option("-p, --param <name=value>", "set a parameter (repeatable)", collectParameter)
    .option("-m, --mutant <id>", "inject one of the system's known bugs (same as --param mistake=ID)")
    .option("-s, --seed <number>", "the random seed; the same seed reproduces the same run", "1")
    .option("-r, --runs <number>", "number of runs to average metrics over, starting at --seed", defaultRuns)
    .option("--timeout <seconds>", "time limit per run for a custom system", "15")
    .option("--json", "print the verdicts, metrics, parameters, seed, and trace hash as JSON")
    .option("-h, --help", "show help, including the experiment's parameters if you name one")
    .action(async (id: string | undefined, options: RunOptions) => {
      if (options.help === true) {
        command.outputHelp();
        if (id !== undefined) terminal.out(`\n${describeParameters(await resolveExperiment(id, options))}`);
        return;
      }
      if (id === undefined) return command.error("error: missing required argument 'experiment'");
      const experiment = await resolveExperiment(id, options);
      if (options.mutant !== undefined && !Object.hasOwn(experiment.parameters, "mistake")) {
        throw new UserError(`"${id}" has no mutants. Remove --mutant.`);
      }
      const mutant: Record<string, string> = options.mutant === undefined ? {} : { mistake: options.mutant };
      const values = fitParameters(experiment.parameters, { ...options.param, ...mutant });
      const seed = parseSeed(options.seed);
      const runs = parseInteger("--runs", options.runs, 1, 10_000);
      const result = experiment.run(values, seed);
      const estimates = estimateMetrics(experiment, values, seed, result, runs);
      const verdicts = Object.values(result.verdicts).map(({ verdict }) => verdict);
      // An experiment that only has metrics is a report, so there's nothing for it to fail.
      if (verdicts.length > 0) exitStatus.code = getExitCode(...verdicts);
      if (options.json === true) {
        terminal.out(
          `${JSON.stringify({ experiment: id, seed, parameters: values, ...result, metricsOverRuns: estimates }, null, 2)}\n`,
        );
      } else {
        terminal.out(describeRun(experiment, values, seed, result, estimates));
        terminal.out(drawDiagram(experiment.picture(values, seed)));
      }
    });
}

/**
 * Loads an experiment by ID or from a file.
 *
 * @throws UserError that suggests similar IDs.
 */
async function resolveExperiment(name: string, { timeout }: Pick<RunOptions, "timeout">): Promise<AnyExperiment> {
  const timeoutMs = parseInteger("--timeout", timeout, 1, 86_400) * 1_000;
  if (isFile(name))
    return (await loadCustomExperiment(name, timeoutMs)) ?? systemExperiment(await loadWatched(name, timeoutMs));
  try {
    return await loadExperiment(name);
  } catch (error) {
    if (!(error instanceof ExperimentError) || !error.message.startsWith("Unknown experiment")) throw error;
    const ids = experiments.map(({ id }) => id);
    throw createUnknownNameError(`Unknown experiment "${name}".`, name, ids, "fieldbook list");
  }
}

/** Formats each parameter's range, default, and description, including the meaning of each choice. */
function describeParameters({ id, parameters }: AnyExperiment): string {
  const lines = Object.entries(parameters).flatMap(([name, spec]) => {
    const explained =
      spec.kind === "choice" ? spec.options.filter(({ value, label }) => label !== value.replaceAll("-", " ")) : [];
    return [
      `  ${name}: ${describeRange(spec)} (default: ${writeValue(spec.default)})`,
      `      ${spec.help}`,
      ...explained.map(({ value, label }) => `      ${value}: ${label}`),
    ];
  });
  return `Parameters for ${id} (set with --param <name=value>):\n${lines.join("\n")}\n`;
}

function collectParameter(text: string, previous: Readonly<Record<string, string>> = {}): Record<string, string> {
  const pos = text.indexOf("=");
  if (pos < 1) throw new UserError(`--param takes name=value, such as --param nodes=5; got "${text}".`);
  return { ...previous, [text.slice(0, pos)]: text.slice(pos + 1) };
}

function parseSeed(text: string): number {
  const seed = /^\d+$/.test(text) ? Number(text) : NaN;
  if (!(seed <= maxSeed)) throw new UserError(`--seed takes an integer from 0 to ${maxSeed}; got "${text}".`);
  return seed;
}

type Estimates = Readonly<Record<string, Estimate>>;

/** Estimates each metric over consecutive seeds starting at `seed`, reusing the first run. */
function estimateMetrics(
  experiment: AnyExperiment,
  values: AnyValues,
  seed: number,
  first: RunResult,
  runs: number,
): Estimates {
  const names = Object.keys(experiment.metrics);
  if (names.length === 0) return {};
  const metrics = [first.metrics];
  for (let next = 1; next < runs; next += 1) metrics.push(experiment.run(values, seed + next).metrics);
  return Object.fromEntries(
    names.map((name) => [name, estimateMean(metrics.map((metric) => metric[name] ?? NaN).filter(Number.isFinite))]),
  );
}

/** Formats an estimate: "4.48 service times in this run; 4.02 ± 0.21 over 5 runs". */
function formatEstimate(value: number, { mean, halfWidth, count: runs }: Estimate, spec: MetricSpec): string {
  const current = metricText(value, spec);
  if (!Number.isFinite(halfWidth)) return `${current} (one run, so no interval)`;
  return `${current} in this run; ${mean.toFixed(spec.digits)} ± ${halfWidth.toFixed(spec.digits)} over ${runs} runs (95% CI)`;
}

function describeRun(
  experiment: AnyExperiment,
  values: AnyValues,
  seed: number,
  result: RunResult,
  estimates: Estimates,
): string {
  const lines = [experiment.title, experiment.summary, ""];
  for (const [name, spec] of Object.entries(experiment.parameters)) {
    const unit = "unit" in spec ? unitSuffix(spec.unit) : "";
    lines.push(`  ${name} = ${writeValue(values[name] ?? spec.default)}${unit}   (${describeRange(spec)})`);
  }
  lines.push(`  seed = ${seed}`, "");
  lines.push(...formatVerdictLines(result));
  for (const [name, spec] of Object.entries(experiment.metrics)) {
    const value = result.metrics[name];
    if (value !== undefined) lines.push(`${spec.label}: ${formatEstimate(value, estimates[name]!, spec)}`);
  }
  lines.push("", `${count(result.events)} events, trace ${result.traceHash}`);
  lines.push(`What the model leaves out: ${experiment.leavesOut}`, "");
  return `${lines.join("\n")}\n`;
}

const maxListedVerdicts = 6;

/** Formats the verdicts. If there are many, the properties that hold are summarized in one line. */
function formatVerdictLines({ verdicts }: RunResult): string[] {
  const all = Object.entries(verdicts);
  const listed = all.length <= maxListedVerdicts ? all : all.filter(([, { verdict }]) => verdict !== "holds");
  const lines = listed.map(([name, { verdict, message }]) => `${formatVerdict(verdict)}: ${name}. ${message}`);
  const others = all.length - listed.length;
  if (others === 0) return lines;
  const subject = listed.length === 0 ? `all ${others} properties` : `the other ${others} properties`;
  return [...lines, `${formatVerdict("holds")}: ${subject}. --json lists them.`];
}

/** The labels for a service chart. */
const describeServiceChart = ({
  graph,
  latency,
  description,
}: Extract<Visualization, { readonly kind: "service" }>): string =>
  `${[description, graph.description, latency.description].join("\n")}\n`;

/** Renders the parts of a figure that work in a terminal. */
function drawDiagram(diagram: Visualization): string {
  if (diagram.kind === "service") return drawDiagram(diagram.series) + describeServiceChart(diagram);
  if (diagram.kind === "curve") {
    const lines = diagram.series.flatMap(({ label, role, points }) =>
      role === "reference"
        ? []
        : points
            .slice(0, 12)
            .map(({ x, y }) => `${label} (${diagram.x.label} = ${x}): ${y.toFixed(2)} ${diagram.y.unit}`.trimEnd()),
    );
    return `${lines.join("\n")}\n${diagram.description}\n`;
  }
  if (diagram.kind === "time-series") {
    const lines = diagram.panels.flatMap(({ title, unit, series }) =>
      series.map(({ label, values }) => `${formatSparkline(values)}  ${title}: ${label} (${unit})`),
    );
    return `${lines.join("\n")}\n`;
  }
  if (diagram.kind === "outages") {
    const width = Math.max(...diagram.rows.map((row) => row.label.length));
    return `${diagram.rows.map((row) => `${row.label.padEnd(width)}  up ${row.up}`).join("\n")}\n`;
  }
  const milliseconds = (time: number): string => (time / 1000).toFixed(1).padStart(9);
  const lines = diagram.operations.map(({ lane, calledAt, returnedAt, label, contradicts }) => {
    const until = returnedAt === undefined ? "        …" : milliseconds(returnedAt);
    return `${contradicts ? "▶" : " "} ${milliseconds(calledAt)} –${until} ms  ${diagram.lanes[lane]!.label}  ${label}`;
  });
  return `${lines.join("\n")}\n`;
}
