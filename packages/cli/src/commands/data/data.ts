import type { AuditHead } from "@fieldbook/server";
import type { Command } from "commander";
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { assertWritable, writeFile } from "../../files.ts";
import { formatCounts, ownerOnly, loadServer, loadExistingStore, withUserErrors, withStore } from "./data-store.ts";
import { addBackup, addRestore } from "./data-backup.ts";
import { addPerson } from "./data-person.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import type { Environment, ExitStatus } from "../../command-line.ts";

const locationHelp = `
These commands use the server's settings: FIELDBOOK_DATA (a directory) or FIELDBOOK_DATABASE_URL (PostgreSQL).
With neither, they use the same default directory as \`fieldbook serve\`. See docs/hosting/backup.md.`;

/** `fieldbook data …`: backup, restore, export, move, audit, owner-link. */
export function addData(
  program: Command,
  terminal: Terminal,
  exitStatus: ExitStatus,
  environment: Environment = process.env,
): void {
  const data = program.command("data").addHelpText("after", locationHelp);
  addBackup(data, terminal, environment);
  addRestore(data, terminal, environment);
  addThreadExport(data, terminal, environment);
  addMove(data, terminal, environment);
  addAudit(data, terminal, exitStatus, environment);
  addOwnerLink(data, terminal, environment);
  addPerson(data, terminal, environment);
}

interface ExportOptions {
  readonly format: string;
  readonly output: string;
  readonly force?: true;
}

function addThreadExport(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("export")
    .description("Export all threads as JSON or Markdown")
    .requiredOption("-f, --format <id>", "json, or markdown (one file per thread)")
    .requiredOption("-o, --output <path>", "a file for json, a directory for markdown")
    .option("--force", "overwrite existing files")
    .action(async ({ format, output, force }: ExportOptions) => {
      if (format !== "json" && format !== "markdown") {
        throw new UserError(`Unknown format "${format}". Choose json or markdown.`);
      }
      if (format === "json") assertWritable(output, force === true);
      else if (force !== true && existsSync(output) && readdirSync(output).length > 0) {
        throw new UserError(`${output} isn't empty. Use --force to write into it, or choose another name.`);
      }
      const { exportThreads, threadAsMarkdown } = await loadServer();
      const threads = await withStore(environment, exportThreads);
      if (format === "json")
        writeFile(output, `${JSON.stringify({ threads }, undefined, 2)}\n`, force === true, ownerOnly.file);
      else {
        await withUserErrors(async () => mkdirSync(output, { recursive: true, mode: ownerOnly.dir }));
        for (const thread of threads) {
          writeFile(join(output, `${thread.thread.id}.md`), threadAsMarkdown(thread), true, ownerOnly.file);
        }
      }
      terminal.out(`Wrote ${threads.length === 1 ? "1 thread" : `${threads.length} threads`} to ${output}.\n`);
    });
}

/** The source of a move is SQLite, whichever database the settings already name. */
const withoutDatabase = (environment: Environment): Environment =>
  Object.fromEntries(
    Object.entries(environment).filter(([name]) => !/^(?:FIELDBOOK_)?DATABASE_URL(?:_FILE)?$/.test(name)),
  );

function addMove(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("move")
    .description("Copy all data from SQLite in FIELDBOOK_DATA to an empty PostgreSQL database; stop the server first")
    .requiredOption("--to <url>", "postgres://user:password@host:5432/name?sslmode=verify-full")
    .action(async ({ to }: { readonly to: string }) => {
      const { move, openFieldbookStore } = await loadServer();
      const { assertDatabaseUrl, assertRenamed, writeStoreRecord } = await import("@fieldbook/server/startup");
      assertDatabaseUrl("--to", to);
      assertRenamed(environment);
      const counts = await withUserErrors(async () => {
        const { settings: from, id } = await loadExistingStore(withoutDatabase(environment));
        const target = { ...from, databaseUrl: to };
        const moved = await move(from, target, openFieldbookStore);
        // From now on, the SQLite file is out of date, so a server must not start on it.
        if (id !== undefined) writeStoreRecord(target, id);
        return moved;
      });
      terminal.out(formatCounts(counts));
      terminal.out(
        "Row counts match. Set FIELDBOOK_DATABASE_URL and start the server. Keep the old directory until you've checked that it works.\n",
      );
    });
}

/** Parses a head as printed by this command and `/operations/`: "12:" followed by 64 hex digits. */
function parseHead(text: string): AuditHead {
  const match = /^(\d{1,10}):([0-9a-f]{64})$/.exec(text);
  if (match === null) {
    throw new UserError(`"${text}" isn't an audit log head. Expected "12:" and 64 hexadecimal digits.`);
  }
  return { sequence: Number(match[1]), hash: match[2]! };
}

function addAudit(data: Command, terminal: Terminal, exitStatus: ExitStatus, environment: Environment): void {
  data
    .command("audit")
    .description("Verify the audit log; exit 1 if an entry was changed or removed")
    .option("--kept <head>", "the head from an earlier check, to detect removed or rewritten entries")
    .option("--json", "print the verdict as JSON")
    .action(async ({ kept: savedHead, json }: { readonly kept?: string; readonly json?: true }) => {
      const head = savedHead === undefined ? undefined : parseHead(savedHead);
      const { verifyAudit } = await loadServer();
      const verdict = await withStore(environment, async (store) => verifyAudit(store, head));
      if (!verdict.whole) exitStatus.code = 1;
      if (json === true) terminal.out(`${JSON.stringify(verdict, undefined, 2)}\n`);
      else if (verdict.whole) {
        const { sequence, hash } = verdict.head;
        terminal.out(
          `The log is intact up to entry ${sequence}. Store this head elsewhere and pass it to --kept: ${sequence}:${hash}\n`,
        );
      } else terminal.out(`Verification failed at entry ${verdict.sequence}. ${verdict.why}\n`);
    });
}

function addOwnerLink(data: Command, terminal: Terminal, environment: Environment): void {
  data
    .command("owner-link")
    .description("Print a sign-in link for an owner who has lost access (recorded in the audit log)")
    .option(
      "--email <address>",
      "the owner's email address; an existing account becomes an owner, otherwise one is created",
    )
    .action(async ({ email }: { readonly email?: string }) => {
      if (email !== undefined && !/^[^\s@]+@[^\s@]+$/.test(email.trim())) {
        throw new UserError(`--email takes an address such as ada@example.org; got "${email}".`);
      }
      const { createOwnerLink, readSettings } = await loadServer();
      const { readState } = await import("../serve/server-state.ts");
      const publicUrl = await withUserErrors(
        async () => readSettings(environment).publicUrl ?? readState(environment, "url"),
      );
      if (publicUrl === undefined) {
        throw new UserError(
          "FIELDBOOK_URL isn't set. Set it to the handbook's public URL, the same one the server uses.",
        );
      }
      const ownerLink = await withStore(environment, async (store) => createOwnerLink(store, publicUrl, email));
      const intro =
        ownerLink.email === undefined
          ? "This link expires in an hour. The person who opens it joins as an owner"
          : `This link expires in an hour. It lets ${ownerLink.email} set a new password and makes them an owner`;
      terminal.out(`${intro}:\n${ownerLink.link}\n`);
    });
}
