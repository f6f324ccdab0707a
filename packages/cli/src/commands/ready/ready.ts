import { toExitCode } from "@fieldbook/kernel/verdict";
import { formatAccount } from "@fieldbook/input";
import type { Command } from "commander";
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Environment, ExitStatus } from "../../command-line.ts";
import { writeFile } from "../../files.ts";
import { loadLocalEdition } from "../../load-claims.ts";
import { parseInteger } from "../../numbers.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";

interface ReadyOptions {
  readonly folder?: string;
  readonly explain?: true;
  readonly json?: true;
  readonly markdown?: true;
  readonly oscal?: true;
  readonly today?: string;
  readonly soon: string;
}

const defaultDir = "fieldbook";

/** Registers `fieldbook ready`, which checks services against the handbook's checklists. */
export function addReady(program: Command, terminal: Terminal, exitStatus: ExitStatus, environment: Environment): void {
  const ready = program
    .command("ready")
    .argument("[service...]", "service names (default: all)")
    .option("--folder <dir>", `the directory with fieldbook.yaml (default: the current directory, or ${defaultDir}/)`)
    .option("--explain", "show the reason, chapter, and required evidence for every item")
    .option("--json", "print the results as JSON")
    .option("--markdown", "print Markdown, for a pull request")
    .option("--oscal", "print OSCAL assessment results, for auditors")
    .option("--today <date>", "use this date, such as 2026-12-03 (default: today)")
    .option("--soon <days>", "also show items that expire within this many days", "30")
    .action(async (services: readonly string[], options: ReadyOptions) => {
      await report(services, options, terminal, exitStatus, environment);
    });
  ready
    .command("init")
    .argument("[repository]", "the directory to scan", ".")
    .description(
      "Draft a fieldbook.yaml for you to correct, from the service catalog, CODEOWNERS, Git history, alerting rules, SLOs, and manifests",
    )
    .option("-o, --output <dir>", `the output directory (default: ${defaultDir}/ in the repository)`)
    .action(async (repository: string, options: { readonly output?: string }) => {
      await init(repository, options.output ?? join(repository, defaultDir), terminal);
    });
}

async function findDir(requested: string | undefined): Promise<string> {
  const { declarationFile } = await import("@fieldbook/assess");
  const candidates = requested === undefined ? [".", defaultDir] : [requested];
  const dir = candidates.find((candidate) => existsSync(join(candidate, declarationFile)));
  if (dir !== undefined) return dir;
  const location = requested ?? `the current directory or in ${defaultDir}/`;
  throw new UserError(`No ${declarationFile} found in ${location}. To create it: fieldbook ready init`);
}

async function report(
  requested: readonly string[],
  options: ReadyOptions,
  terminal: Terminal,
  exitStatus: ExitStatus,
  environment: Environment,
): Promise<void> {
  const assess = await import("@fieldbook/assess");
  if ([options.explain, options.json, options.markdown, options.oscal].filter(Boolean).length > 1) {
    throw new UserError("Choose one of --explain, --json, --markdown, and --oscal.");
  }
  const soonDays = parseInteger("--soon", options.soon, 0, 3650);
  const now = options.today === undefined ? Date.now() : assess.parseTimestamp(options.today);
  if (now === undefined) throw new UserError(`--today takes a date such as 2026-12-03; got "${options.today ?? ""}".`);
  const dir = await findDir(options.folder);
  const { readHandbook } = await import("./read-handbook.ts");
  const { items, handbook } = await readHandbook(await loadLocalEdition(environment));
  const today = options.today === undefined ? now : undefined;
  const { declaration, evidence, unlisted, skipped, input } = assess.readReadinessDir(dir, items, handbook, today);
  const all = assess.checkServices(declaration, evidence, now);
  const serviceNames = all.map(({ service }) => service);
  const names = new Set(requested.map((name) => name.toLowerCase()));
  const missing = requested.find(
    (name) => !serviceNames.some((service) => service.toLowerCase() === name.toLowerCase()),
  );
  if (missing !== undefined) {
    throw new UserError(`There's no service "${missing}". Choose one of: ${serviceNames.join(", ")}.`);
  }
  const services = names.size === 0 ? all : all.filter(({ service }) => names.has(service.toLowerCase()));
  const result = {
    declaration,
    now,
    soonDays,
    services,
    unlisted: names.size === 0 ? unlisted : [],
    skipped,
    input,
  };
  if (options.json === true) terminal.out(assess.formatJsonReport(result));
  else if (options.oscal === true) terminal.out(assess.formatOscal(result));
  else if (options.markdown === true) terminal.out(assess.formatMarkdownReport(result));
  else terminal.out(options.explain === true ? assess.formatExplanation(result) : assess.formatTextReport(result));
  exitStatus.code = toExitCode(assess.decideReadiness(services));
}

async function init(repository: string, dir: string, terminal: Terminal): Promise<void> {
  const { declarationFile, findServices, formatCount } = await import("@fieldbook/assess");
  const file = join(dir, declarationFile);
  if (existsSync(file))
    throw new UserError(`${file} already exists. Edit it, or use --output to write to another directory.`);
  const { text, services, files, skipped, input } = findServices(repository, dir);
  mkdirSync(dir, { recursive: true });
  writeFile(file, text, false);
  const records = join(dir, "records.jsonl");
  if (!existsSync(records)) writeFile(records, "", false);
  terminal.out(
    `Wrote a draft of ${file} with ${formatCount(services.length, "service")} from ${formatCount(files.length, "file")}.\n`,
  );
  for (const account of input) terminal.out(`${formatAccount(account)}\n`);
  if (skipped.length > 0) terminal.out(`Fully or partly skipped (${declarationFile} has the full list):\n`);
  for (const { reason, paths } of skipped) {
    terminal.out(`  ${paths[0]!} ${reason}${paths.length === 1 ? "" : ` (and ${paths.length - 1} more like it)`}\n`);
  }
  const task =
    services.length === 0 ? "No file shows a service, so add yours" : "The services are guesses. Correct them";
  terminal.out(`${task}, then run: fieldbook ready --folder ${dir}\n`);
}
