import { exportGraphRun, graphExportFormats, maxSeed } from "@fieldbook/lab";
import type { DeclarationEdit, ServiceGraph } from "@fieldbook/load";
import { readServiceGraph, replicatedChanges, replicateGraph, simulateGraph } from "@fieldbook/load";
import { formatServiceGraph, lacksCapacities, listGuessedPaths, listUnreachedServices } from "@fieldbook/playground";
import type { Command } from "commander";
import { basename } from "node:path";
import { pluralize } from "@fieldbook/kernel/internal";
import type { ExitStatus } from "../command-line.ts";
import { readTextFile, assertWritable, writeFile } from "../files.ts";
import { parseInteger } from "../numbers.ts";
import type { Terminal } from "../terminal.ts";
import { createProgressLine, UserError } from "../terminal.ts";
import { describeChanges, describeGraphRun } from "./graph-text.ts";
import type { WeakSpotOptions } from "./weak-spots/weak-spots.ts";
import { reportWeakSpots } from "./weak-spots/weak-spots.ts";
import { formatGuessWarning } from "./weak-spots/format-report.ts";

interface SimulateOptions extends WeakSpotOptions {
  readonly weakSpots?: true;
  readonly series: boolean;
  readonly seed: string;
  readonly runs?: string;
  readonly set?: readonly DeclarationEdit[];
  readonly without?: readonly DeclarationEdit[];
  readonly against?: string;
  readonly format?: string;
  readonly start?: string;
  readonly hideIncidents?: true;
  readonly output?: string;
  readonly force?: true;
}

/** Enough runs for a confidence interval. More make it narrower. */
const defaultRuns = "5";

/** The approximate maximum number of traced requests in an export. */
const maxTraces = 500;

/** Adds `fieldbook simulate`, which runs a service graph under load and compares it with a control. */
export function addSimulate(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  const formats = graphExportFormats.map(({ id, description }) => `  ${id.padEnd(13)} ${description}`).join("\n");
  program
    .command("simulate")
    .argument("<file>", "a service graph in YAML; see docs/reference/service-graph.md")
    .option("-s, --seed <number>", "the seed; the same seed gives the same run", "1")
    .option("-r, --runs <number>", `number of runs, starting at --seed (default: ${defaultRuns})`)
    .option("--set <path=value>", "override a value, using the file's syntax (repeatable)", collectSet)
    .option("--without <path>", "remove a key (repeatable)", collectWithout)
    .option("--against <file>", "another graph to compare with (default with --set or --without: the unchanged file)")
    .option(
      "--weak-spots",
      "find the saturation point, the most damaging faults, and fixes; see docs/guides/simulate.md",
    )
    .option("--budget <number>", "with --weak-spots, stop after this many simulation events (default: 500 million)")
    .option("--threads <number>", "with --weak-spots, the number of worker threads (default: one per core)")
    .option("--json", "print the results as JSON")
    .option("--no-series", "with --json, leave out the time series")
    .option("--format <format>", graphExportFormats.map(({ id }) => id).join(", "))
    .option("--start <time>", "with an OTLP format, when the run starts: 2027-01-04T09:00Z, or recent to end it now")
    .option("--hide-incidents", "with --format otlp, leave out the events that name the injected faults")
    .option("-o, --output <file>", "the file to write with --format (default: standard output)")
    .option("--force", "overwrite an existing file")
    .addHelpText("after", `\nFormats:\n${formats}\n`)
    .action(async (file: string, options: SimulateOptions, command: Command) => {
      assertCompatible(command, options);
      const edits = [...(options.set ?? []), ...(options.without ?? [])];
      const source = readTextFile(file);
      const graph = readServiceGraph(source, basename(file), edits);
      const guesses = listGuessedPaths(source).filter(
        (guessed) => !edits.some(({ path }) => toDotted(guessed).startsWith(toDotted(path))),
      );
      const isOutline = lacksCapacities(source, guesses);
      if (options.weakSpots === true) {
        const text = edits.length === 0 ? source : formatServiceGraph(graph);
        exitStatus.code = await reportWeakSpots(text, { guesses, lacksCapacities: isOutline }, options, terminal);
        return;
      }
      if (isOutline) assertIncidentsReached(graph, file);
      const control =
        options.against === undefined
          ? edits.length > 0
            ? readGraph(file, [])
            : undefined
          : readGraph(options.against, []);
      const seed = parseInteger("--seed", options.seed, 0, maxSeed);
      const caveats = formatGuessWarning(guesses);
      if (options.format === undefined) return simulate(graph, control, seed, { ...options, caveats }, terminal);
      writeExport(graph, seed, options, terminal);
      for (const caveat of caveats) terminal.err(`${caveat}\n`);
    });
}

/** Rejects options that would otherwise be silently ignored. */
function assertCompatible(command: Command, options: SimulateOptions): void {
  const { weakSpots, series, json, format } = options;
  if (options.start !== undefined && format !== "otlp" && format !== "otlp-metrics")
    throw new UserError("--start needs --format otlp or otlp-metrics.");
  if (options.hideIncidents === true && format !== "otlp") throw new UserError("--hide-incidents needs --format otlp.");
  if (!series && json !== true) throw new UserError("--no-series needs --json.");
  const unused = weakSpots === true ? ["seed", "runs", "against", "format", "output"] : ["budget", "threads"];
  const ignoredOption = unused.find((name) => command.getOptionValueSource(name) === "cli");
  if (ignoredOption === undefined) return;
  throw new UserError(
    weakSpots === true
      ? `--weak-spots doesn't use --${ignoredOption}. Remove it.`
      : `--${ignoredOption} needs --weak-spots.`,
  );
}

/** An imported graph may be missing calls, and would then seem to survive an incident that no request meets. */
function assertIncidentsReached(graph: ServiceGraph, file: string): void {
  const targets = (graph.incidents ?? []).flatMap((incident) => ("service" in incident ? [incident.service] : []));
  const missed = listUnreachedServices(graph).filter((name) => targets.includes(name));
  if (missed.length === 0) return;
  throw new UserError(
    `No request reaches ${missed.join(" or ")} yet, so an incident there would have no effect. Add the calls that ${file} lists under "Unknown".`,
  );
}

/** Writes a path so that another path starts with it exactly if it's inside. */
const toDotted = (path: string): string => `${path.replaceAll("[", ".").replaceAll("]", "")}.`;

const readGraph = (file: string, edits: readonly DeclarationEdit[]): ServiceGraph =>
  readServiceGraph(readTextFile(file), basename(file), edits);

function collectSet(text: string, previous: readonly DeclarationEdit[] = []): readonly DeclarationEdit[] {
  const pos = text.indexOf("=");
  if (pos < 1) {
    throw new UserError(`--set takes path=value, such as --set services.shop.instances=5; got "${text}".`);
  }
  return [...previous, { kind: "set", path: text.slice(0, pos).trim(), value: text.slice(pos + 1).trim() }];
}

const collectWithout = (path: string, previous: readonly DeclarationEdit[] = []): readonly DeclarationEdit[] => [
  ...previous,
  { kind: "without", path },
];

/** Serializes typed arrays as lists, and non-finite numbers as null or a string. */
function jsonReplacer(key: string, value: unknown): unknown {
  // The heat map is large, and the exports already include it.
  if (key === "heat") return undefined;
  if (value === Infinity) return "Infinity";
  if (value instanceof Float64Array) return Array.from(value, (number) => (Number.isFinite(number) ? number : null));
  return value;
}

const isSeries = (value: unknown): boolean => value instanceof Float64Array;

function omitSeries(key: string, value: unknown): unknown {
  // The key isn't enough, because a service may be named "series".
  const isGroup = (key === "series" || key === "use") && Object.values(value ?? {}).some(isSeries);
  return isGroup || isSeries(value) ? undefined : jsonReplacer(key, value);
}

function simulate(
  graph: ServiceGraph,
  control: ServiceGraph | undefined,
  seed: number,
  options: SimulateOptions & { readonly caveats: readonly string[] },
  terminal: Terminal,
): void {
  const runs = parseInteger("--runs", options.runs ?? defaultRuns, 1, 10_000);
  const progress = createProgressLine(terminal);
  progress.show(`${graph.name}: ${pluralize(runs, "run")}`);
  const measured = replicateGraph(graph, seed, runs);
  const replications = { ...measured, warnings: [...options.caveats, ...measured.warnings] };
  const before = control === undefined ? undefined : replicateGraph(control, seed, runs);
  progress.clear();
  const { first, figures, warnings } = replications;
  const changes = before === undefined ? undefined : replicatedChanges(figures, before.figures);
  if (options.json === true) {
    const compared = { control: before?.figures, controlWarnings: before?.warnings, changes };
    terminal.out(
      `${JSON.stringify({ ...first, warnings, runs, figures, ...compared }, options.series ? jsonReplacer : omitSeries, 2)}\n`,
    );
    return;
  }
  terminal.out(describeGraphRun(graph, replications));
  if (before === undefined || changes === undefined) return;
  const name = options.against ?? "the unchanged file";
  terminal.out(describeChanges(changes, { name, runs, warnings: before.warnings }));
}

/** Returns the Unix time in µs at which an exported run starts. */
function parseStartTime(text: string, { duration }: ServiceGraph): number {
  if (text === "recent") return Math.max(0, Date.now() * 1_000 - duration);
  const [, day] = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  const time = Date.parse(text) * 1_000;
  // Date.parse turns February 30 into a day in March.
  const isRealDay = day !== undefined && new Date(day).toJSON()?.startsWith(day);
  if (isRealDay && time >= 0 && Number.isSafeInteger(time + duration)) return time;
  throw new UserError(
    `--start takes recent, or a time from 1970 to 2254 with its time zone, such as 2027-01-04T09:00Z; got "${text}".`,
  );
}

function writeExport(graph: ServiceGraph, seed: number, options: SimulateOptions, terminal: Terminal): void {
  if (options.runs !== undefined || options.json === true) {
    const flag = options.runs === undefined ? "--json" : "--runs";
    throw new UserError(`--format writes a single run in its own format. Remove ${flag}.`);
  }
  const format = graphExportFormats.find(({ id }) => id === options.format);
  if (format === undefined) {
    throw new UserError(
      `Unknown format "${options.format!}". Formats: ${graphExportFormats.map(({ id }) => id).join(", ")}.`,
    );
  }
  if (options.output !== undefined) assertWritable(options.output, options.force === true);
  const exportOptions = {
    ...(options.start !== undefined && { startTime: parseStartTime(options.start, graph) }),
    hideIncidents: options.hideIncidents === true,
  };
  // The request count is only known after a run, and running twice is cheap.
  const requests = Object.values(simulateGraph(graph, seed).sources).reduce(
    (sum, { totals }) => sum + totals.requests,
    0,
  );
  const traceEvery = Math.max(1, Math.ceil(requests / maxTraces));
  const text = exportGraphRun(simulateGraph(graph, seed, { traceEvery }), format.id, exportOptions);
  if (options.output === undefined) {
    terminal.out(text.endsWith("\n") ? text : `${text}\n`);
    return;
  }
  writeFile(options.output, text, options.force === true);
  terminal.err(`Wrote ${options.output}. ${format.description}\n`);
}
