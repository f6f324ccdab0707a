import { runProgram } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { appendFileSync, chownSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** For programs that don't connect to a server. */
export const anyPort = 5432;

const isRoot = process.getuid?.() === 0;
/** A command prefix that drops to `nobody`, because PostgreSQL won't run as root. */
const asUser = isRoot ? ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"] : [];

/** Runs PostgreSQL binaries in a writable directory. Servers listen only on Unix sockets in that directory. */
export class PostgresPrograms {
  readonly dir = mkdtempSync(join(tmpdir(), "fieldbook-recovery-"));
  readonly #started = new Set<string>();
  readonly #children: ChildProcess[] = [];

  constructor() {
    if (isRoot) chownSync(this.dir, Number(execFileSync("id", ["-u", "nobody"], { encoding: "utf8" })), 0);
  }

  file(name: string): string {
    return join(this.dir, name);
  }

  /** Runs a program with the environment set to connect to the server on `port`. */
  tryRun(port: number, program: string, ...args: readonly string[]): ReturnType<typeof runProgram> {
    const [command = "", ...rest] = [...asUser, program, ...args];
    const env = {
      PGHOST: this.dir,
      PGPORT: String(port),
      PGUSER: "postgres",
      PGDATABASE: "postgres",
      PGCLIENTENCODING: "UTF8",
      PGBACKREST_CONFIG: this.file("pgbackrest.conf"),
    };
    return runProgram(command, rest, { cwd: this.dir, env, timeout: 60 });
  }

  /** @throws Error when the program fails */
  async run(port: number, program: string, ...args: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.tryRun(port, program, ...args);
    if (exitCode !== 0) throw new Error(`${program} exited with ${exitCode}: ${stdout}${stderr}`);
    return stdout.trim();
  }

  /** Starts a program that runs until `stop`. */
  spawn(program: string, ...args: readonly string[]): void {
    const [command = "", ...rest] = [...asUser, program, ...args];
    this.#children.push(spawn(command, rest, { cwd: this.dir, stdio: "ignore" }));
  }

  async create(name: string): Promise<void> {
    await this.run(
      anyPort,
      "initdb",
      "-D",
      this.file(name),
      "-U",
      "postgres",
      "--auth=trust",
      "--encoding=UTF8",
      "--no-sync",
    );
  }

  /** @returns whether the server has started */
  async start(name: string, port: number, settings = ""): Promise<boolean> {
    const sockets = `listen_addresses = ''\nunix_socket_directories = '${this.dir}'\nport = ${port}\n`;
    appendFileSync(join(this.file(name), "postgresql.conf"), `${sockets}fsync = off\n${settings}\n`);
    const args = ["-D", this.file(name), "-l", this.file(`${name}.log`), "-w", "start"];
    const { exitCode } = await this.tryRun(port, "pg_ctl", ...args);
    if (exitCode === 0) this.#started.add(name);
    return exitCode === 0;
  }

  sql(port: number, query: string): Promise<string> {
    return this.run(port, "psql", "-qAt", "-c", query);
  }

  async stop(): Promise<void> {
    for (const child of this.#children) child.kill("SIGKILL");
    for (const name of this.#started)
      await this.tryRun(anyPort, "pg_ctl", "-D", this.file(name), "-m", "immediate", "stop");
    rmSync(this.dir, { recursive: true, force: true });
  }

  /** Saves one of the chapter's scripts where these programs can run it. */
  save(name: string, text: string): string {
    writeFileSync(this.file(name), text, { mode: 0o755 });
    return this.file(name);
  }
}

/** Runs a snippet test with these programs, then stops any servers it started. */
export const withPostgres =
  (run: (postgres: PostgresPrograms, context: TrialContext) => Promise<void>) =>
  async (context: TrialContext): Promise<void> => {
    const postgres = new PostgresPrograms();
    try {
      await run(postgres, context);
    } finally {
      await postgres.stop();
    }
  };
