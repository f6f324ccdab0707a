import { Option } from "commander";
import type { Command } from "commander";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Environment, ExitStatus } from "../../command-line.ts";
import { addLines } from "../../files.ts";
import { editionDefault, findEditionDir } from "../../find-edition.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { createFetchFromOption, createFetchOption } from "../rehearse/archives/fetch-options.ts";
import { buildPages, getDefaultOutput } from "./build-pages.ts";
import { checkEdition } from "./check-edition.ts";
import type { VerifyOptions } from "./edition-actions.ts";
import { addEditionNew } from "./edition-new.ts";
import type { TestOptions } from "./runbooks/test-edition.ts";

/** These load the whole handbook, which `new` doesn't need and `check` and `build` leave to a child process. */
async function loadActions() {
  (await import("@fieldbook/site/static")).useShippedResults();
  return import("./edition-actions.ts");
}

const dirHelp = `the edition's directory (default: ${editionDefault})`;

function requireDir(argument: string | undefined, environment: Environment): string {
  const dir = findEditionDir(argument, environment);
  if (dir !== undefined) return dir;
  throw new UserError("There's no edition.yaml in this directory or above it. Pass the edition's directory.");
}

/** `fieldbook edition …`: manages an organization's edition, a directory of overrides to the handbook. */
export function addEdition(
  program: Command,
  terminal: Terminal,
  exitStatus: ExitStatus,
  environment: Environment,
): void {
  const edition = program.command("edition");
  addEditionNew(edition, terminal);
  edition
    .command("copy-incident")
    .argument("<incident>", "a stock incident that's written in Markdown, such as split-brain")
    .argument("[dir]", dirHelp)
    .description("Copy a stock incident into pages/rehearsals, as a template for your own")
    .action(async (name: string, dir: string | undefined) => {
      const { copyIncident } = await import("./copy-incident.ts");
      terminal.out(copyIncident(name, requireDir(dir, environment)));
    });
  edition
    .command("pin")
    .argument("[dir]", dirHelp)
    .argument("[id...]", "override IDs from `edition status`, after the directory (default: all)")
    .description("Mark overrides as up to date with the current handbook")
    .action(async (dir: string | undefined, ids: readonly string[]) => {
      await (await loadActions()).pin(requireDir(dir, environment), ids, terminal);
    });
  edition
    .command("blocks")
    .argument("<page>", "a page ID, such as operate/queues")
    .description("List a page's passage IDs, for use in replace:, before:, after:, and hide:")
    .option("--of <dir>", `an edition (default: ${editionDefault})`)
    .action(async (page: string, options: { readonly of?: string }) => {
      await (await loadActions()).printBlocks(page, findEditionDir(options.of, environment), terminal);
    });
  edition
    .command("status")
    .argument("[dir]", dirHelp)
    .description("List overrides whose original text in the handbook has changed")
    .option("--json", "print all overrides as JSON")
    .action(async (dir: string | undefined, options: { readonly json?: true }) => {
      await (await loadActions()).printStatus(requireDir(dir, environment), options, terminal, exitStatus);
    });
  edition
    .command("verify")
    .argument("[dir]", dirHelp)
    .description("Verify the claims with the edition's own numbers and store the results in its directory")
    .option("--threads <number>", "number of worker threads (default: one per core)")
    .option("--json", "print the evidence as a JSON array")
    .action(async (dir: string | undefined, options: VerifyOptions) => {
      await (await loadActions()).verify(requireDir(dir, environment), options, terminal);
    });
  addPublishing(edition, terminal, exitStatus, environment);
  addTest(edition, terminal, exitStatus, environment);
}

/** Inside an edition, its directory can be left out, so the first argument is a page unless it has an `edition.yaml`. */
function splitTestArguments(words: readonly string[], environment: Environment): readonly [string, ...string[]] {
  const [first, ...rest] = words;
  if (first !== undefined && existsSync(join(first, "edition.yaml"))) return [first, ...rest];
  return [findEditionDir(undefined, environment) ?? requireDir(first, environment), ...words];
}

function addTest(edition: Command, terminal: Terminal, exitStatus: ExitStatus, environment: Environment): void {
  edition
    .command("test")
    .argument("[dir]", dirHelp)
    .argument("[page...]", "runbooks or directories, such as pages/runbooks (default: every page with testedBy)")
    .description("Run the edition's runbooks against their incidents in a sandbox")
    .option("--container", "run them in Podman or Docker, on a machine that can't run them directly")
    .addOption(createFetchOption())
    .addOption(createFetchFromOption())
    .option("--record", "write each pass to its runbook's front matter, or remove the last one if it doesn't pass")
    .option("--json", "print the results as JSON")
    .addOption(new Option("--junit", "print JUnit XML, with unknown results as errors").conflicts("json"))
    .action(async (first: string | undefined, rest: readonly string[], options: TestOptions) => {
      const [dir, ...pages] = splitTestArguments(first === undefined ? [] : [first, ...rest], environment);
      const { testEdition } = await import("./runbooks/test-edition.ts");
      exitStatus.code = await testEdition(dir, pages, options, terminal, environment);
    });
}

function addPublishing(edition: Command, terminal: Terminal, exitStatus: ExitStatus, environment: Environment): void {
  edition
    .command("check")
    .argument("[dir]", dirHelp)
    .description("List the problems on an edition's pages, such as broken links, without building it")
    .option("--strict", "exit with 1 if there's a warning")
    .action(async (dir: string | undefined, options: { readonly strict?: true }) => {
      exitStatus.code = await checkEdition(requireDir(dir, environment), options.strict === true, terminal);
    });
  edition
    .command("build")
    .argument("[dir]", dirHelp)
    .description("Build an edition's site. Writes nothing if there's an error")
    .option("-o, --output <dir>", "the directory to write (default: dist in the edition, replacing an earlier build)")
    .option("--force", "replace an existing directory")
    .option("--strict", "treat warnings as errors")
    .action(
      async (
        argument: string | undefined,
        options: { readonly output?: string; readonly force?: true; readonly strict?: true },
      ) => {
        const dir = requireDir(argument, environment);
        const { output = getDefaultOutput(dir), force = options.output === undefined, strict } = options;
        terminal.err(await buildPages(dir, output, { force, strict }));
        // An edition may have no .gitignore, or one without this line.
        if (options.output === undefined) addLines(join(dir, ".gitignore"), ["/dist/"]);
        terminal.out(`Built the site in ${output}.\n`);
      },
    );
}
