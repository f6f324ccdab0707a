import { whichTool } from "../../which-tool.ts";
import { dirname } from "node:path";
import { toExitCode } from "@fieldbook/kernel/verdict";
import * as probe from "@fieldbook/probe";
import { inferProject, runProbe } from "@fieldbook/sim/probe";
import type { Command } from "commander";
import type { ExitStatus } from "../../command-line.ts";
import { assertWritable, readTextFile, writeFile } from "../../files.ts";
import { parseInteger } from "../../numbers.ts";
import type { Terminal } from "../../terminal.ts";
import { canRedraw, createProgressLine, UserError } from "../../terminal.ts";
import { acceptedFile, acceptFindings, readAccepted } from "./accepted-file.ts";
import type { AcceptedOptions } from "./accepted-file.ts";
import { addRunOptions, readRunOptions, rejectRunOptions } from "./run-options.ts";
import type { RunOptions } from "./run-options.ts";

interface ProbeOptions extends RunOptions, AcceptedOptions {
  readonly env?: string;
  readonly migrate?: string;
  readonly redis?: true;
  readonly worker?: string[];
  readonly fake?: string[];
  readonly ignore?: string[];
  readonly budget?: string;
  readonly quick?: true;
  readonly json?: true | string;
  readonly junit?: true | string;
}

/** How often to print progress to a log, such as CI's. */
const logIntervalMs = 30_000;
const collect = (value: string, previous: readonly string[] = []): string[] => [...previous, value];

const help = `
Examples:
  # Run a service in any language
  fieldbook probe requests.http --schema schema.sql --run 'gunicorn app:wsgi'
  # Simulate a Node.js service, from its start script and .env.example
  fieldbook probe requests.http --migrate "npm run migrate"
  # Name the entry file and its variables
  fieldbook probe server.js requests.http --env probe.env --schema schema.sql

${whichTool}

docs/guides/probe.md describes the requests file and the findings.`;

/** Adds `fieldbook probe`, which compares faulty and overlapping runs of a service with clean ones. */
export function addProbe(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  addRunOptions(program.command("probe"))
    .usage("[options] [entry] <requests> [-- args...]")
    .argument("[entry]", "a Node.js service's entry file (default: the one in the start script)")
    .argument("[requests]", "an .http file, or a file of curl commands")
    .argument("[args...]", "after --, arguments for the service")
    .option("--env <file>", "variables for the service (without --run, on top of .env.example)")
    .option("--migrate <command>", "the command that creates the tables")
    .option("--schema <path>", "a SQL file, or a directory of them (default: prisma/migrations, if it exists)")
    .option("--postgres", "start PostgreSQL without waiting for the service to connect to it")
    .option("--redis", "start Redis without waiting for the service to connect to it")
    .option("--worker <file>", "a queue worker's entry file, or its command with --run (repeatable)", collect)
    .option("--fake <host=file>", "a fake for an outside service (repeatable; default: 200 {})", collect)
    .option(
      "--ignore <table>",
      "a table, table.column, outside host, refused address, or startup command to leave out (repeatable)",
      collect,
    )
    .option(
      "--budget <seconds>",
      "CPU time for each request (default: 600), or elapsed time with --run (default: 3600)",
    )
    .option("--quick", "only try the cases that are likeliest to find a bug")
    .option("--case <id>", "rerun one case, and print its sequence diagram")
    .option("--accepted <file>", `findings that don't fail the command (default: ${acceptedFile})`)
    .option("--write-accepted", "add this run's findings to the accepted file, as a baseline")
    .option("--json [file]", "print the report as JSON, or write it to a .json file")
    .option("--junit [file]", "print JUnit XML, or write it to an .xml file")
    .addHelpText("after", help)
    .action(async (_entry: unknown, _requests: unknown, _args: unknown, options: ProbeOptions, { args }: Command) => {
      // Commander drops the --, so count the words after it.
      const { rawArgs } = program as Command & { readonly rawArgs: readonly string[] };
      const serviceArgs = rawArgs.includes("--") ? rawArgs.slice(rawArgs.indexOf("--") + 1) : [];
      exitStatus.code = await run(args.slice(0, args.length - serviceArgs.length), serviceArgs, options, terminal);
    });
}

function checkOptions({ json, junit, case: id }: ProbeOptions): void {
  if (json === true && junit === true) throw new UserError("Give --json or --junit a file name. Only one can print.");
  for (const [flag, file, extension] of [
    ["--json", json, ".json"],
    ["--junit", junit, ".xml"],
  ] as const) {
    if (typeof file !== "string") continue;
    // Otherwise `--json server.js` would overwrite the service.
    if (!file.endsWith(extension))
      throw new UserError(`${flag} takes a ${extension} file; got "${file}". To print, put ${flag} last.`);
    assertWritable(file, true);
  }
  if (id !== undefined && !/^\d+\.\d+$/.test(id)) throw new UserError(`--case takes an ID such as 2.7; got "${id}".`);
}

function parseFake(text: string): [host: string, file: string] {
  const [, host, file] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (host !== undefined && file !== undefined) return [host, file];
  throw new UserError(`--fake takes HOST=FILE, such as api.stripe.com=fake.mjs; got "${text}".`);
}

interface Backend {
  readonly inferred: readonly string[];
  /** The variables that the service is given, or may load. */
  readonly settings: readonly probe.Setting[];
  start(onProgress: probe.ProgressListener): Promise<{ result: probe.Result; loaded?: readonly probe.Setting[] }>;
}

function chooseBackend(
  files: readonly string[],
  args: readonly string[],
  options: ProbeOptions,
  shared: Pick<probe.Plan, "steps" | "redis" | "workers" | "fakes" | "ignore" | "budgetMs" | "only" | "isQuick">,
): Backend {
  const cwd = process.cwd();
  const envText = options.env === undefined ? undefined : readTextFile(options.env);
  const commands = [options.run ?? "", options.migrate ?? "", ...shared.workers];
  const found = [
    ...probe.parseSettings(envText ?? ""),
    ...probe.findSettings(
      cwd,
      files.map((file) => dirname(file)),
      commands,
    ),
  ];
  if (options.run === undefined) {
    rejectRunOptions(options);
    const { project, inferred } = inferProject({ ...options, envText, cwd, entry: files.at(-2), args });
    const start: Backend["start"] = (onProgress) => runProbe({ ...project, ...shared }, options.isolation, onProgress);
    return { inferred, settings: [...found, ...Object.entries(project.env)], start };
  }
  const env = probe.parseDotenv(envText ?? "");
  const plan = { ...shared, ...readRunOptions(options.run, options), cwd, env, migrate: options.migrate };
  return {
    inferred: [],
    settings: found,
    start: async (onProgress) => ({ result: await probe.probeCommand(plan, onProgress) }),
  };
}

/** Runs the probe, and prints its progress and each new finding. */
async function startWithProgress(
  backend: Backend,
  redactor: probe.Redactor,
  listNews: (partial: probe.Result) => string,
  terminal: Terminal,
): ReturnType<Backend["start"]> {
  const line = createProgressLine(terminal);
  let loggedAt = Date.now();
  try {
    return await backend.start((progress, partial) => {
      const found = partial === undefined ? "" : listNews(partial);
      if (found !== "") {
        line.clear();
        terminal.err(found);
      }
      const text = redactor.hideInText(progress);
      line.show(text.slice(0, 79));
      if (canRedraw(terminal) || Date.now() - loggedAt < logIntervalMs) return;
      loggedAt = Date.now();
      terminal.err(`${text}\n`);
    });
  } catch (error) {
    // It may quote the probing process's output.
    if (error instanceof Error) {
      error.stack = redactor.hideInText(error.stack ?? "");
      error.message = redactor.hideInText(error.message);
    }
    throw error;
  } finally {
    line.clear();
  }
}

async function run(
  files: readonly string[],
  args: readonly string[],
  options: ProbeOptions,
  terminal: Terminal,
): Promise<0 | 1 | 2> {
  checkOptions(options);
  if (options.run !== undefined && files.length + args.length !== 1)
    throw new UserError(
      "With --run, pass only the requests file, and quote the command: requests.http --run 'COMMAND'",
    );
  const requests = files.at(-1);
  if (requests === undefined || files.length > 2 || /\.[cm]?[jt]s$/.test(requests))
    throw new UserError(
      "Pass a file of requests, after the optional entry file: fieldbook probe server.js requests.http",
    );
  const steps = probe.parseRequests(
    readTextFile(requests),
    requests,
    options.run === undefined ? undefined : Date.now(),
  );
  const accepted = readAccepted(options);
  const backend = chooseBackend(files, args, options, {
    steps,
    redis: options.redis === true,
    workers: options.worker ?? [],
    fakes: Object.fromEntries((options.fake ?? []).map(parseFake)),
    ignore: options.ignore ?? [],
    budgetMs:
      parseInteger("--budget", options.budget ?? (options.run === undefined ? "600" : "3600"), 1, 86_400) * 1000,
    only: options.case,
    isQuick: options.quick === true && options.case === undefined,
  });
  const early = new probe.Redactor(steps, backend.settings);
  const inferred = backend.inferred.map((line) => early.hideInText(line));
  if (inferred.length > 0) terminal.err(`${inferred.join("\n")}\n\n`);
  const announce = probe.createAnnouncer();
  const listNews = (partial: probe.Result): string =>
    options.case === undefined
      ? announce(probe.buildReport(early.hideInResult(partial), accepted.map(early.hideInName), inferred))
      : "";
  const { result: raw, loaded = [] } = await startWithProgress(backend, early, listNews, terminal);
  const redactor = new probe.Redactor(steps, [...backend.settings, ...loaded]);
  const result = redactor.hideInResult(probe.addUnreadDeclarations(raw, steps));
  let report = probe.buildReport(result, accepted.map(redactor.hideInName), inferred);
  try {
    if (options.writeAccepted) {
      terminal.err(acceptFindings(result, options, redactor.hideInName));
      report = probe.buildReport(result, readAccepted(options).map(redactor.hideInName), inferred);
    }
  } finally {
    writeReports(report, options, terminal);
  }
  return toExitCode(report.verdict);
}

/** Prints first, so that a file that can't be written doesn't lose a long run's report. */
function writeReports(report: ReturnType<typeof probe.buildReport>, options: ProbeOptions, terminal: Terminal): void {
  const [json, junit] = [probe.formatJson(report), probe.formatJunit(report)];
  const text = probe.formatText(report, options.case !== undefined);
  terminal.out(options.json === true ? json : options.junit === true ? junit : text);
  if (typeof options.json === "string") writeFile(options.json, json, true);
  if (typeof options.junit === "string") writeFile(options.junit, junit, true);
}
