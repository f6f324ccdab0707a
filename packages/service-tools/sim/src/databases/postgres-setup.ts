import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { postgres, readSqlFiles } from "@fieldbook/databases/launchers";
import { initPostgres, launchPostgres, Supervisor } from "@fieldbook/processes";
import type { StartPostgresProgram } from "@fieldbook/processes";
import type { Client } from "pg";
import type { PostgresDatabase, PostgresOptions } from "../api.ts";
import { assertKnownOptions } from "../options.ts";
import { isPortable, launch } from "./launch.ts";
import { NativePostgres } from "./native-postgres.ts";
import { replaceClockFunctions, rewriteStoredClocks } from "./portable/postgres-clock.ts";
import { PortablePostgres } from "./portable/postgres.ts";
import { disconnectAll } from "./postgres.ts";
import { prepareReset } from "./postgres-files.ts";
import { runGuardedMigration } from "./run-migration.ts";

const settings = [
  // Durability doesn't matter, because the server never crashes.
  "full_page_writes=off",
  "wal_level=minimal",
  "max_wal_senders=0",
  "max_wal_size=64MB",
  "shared_buffers=32MB",
  // Background work would happen in real time.
  "autovacuum=off",
  "jit=off",
  "max_parallel_workers_per_gather=0",
  "max_parallel_maintenance_workers=0",
  "timezone=UTC",
];

/** Bases UUIDs on `random()`, which each connection seeds. A built-in function can be renamed but not replaced. */
const uuidBody =
  "returns uuid language sql as $u$ select overlay(overlay(md5(random()::text) placing '4' from 13) placing '8' from 17)::uuid $u$";
const seedBuiltinUuids = `alter function pg_catalog.gen_random_uuid rename to unseeded_uuid;
  create function pg_catalog.gen_random_uuid() ${uuidBody}`;
const seedExtensionUuids = `do $$ declare f regprocedure; begin
  for f in select oid from pg_proc where proname in ('uuid_generate_v4', 'gen_random_uuid') and probin is not null loop
    execute format($f$create or replace function %s ${uuidBody} $f$, f);
  end loop; end $$`;

const toPath = (given: string | URL, base = ""): string =>
  given instanceof URL ? fileURLToPath(given) : resolve(base, given);

function readScripts(source: string | URL, cwd: string): { name: string; sql: string }[] {
  const path = toPath(source, cwd);
  if (!existsSync(path)) {
    if (typeof source === "string" && /\s/.test(source) && !source.endsWith(".sql"))
      return [{ name: "schema", sql: source }];
    throw new Error(`${path} doesn't exist. Check the "schema" option.`);
  }
  const scripts = readSqlFiles(path);
  if (scripts.length === 0)
    throw new Error(`${path} has no .sql files. For other migrations, use the "migrate" option.`);
  return scripts;
}

async function applySchema(client: Client, schema: PostgresOptions["schema"], cwd: string): Promise<void> {
  for (const { name, sql } of [schema ?? []].flat().flatMap((source) => readScripts(source, cwd))) {
    await client.query(sql).catch((cause: { position?: string }) => {
      const line = cause.position === undefined ? "" : `:${sql.slice(0, Number(cause.position)).split("\n").length}`;
      throw new Error(`the SQL in ${name}${line} was rejected`, { cause });
    });
    await client.query("reset all");
  }
}

/** Runs in the project itself, not in a mirror as the probe does, because commands rely on its paths and `.env` values. */
async function runMigration(command: string, url: URL, cwd: string, needsNamespaces: boolean): Promise<void> {
  const env = {
    PATH: [join(cwd, "node_modules", ".bin"), process.env["PATH"]].join(delimiter),
    DATABASE_URL: url.href,
    PGHOST: url.hostname,
    PGPORT: url.port,
    PGUSER: url.username,
    PGPASSWORD: url.password,
    PGDATABASE: url.pathname.slice(1),
  };
  const advice =
    "The command may only connect to the private database, which is in DATABASE_URL and the PG* variables. " +
    'Make it read those, or pass a function as "migrate".';
  const supervisor = new Supervisor("migrate");
  try {
    await runGuardedMigration(supervisor, { command, url, cwd, env, needsNamespaces, advice });
  } finally {
    await supervisor.close();
  }
}

/** Starts a server and prepares the database `snapshot`, which each run copies. */
export async function startPostgres(options: PostgresOptions): Promise<PostgresDatabase> {
  assertKnownOptions("postgres()", options, ["schema", "migrate", "isolation", "cwd"]);
  const { schema, migrate } = options;
  const cwd = toPath(options.cwd ?? ".");
  // The package includes this driver, so a project doesn't need its own copy.
  return launch({ ...postgres, client: undefined }, async (supervisor, paths) => {
    const pg = (await import("pg")).default;
    const directory = supervisor.makeDir("pg", { unprivileged: true });
    const start: StartPostgresProgram = (program, args, how) =>
      supervisor.start(paths.get(program)!, args, { ...how, cwd: directory });
    // The Unix socket is in a private directory. Migration tools use TCP, which other local users can reach.
    await initPostgres(start, "data", ["--username=postgres", "--auth-local=trust", "--auth-host=scram-sha-256"]);
    const password = randomBytes(16).toString("hex");
    const overrides = [...settings, `unix_socket_directories=${directory}`];
    // From version 18, a backend that's waiting for an I/O worker would look idle.
    if (Number(readFileSync(join(directory, "data", "PG_VERSION"), "utf8")) >= 18) overrides.push("io_method=sync");
    // Portable mode breaks deadlocks itself, in virtual time.
    if (isPortable()) overrides.push("deadlock_timeout=2147483647");
    const { server, port } = await launchPostgres(start, "data", overrides);
    const connect = async (database: string): Promise<Client> => {
      // A lost connection also rejects the next query, which reports it.
      const client = new pg.Client({ host: directory, port, user: "postgres", database, ssl: false }).on(
        "error",
        () => {},
      );
      await client.connect();
      return client;
    };
    const control = await server.waitUntil("PostgreSQL is ready", () => connect("postgres"), { timeoutMs: 60_000 });
    await control.query(`alter user postgres password '${password}'`);
    await control.query("create database snapshot");
    const setup = await connect("snapshot");
    await setup.query(seedBuiltinUuids);
    if (isPortable()) await setup.query(replaceClockFunctions(directory));
    await applySchema(setup, schema, cwd);
    const url = new URL(`postgres://postgres:${password}@127.0.0.1:${port}/snapshot`);
    await (typeof migrate === "string"
      ? runMigration(migrate, url, cwd, options.isolation !== false)
      : migrate?.(url.href));
    await setup.query(seedExtensionUuids);
    if (isPortable()) await rewriteStoredClocks(setup);
    await setup.end();
    await disconnectAll(control, "snapshot");
    const reset = await prepareReset(control, directory);
    (control as Client & { unref(): void }).unref();
    server.unref();
    const cluster = { supervisor, control, connect, reset, socketPath: join(directory, `.s.PGSQL.${port}`) };
    return isPortable() ? new PortablePostgres(cluster) : new NativePostgres(cluster);
  });
}
