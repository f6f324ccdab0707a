import type { Command } from "commander";
import { join } from "node:path";
import type { ExitStatus } from "../../command-line.ts";
import { addLines } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { buildPages, getDefaultOutput } from "./build-pages.ts";
import type { VerifyOptions } from "./edition-actions.ts";
import { addEditionNew } from "./edition-new.ts";

/** These load the whole handbook, which `new` doesn't need and `build` leaves to the builder's process. */
async function loadActions() {
  (await import("@fieldbook/site/static")).useShippedResults();
  return import("./edition-actions.ts");
}

/** `fieldbook edition …`: manages an organization's edition, a directory of overrides to the handbook. */
export function addEdition(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  const edition = program.command("edition");
  addEditionNew(edition, terminal);
  edition
    .command("pin")
    .argument("<dir>", "the edition's directory")
    .argument("[id...]", "override IDs from `edition status` (default: all)")
    .description("Mark overrides as up to date with the current handbook")
    .action(async (dir: string, ids: readonly string[]) => {
      await (await loadActions()).pin(dir, ids, terminal);
    });
  edition
    .command("blocks")
    .argument("<page>", "a page ID, such as operate/queues")
    .description("List a page's passage IDs, for use in replace:, before:, after:, and hide:")
    .option("--of <dir>", "an edition (default: the handbook)")
    .action(async (page: string, options: { readonly of?: string }) => {
      await (await loadActions()).printBlocks(page, options, terminal);
    });
  edition
    .command("status")
    .argument("<dir>", "the edition's directory")
    .description("List overrides whose original text in the handbook has changed")
    .option("--json", "print all overrides as JSON")
    .action(async (dir: string, options: { readonly json?: true }) => {
      await (await loadActions()).printStatus(dir, options, terminal, exitStatus);
    });
  edition
    .command("verify")
    .argument("<dir>", "the edition's directory")
    .description("Verify the claims with the edition's own numbers and store the results in its directory")
    .option("--threads <number>", "number of worker threads (default: one per core)")
    .option("--json", "print the evidence as a JSON array")
    .action(async (dir: string, options: VerifyOptions) => {
      await (await loadActions()).verify(dir, options, terminal);
    });
  addPublishing(edition, terminal, exitStatus);
}

function addPublishing(edition: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  edition
    .command("check")
    .argument("<dir>", "the edition's directory")
    .description("List the problems on an edition's pages, such as broken links, without building it")
    .option("--strict", "exit with 1 if there's a warning")
    .action(async (dir: string, options: { readonly strict?: true }) => {
      await (await loadActions()).check(dir, options, terminal, exitStatus);
    });
  edition
    .command("build")
    .argument("<dir>", "the edition's directory")
    .description("Build an edition's site. Writes nothing if there's an error")
    .option("-o, --output <dir>", "the directory to write (default: dist in the edition, replacing an earlier build)")
    .option("--force", "replace an existing directory")
    .option("--strict", "treat warnings as errors")
    .action(
      async (dir: string, options: { readonly output?: string; readonly force?: true; readonly strict?: true }) => {
        const { output = getDefaultOutput(dir), force = options.output === undefined, strict } = options;
        terminal.err(await buildPages(dir, output, { force, strict }));
        // An edition from an earlier release has no .gitignore.
        if (options.output === undefined) addLines(join(dir, ".gitignore"), ["/dist/"]);
        terminal.out(`Built the site in ${output}.\n`);
      },
    );
}
