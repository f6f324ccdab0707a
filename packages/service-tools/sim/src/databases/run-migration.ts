// A migration command runs outside the simulator, so it has to be kept away from real files and databases.
import { existsSync, statSync, writeFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Supervisor } from "@fieldbook/processes";
import { findNamespaces, readNamespaceIds } from "@fieldbook/probe/isolation";
import { createGuard } from "./migration-guard.ts";
import { describeUnisolatedMigration, discardedPrefix, relay } from "./migration-isolation.ts";
import type { IsolatedCommand } from "./migration-isolation.ts";

export interface Migration {
  readonly command: string;
  /** The private database. */
  readonly url: URL;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /**
   * Replaces the project's `.env` files in Node processes. It comes with a config that can name any user and database
   * on the private port. Without it, the command's connections to that port are left as they are.
   */
  readonly envFile?: string;
  /** Whether it gets its own namespaces. The probe's migrations already share the service's. */
  readonly needsNamespaces: boolean;
  /** The end of the error message if the command fails. */
  readonly advice: string;
}

const timeoutMs = 600_000;

/**
 * Guards programs that aren't Node, if the user opted out of isolation. libpq and most other drivers send PGOPTIONS
 * when they connect, and a server rejects a session that selects a text search configuration it doesn't have. Only the
 * private server has this one.
 */
const marker = "pg_catalog.fieldbook_only_migrates_its_private_database";

async function queryOnce(url: URL, sql: string): Promise<Record<string, string> | undefined> {
  const pg = (await import("pg")).default;
  const client = new pg.Client({ connectionString: url.href, ssl: false });
  await client.connect();
  try {
    return (await client.query<Record<string, string>>(sql)).rows[0];
  } finally {
    await client.end();
  }
}

/** Creates the marker, also in the databases that tools connect to or copy in order to create another. */
async function markServer(url: URL): Promise<void> {
  for (const database of [url.pathname, "/postgres", "/template1"]) {
    await queryOnce(new URL(database, url), `create text search configuration ${marker} (copy = english)`);
  }
}

/** A migration often loads the whole service, which then waits for Redis. This server's data is discarded. */
async function startScratchRedis(supervisor: Supervisor): Promise<Record<string, string>> {
  const program = process.env["PATH"]
    ?.split(delimiter)
    .map((dir) => resolve(dir, "redis-server"))
    .find(existsSync);
  if (program === undefined) return {};
  const socket = join(supervisor.dir, "redis.sock");
  const server = supervisor.start(program, ["--port", "0", "--unixsocket", socket, "--save", ""]);
  await server.waitUntil("Redis is ready", () => statSync(socket));
  return { 6379: socket };
}

/** Returns the words that run a command in its own namespaces. */
function isolateCommand(settings: Omit<IsolatedCommand, "outerIds">): string[] {
  const namespaces = findNamespaces();
  if ("problem" in namespaces) {
    const subject = `"${settings.command}"`;
    throw new Error(describeUnisolatedMigration(subject, namespaces.problem, '"schema"', '"isolation: false"'));
  }
  const worker = fileURLToPath(new URL("./migration-worker.ts", import.meta.url));
  const isolated: IsolatedCommand = { ...settings, outerIds: readNamespaceIds() };
  return [...namespaces.prefix, process.execPath, worker, JSON.stringify(isolated)];
}

/** @param supervisor Owns the command's processes and files. Close it afterward. */
export async function runGuardedMigration(supervisor: Supervisor, migration: Migration): Promise<void> {
  const { command, url, cwd, env, envFile, needsNamespaces, advice } = migration;
  await markServer(url);
  const { dir = "" } = (await queryOnce(url, "select current_setting('unix_socket_directories') as dir")) ?? {};
  // The server's directory may belong to a user that the command's namespace doesn't have.
  const socket = join(supervisor.dir, "pg.sock");
  const guard = join(supervisor.dir, "guard.cjs");
  writeFileSync(
    guard,
    createGuard({
      sockets: { 5432: socket, [url.port]: socket, ...(await startScratchRedis(supervisor)) },
      user: url.username,
      database: url.pathname.slice(1),
      ownPort: envFile === undefined ? Number(url.port) : undefined,
      envFile,
    }),
  );
  const guards = {
    NODE_OPTIONS: `--require ${JSON.stringify(guard)}`,
    PGOPTIONS: `${env["PGOPTIONS"] ?? ""} -c default_text_search_config=${marker}`.trim(),
    npm_config_update_notifier: "false",
  };
  const [program, ...args] = needsNamespaces
    ? isolateCommand({ command, socket, port: Number(url.port), env: guards })
    : ["/bin/sh", "-c", command];
  const server = await relay({ path: socket }, join(dir, `.s.PGSQL.${url.port}`));
  const child = supervisor.start(program!, args, {
    cwd,
    env: { ...env, HOME: process.env["HOME"], ...(!needsNamespaces && guards) },
  });
  const timer = setTimeout(() => void child.kill(), timeoutMs);
  const { code, description } = await child.exited;
  clearTimeout(timer);
  server.close();
  if (code !== 0) throw new Error(`"${command}" ${description}:\n${child.log(20)}\n${advice}`);
  const lastLine = child.log(1);
  if (lastLine.startsWith(discardedPrefix))
    process.emitWarning(`${lastLine}. If the test needs them, create them in a step before it.`);
}
