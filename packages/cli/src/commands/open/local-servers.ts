import { chooseData, reloadScriptUrl, startPendingServer, startServer, useSqliteIn } from "@fieldbook/server/run";
import type { PendingSite } from "@fieldbook/server/run";
import { serve } from "@fieldbook/server/serve";
import { BuilderProcess, startPreview } from "@fieldbook/site/builder";
import type { ChildProcess } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Environment } from "../../command-line.ts";
import { listEditionDirs } from "../../edition-dirs.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { getEditionHeapFlag, relayPreviewLog } from "../edition/builder-memory.ts";
import { untilAborted } from "../serve/lifetime.ts";

interface Context {
  readonly port: number;
  readonly environment: Environment;
  readonly terminal: Terminal;
  readonly signal: AbortSignal;
}

function announceAndWait(url: string, { terminal, signal }: Context): Promise<void> {
  terminal.out(`Fieldbook is open at ${url}\n`);
  return untilAborted(signal);
}

/** Marks each page as a static copy, so that it doesn't request comments. */
const staticMark = {
  fingerprint: "static",
  addTo: (page: string): string => page.replace(/<html lang="[\w-]+"(?=>)/, '$& data-static-root="/"'),
};

/** Serves a directory's files, without comments. */
export async function openFiles(folder: string, context: Context): Promise<void> {
  const server = await serve({ folder, port: context.port, additions: () => Promise.resolve(staticMark) });
  await announceAndWait(server.url, context);
  await server.close();
}

const getOwnEnvironment = ({ environment, terminal }: Context): Promise<Environment> =>
  chooseData(environment, (line) => terminal.err(line));

/** A preview's comments are temporary, because real ones would be moved to match drafts. */
const getPreviewEnvironment = (edition: string, dataDir: string, { environment }: Context): Environment =>
  useSqliteIn(dataDir, { ...environment, FIELDBOOK_EDITION: resolve(edition) });

/** Serves the built handbook, with the user's own comments. */
export async function openBuilt(folder: string, context: Context): Promise<void> {
  const started = await startServer({ folder, port: context.port }, await getOwnEnvironment(context));
  await announceAndWait(started.server.url, context);
  await started.stop();
}

function startEditionPreview(dir: string, edition: string, environment: Environment, terminal: Terminal): PendingSite {
  const nodeOptions = `${getEditionHeapFlag()} ${environment["NODE_OPTIONS"] ?? ""}`.trim();
  const env = { ...environment, NODE_OPTIONS: nodeOptions };
  const readLog = (child: ChildProcess) => relayPreviewLog(child, nodeOptions, (text) => terminal.err(text));
  return startPreview({ dir, env, reloadScript: reloadScriptUrl, readLog }, listEditionDirs(edition));
}

function startHandbookBuild(dir: string, env: Environment): PendingSite {
  const builder = new BuilderProcess({ dir, env });
  return { buildFile: (path) => builder.buildFile(path), close: () => builder.stop() };
}

/** Builds the front page without waiting for a request, because the first page has to read all the others. */
async function reportProgress(site: PendingSite, { terminal, signal }: Context): Promise<void> {
  terminal.err("Reading the pages. A large edition can take a minute...\n");
  const result = await site.buildFile("index.html");
  if (signal.aborted) return;
  if ("error" in result) throw new UserError(result.error);
  terminal.err("The pages are ready.\n");
}

/** Builds pages as they're requested: an edition's preview, or the handbook with the user's build-time settings. */
export async function openUnbuilt(edition: string | undefined, context: Context): Promise<void> {
  const workDir = mkdtempSync(join(tmpdir(), "fieldbook-open-"));
  const folder = join(workDir, "site");
  let site: PendingSite | undefined;
  try {
    mkdirSync(folder);
    const environment =
      edition === undefined
        ? await getOwnEnvironment(context)
        : getPreviewEnvironment(edition, join(workDir, "data"), context);
    site =
      edition === undefined
        ? startHandbookBuild(folder, environment)
        : startEditionPreview(folder, edition, environment, context.terminal);
    const failure = Promise.withResolvers<never>();
    const started = await startPendingServer({ folder, port: context.port }, environment, site, failure.reject);
    try {
      const stopped = announceAndWait(started.server.url, context);
      reportProgress(site, context).catch(failure.reject);
      await Promise.race([stopped, failure.promise]);
    } finally {
      await started.stop();
    }
  } finally {
    await site?.close();
    rmSync(workDir, { recursive: true, force: true, maxRetries: 3 });
  }
}
