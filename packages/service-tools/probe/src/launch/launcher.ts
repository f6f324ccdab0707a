// Starts the private servers, and runs the user's commands against them.
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createSecureContext } from "node:tls";
import type { SecureContext } from "node:tls";
import { buildTrustStores, createAuthority, freePort, Supervisor } from "@fieldbook/processes";
import type { SupervisedProcess } from "@fieldbook/processes";
import { NoVerdict } from "../backend.ts";
import type { Isolation } from "../isolation/isolate.ts";
import type { Instance, ProxyPorts, Sandbox } from "../process/sandbox.ts";
import { PrivateServers } from "../servers/private-servers.ts";
import type { Server } from "../servers/server.ts";
import { buildEnvironment, needsRedis, readLocalUrls } from "./environment.ts";
import { applySchema } from "./schema.ts";
import type { LaunchSettings } from "./settings.ts";
import { describeSqlite, listChangedFiles, listSqliteFiles, suggestIgnoring } from "../isolation/changed-files.ts";
import { explainFailure, quoteLogFiles, waitForListener } from "./startup.ts";

const maxMigrationMinutes = 20;

export class Launcher implements Sandbox {
  readonly stores: readonly Server[];
  readonly instanceCount: number;
  readonly workerCount: number;
  readonly secrets: readonly string[];
  readonly #settings: LaunchSettings;
  readonly #isolation: Isolation | undefined;
  readonly #servers: PrivateServers;
  readonly #supervisor = new Supervisor("probe");
  readonly #authority = createAuthority();
  readonly #startedAt = Date.now();
  readonly #notes: string[] = [];

  /** Follow it with `prepare`, and call `close` even if that fails. */
  constructor(settings: LaunchSettings, isolation?: Isolation) {
    this.#settings = { ...settings, env: { ...readLocalUrls(settings.cwd), ...settings.env } };
    this.#isolation = isolation;
    this.#servers = new PrivateServers(isolation !== undefined);
    this.stores = this.#servers.running;
    this.instanceCount = settings.instances;
    this.workerCount = settings.workers.length;
    this.secrets = Object.values(settings.env);
    for (const [name, content] of Object.entries(buildTrustStores([this.#authority.ca]))) {
      const path = join(this.#supervisor.dir, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    }
  }

  /** Starts the servers and creates the tables. */
  async prepare(onProgress?: (text: string) => void): Promise<void> {
    const { database: choice, schema, migrate, cwd } = this.#settings;
    onProgress?.("Starting the private servers");
    const database = choice === "none" ? undefined : await this.#servers.startDatabase(choice);
    if (needsRedis(this.#settings)) await this.#servers.startRedis();
    if (database !== undefined && schema !== undefined) await applySchema(database, schema, cwd);
    this.#isolation?.refusals.clear();
    if (migrate === undefined) return;
    onProgress?.("Running the migrations");
    await this.#migrate(migrate);
    const [sqliteFile] = this.#listSqliteFiles();
    if (sqliteFile !== undefined) throw new NoVerdict(describeSqlite("--migrate", sqliteFile));
  }

  async #migrate(command: string): Promise<void> {
    const direct = Object.fromEntries(this.stores.map(({ kind, port }) => [kind, port]));
    // The stubs aren't running yet, so nothing listens on their ports.
    const migration = this.#start(command, await freePort(), {
      ...direct,
      http: await freePort(),
      smtp: await freePort(),
    });
    let timeout: string | undefined;
    const timer = setTimeout(() => {
      timeout = `didn't finish in ${maxMigrationMinutes} minutes`;
      migration.signalAll("SIGKILL");
    }, maxMigrationMinutes * 60_000);
    const { code, description } = await migration.exited;
    clearTimeout(timer);
    if (code !== 0) throw this.#explain(`--migrate ${timeout ?? description}.`, migration);
    const refused = this.#isolation?.refusals.list() ?? [];
    if (refused.length > 0) this.#notes.push(`Refused during --migrate: ${refused.map(({ name }) => name).join(", ")}`);
    this.#isolation?.refusals.clear();
  }

  #start(command: string, port: number, ports: ProxyPorts): SupervisedProcess {
    const { cwd, env: given } = this.#settings;
    const env = buildEnvironment(given, { cwd, dir: this.#supervisor.dir, port, ports, servers: this.stores });
    // Unlike dash, bash replaces itself with the last command, so the exit status and signals are the service's own.
    return this.#supervisor.start("bash", ["--norc", "-c", command], { cwd, env });
  }

  #explain(problem: string, failed: SupervisedProcess): NoVerdict {
    const refusals = (this.#isolation?.refusals.list() ?? []).map(({ description }) => description);
    this.#isolation?.refusals.clear();
    return new NoVerdict(explainFailure(problem, failed.log(), refusals));
  }

  async startInstance(index: number, ports: ProxyPorts): Promise<Instance> {
    const port = await freePort();
    const service = this.#start(this.#settings.command, port, ports);
    const problem = await waitForListener(service, port);
    if (problem === undefined) return { process: service, port };
    await service.kill();
    const advice = index > 0 ? " If only one can run at a time, add --instances 1." : "";
    throw this.#explain(`${index > 0 ? `instance ${index + 1}` : "the service"} ${problem}${advice}`, service);
  }

  startWorker(index: number, ports: ProxyPorts): SupervisedProcess {
    // A worker that has a health check can listen on any free port.
    return this.#start(this.#settings.workers[index]!, 0, ports);
  }

  issueCertificate(host: string): SecureContext {
    return createSecureContext(this.#authority.issue(host));
  }

  #listSqliteFiles(): string[] {
    const { cwd, ignore } = this.#settings;
    const changed =
      this.#isolation?.listWrittenFiles() ??
      [cwd, this.#supervisor.dir].flatMap((dir) => listChangedFiles(dir, this.#startedAt));
    return listSqliteFiles(changed, ignore);
  }

  quoteLogs(): string[] {
    return quoteLogFiles(this.#isolation?.listWrittenFiles() ?? []);
  }

  summarize(): { notes: string[]; unknown: string[] } {
    const { ignore } = this.#settings;
    const { titles } = this.#servers;
    const notes = [...(titles.length > 0 ? [`Private servers: ${titles.join(", ")}`] : []), ...this.#notes];
    if (this.#isolation === undefined)
      notes.push(
        "Not isolated: the service could reach your network and files, and its other connections weren't checked.",
      );
    const databases = this.stores.flatMap(({ otherDatabases }) => otherDatabases);
    const unseen = [
      ...(this.#isolation?.refusals.list() ?? []),
      ...databases.map((name) => ({
        name,
        description: `the database "${name}" isn't compared. Have the service use $DB_NAME.`,
      })),
    ];
    const unknown = [
      ...unseen.flatMap(({ name, description }) =>
        ignore.includes(name) ? [] : `${description} ${suggestIgnoring(name)}`,
      ),
      ...this.#listSqliteFiles().map((path) => describeSqlite("the service", path)),
    ];
    return { notes, unknown };
  }

  async close(): Promise<void> {
    await Promise.all([this.#supervisor.close(), this.#servers.close()]);
  }
}
