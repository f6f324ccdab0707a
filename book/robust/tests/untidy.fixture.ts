/** Servers that have untidy.sql and the book's own PostgreSQL settings. They listen only on Unix sockets. */
import { runProgram } from "@fieldbook/test-servers";
import type { ProgramResult, TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { appendFileSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { anyPort, PostgresPrograms } from "./postgres-programs.fixture.ts";

const settings = `wal_level = logical
shared_buffers = 16MB
wal_retrieve_retry_interval = 200ms
max_slot_wal_keep_size = 2GB
default_transaction_isolation = serializable`;

/** Reads a recipe from any chapter. */
export function readRecipe(file: string): string {
  const bookDir = join(import.meta.dirname, "../..");
  const [path, other] = globSync(`*/recipes/*/${file}`, { cwd: bookDir });
  if (path === undefined || other !== undefined) throw new Error(`Expected exactly one recipe named ${file}.`);
  return readFileSync(join(bookDir, path), "utf8");
}

/** Polls for up to a minute. A timeout isn't an AssertionError, so a control can't pass by timing out. */
async function waitUntil(what: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 60_000;
  while (!(await isDone())) {
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${what}`);
    await sleep(100);
  }
}

/** The `shop` database, on a server or through a pooler. */
export class Shop {
  readonly name: string;
  readonly port: number;
  readonly dir: string;
  readonly #sockets: string;

  constructor(sockets: string, name: string, port: number) {
    this.#sockets = sockets;
    this.name = name;
    this.port = port;
    this.dir = join(sockets, name);
  }

  url(role: string): string {
    return `postgres://${role}@${encodeURIComponent(this.#sockets)}:${this.port}/shop`;
  }

  trySql(role: string, input: string): Promise<ProgramResult> {
    return runProgram("psql", [this.url(role), "-XqAt", "-v", "ON_ERROR_STOP=1"], { input, timeout: 60 });
  }

  /** Runs the statements in one session, and returns their output. */
  async sql(role: string, ...statements: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.trySql(role, statements.join(";\n"));
    if (exitCode !== 0) throw new Error(`${this.name}, as ${role}: ${stderr}`);
    return stdout.trim();
  }

  /** Runs statements as the superuser, at an isolation level that a standby accepts. */
  admin(...statements: readonly string[]): Promise<string> {
    return this.sql("provider", "SET default_transaction_isolation = 'read committed'", ...statements);
  }

  waitFor(query: string, expected: string): Promise<void> {
    return waitUntil(
      `${query} to return ${expected} on ${this.name}`,
      async () => (await this.admin(query)) === expected,
    );
  }

  waitForLog(pattern: RegExp): Promise<void> {
    return waitUntil(`${pattern} in ${this.name}'s log`, () => pattern.test(readFileSync(`${this.dir}.log`, "utf8")));
  }

  /** The verdict on any procedure: the application commits a write, and the data is right. */
  async assertHealthy(): Promise<void> {
    const { exitCode, stderr } = await this.trySql("app", "CALL audit.smoke()");
    assert.equal(exitCode, 0, `the application fails with ${stderr}`);
    const problems = await this.sql("provider", "SELECT string_agg(problem, ', ') FROM audit.problems");
    assert.equal(problems, "", `there are ${problems}`);
  }
}

export class UntidyServers {
  readonly programs = new PostgresPrograms();
  #nextPort = 5501;

  /** Picks a directory and port for a server. */
  reserve(name: string): Shop {
    return new Shop(this.programs.dir, name, this.#nextPort++);
  }

  /** Runs a command line as the user that runs PostgreSQL. */
  shell(command: string): Promise<string> {
    return this.programs.run(anyPort, "env", "PGUSER=provider", "sh", "-c", command);
  }

  async start(server: Shop, extraSettings = ""): Promise<void> {
    if (await this.programs.start(server.name, server.port, extraSettings)) return;
    throw new Error(readFileSync(`${server.dir}.log`, "utf8"));
  }

  async kill(server: Shop): Promise<void> {
    await this.shell(`pg_ctl -D ${server.dir} -m immediate stop`);
  }

  async restart(server: Shop, extraSettings = ""): Promise<void> {
    await this.shell(`pg_ctl -D ${server.dir} stop`);
    await this.start(server, extraSettings);
  }

  async create(name: string, { isEmpty = false } = {}): Promise<Shop> {
    const server = this.reserve(name);
    await this.shell(`initdb -D ${server.dir} -U provider --auth=trust --encoding=UTF8 --no-sync`);
    await this.start(server, settings);
    await this.shell(`createdb -p ${server.port} shop`);
    const schema = readFileSync(join(import.meta.dirname, "untidy.sql"), "utf8");
    await server.admin(`${isEmpty ? "\\set empty 1\n" : ""}${schema}`);
    return server;
  }

  /** Applies the replication chapter's settings. Writes then hang until there's a standby. */
  async requireStandby(primary: Shop): Promise<void> {
    appendFileSync(join(primary.dir, "postgresql.conf"), readRecipe("standbys.conf"));
    await primary.admin("SELECT pg_reload_conf()");
  }

  async addStandby(primary: Shop, name: string): Promise<Shop> {
    const standby = this.reserve(`${name}-of-${primary.name}`);
    await this.shell(`pg_basebackup -p ${primary.port} -D ${standby.dir} -c fast -R -C -S ${name} --no-sync`);
    await this.start(standby, `cluster_name = ${name}`);
    await primary.waitFor(`SELECT state FROM pg_stat_replication WHERE application_name = '${name}'`, "streaming");
    return standby;
  }

  /** Starts PgBouncer in transaction mode. */
  async addPooler(server: Shop): Promise<Shop> {
    const { programs } = this;
    const pooler = this.reserve(`pooler-of-${server.name}`);
    const users = ["provider", "postgres", "app", "billing_app", "support"].map((role) => `"${role}" ""\n`);
    const config = `[databases]
shop = host=${programs.dir} port=${server.port}
[pgbouncer]
pool_mode = transaction
unix_socket_dir = ${programs.dir}
listen_port = ${pooler.port}
auth_type = trust
auth_file = ${programs.save("users.txt", users.join(""))}`;
    programs.spawn("pgbouncer", programs.save(`${pooler.name}.ini`, config));
    await waitUntil("PgBouncer", async () => (await pooler.trySql("app", "SELECT")).exitCode === 0);
    return pooler;
  }
}

/** Runs a snippet test, then stops any servers that it started. */
export const withUntidyServers =
  (run: (servers: UntidyServers, context: TrialContext) => Promise<void>) =>
  async (context: TrialContext): Promise<void> => {
    const servers = new UntidyServers();
    try {
      await run(servers, context);
    } finally {
      await servers.programs.stop();
    }
  };
