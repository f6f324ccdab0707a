import type { Command } from "commander";
import { dirname } from "node:path";
import { pluralize } from "@fieldbook/kernel/internal";
import type { Environment } from "../../command-line.ts";
import { assertWritable } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { formatCounts, loadServer, loadTargetSettings, withUserErrors, withStore, withStoreAt } from "./data-store.ts";

export function addBackup(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("backup")
    .description("Write a consistent backup to a file; the server can keep running")
    .requiredOption("-o, --output <file>", "the file to write")
    .option("--force", "overwrite an existing file")
    .action(async ({ output, force }: { readonly output: string; readonly force?: true }) => {
      assertWritable(output, force === true);
      const { backUp, countThreads, writeErasures } = await loadServer();
      const { writeBlocks } = await import("@fieldbook/server/internal");
      const { open, resolved } = await withStore(environment, async (store) => {
        await backUp(store, output);
        await writeErasures(store, dirname(output));
        await writeBlocks(store, dirname(output));
        return countThreads(store.db);
      });
      const restoreTarget =
        environment["FIELDBOOK_DATABASE_URL"] === undefined
          ? "with a different FIELDBOOK_DATA"
          : "with FIELDBOOK_DATABASE_URL set to an empty database";
      const threads = pluralize(open + resolved, "thread");
      terminal.out(
        `Backed up ${threads} to ${output}. To test it, run this ${restoreTarget}: fieldbook data restore ${output}\n`,
      );
    });
}

export function addRestore(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("restore")
    .argument("<file>", "a backup")
    .description("Restore a backup into an empty directory or database; revokes all sessions and unused links")
    .action(async (file: string) => {
      const { revokeStaleAccess, openFieldbookStore, readErasures, recordRestore, reapplyErasures, restore } =
        await loadServer();
      const { readBlocks, reapplyBlocks } = await import("@fieldbook/server/internal");
      const blocks = await withUserErrors(async () => readBlocks(dirname(file)));
      const erasures = await withUserErrors(async () => readErasures(dirname(file)));
      const target = await withUserErrors(() => loadTargetSettings(environment));
      const counts = await withUserErrors(async () => restore(file, target, openFieldbookStore));
      terminal.out(formatCounts(counts));
      const { reapplied, blocked, restoredAccess } = await withStoreAt(target, async (store) => {
        await recordRestore(store);
        return {
          reapplied: await reapplyErasures(store, erasures),
          blocked: await reapplyBlocks(store, blocks),
          restoredAccess: await revokeStaleAccess(store),
        };
      });
      if (reapplied.people + reapplied.threads + reapplied.posts > 0) {
        const deletions = [
          pluralize(reapplied.people, "person", "people"),
          pluralize(reapplied.threads, "thread"),
          pluralize(reapplied.posts, "post"),
        ].filter((item) => !item.startsWith("0 "));
        terminal.out(`Reapplied deletions made since the backup: ${deletions.join(", ")}.\n`);
      }
      if (blocked.emails.length > 0) {
        terminal.out(`Reapplied blocks made since the backup: ${blocked.emails.join(", ")}.\n`);
        if (restoredAccess.owners.length === 0) {
          terminal.out("No owner is left. To appoint one, run: fieldbook data owner-link --email ADDRESS\n");
        }
      }
      if (blocked.identities > 0) {
        const identities = pluralize(blocked.identities, "SSO identity", "SSO identities");
        terminal.out(`Blocked ${identities} that the backup has no account for.\n`);
      }
      const unmatched = blocked.unmatched.filter((id) => !erasures.some((line) => line.startsWith(`person ${id} `)));
      if (unmatched.length > 0) {
        terminal.out(
          `Couldn't block ${pluralize(unmatched.length, "user")} from blocked.txt with no account in this backup and no saved SSO identity: ${unmatched.join(", ")}. If they can use single sign-on, remove their access at your provider.\n`,
        );
      }
      if (restoredAccess.clearedConsents > 0) {
        terminal.out(
          `Cleared consent to save numbers for ${pluralize(restoredAccess.clearedConsents, "user")}, who may have withdrawn it since the backup. Their saved numbers were restored. Ask them to choose again at /account/.\n`,
        );
      }
      if (restoredAccess.people === 0) return;
      terminal.out(
        `All sessions and unused links were revoked. ${pluralize(restoredAccess.people, "person", "people")} can sign in with the passwords they had at the time of the backup. Owners: ${restoredAccess.owners.join(", ") || "none"}. ${pluralize(restoredAccess.tokens, "API token")} ${restoredAccess.tokens === 1 ? "is" : "are"} valid. If anyone has left since, block them at /people/.\n`,
      );
    });
}
