import type { Command } from "commander";
import { pluralize } from "@fieldbook/kernel/internal";
import type { Environment } from "../../command-line.ts";
import { assertWritable } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { formatCounts, loadServer, loadTargetSettings, withUserErrors, withStore } from "./data-store.ts";
import { describeRestore } from "./describe-restore.ts";

export function addBackup(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("backup")
    .description("Write a consistent backup, and update the journal next to it; the server can keep running")
    .requiredOption("-o, --output <file>", "the file to write")
    .option("--force", "overwrite an existing file")
    .action(async ({ output, force }: { readonly output: string; readonly force?: true }) => {
      assertWritable(output, force === true);
      const { backUp, countThreads } = await loadServer();
      const { open, resolved } = await withStore(environment, async (store) => {
        await backUp(store, output);
        return countThreads(store.db);
      });
      const restoreTarget =
        environment["FIELDBOOK_DATABASE_URL"] === undefined
          ? "with a different FIELDBOOK_DATA"
          : "with FIELDBOOK_DATABASE_URL set to an empty database";
      const threads = pluralize(open + resolved, "thread");
      terminal.out(
        `Backed up ${threads} to ${output}. Keep fieldbook-journal.json next to it. To test it, run this ${restoreTarget}: fieldbook data restore ${output}\n`,
      );
    });
}

export function addRestore(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("restore")
    .argument("<file>", "a backup")
    .description("Restore a backup into an empty directory or database; revokes all tokens and reapplies the journal")
    .option("--without-journal", "restore even if the journal is missing or older, because this backup is all you have")
    .action(async (file: string, { withoutJournal }: { readonly withoutJournal?: true }) => {
      const { openFieldbookStore, purgeDelayed, restore } = await loadServer();
      const report = await withUserErrors(async () =>
        restore(file, await loadTargetSettings(environment), openFieldbookStore, { withoutJournal }),
      );
      terminal.out(formatCounts(report.counts));
      for (const line of describeRestore(report)) terminal.out(`${line}\n`);
      if (!report.isPurged) terminal.err(`${purgeDelayed}\n`);
    });
}
