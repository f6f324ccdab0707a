import { initPostgres, launchPostgres } from "@fieldbook/processes";
import type { Sandbox } from "../sandbox.ts";
import { postgresDriver as driver } from "./postgres.ts";

export async function initialize(sandbox: Sandbox): Promise<void> {
  const auth = [
    "--username=fieldbook",
    "--auth=scram-sha-256",
    `--pwfile=${sandbox.writeFile("pw", sandbox.password)}`,
  ];
  await sandbox.withTimeout("initdb to finish", initPostgres(sandbox.start.bind(sandbox), "primary", auth));
}

export async function start(sandbox: Sandbox, name: string, ...settings: readonly string[]) {
  const { server, port } = await launchPostgres(sandbox.start.bind(sandbox), name, settings);
  const target = sandbox.target(port, "postgres");
  const { query, close } = await sandbox.whenReady(server, () => driver.connect(target));
  sandbox.defer(close);
  return { server, target, query, hasRows: async (from: string) => (await query(`select from ${from}`)).length > 0 };
}

/** Starts a primary and a standby that replicates through a proxy. */
export async function startPair(sandbox: Sandbox, setting: string) {
  await initialize(sandbox);
  await sandbox.run("cp", ["-Rp", "primary", "standby"]);
  const isAsync = setting === "asynchronous";
  const commit = `synchronous_commit=${setting === "remote_apply" ? setting : "on"}`;
  const primary = await start(sandbox, "primary", commit, `synchronous_standby_names=${isAsync ? "" : "*"}`);
  const link = await sandbox.proxy(primary.target.port);
  const source = `host=127.0.0.1 port=${link.port} user=fieldbook password=${sandbox.password}`;
  sandbox.writeFile("standby/postgresql.auto.conf", `primary_conninfo = '${source}'\n`);
  sandbox.writeFile("standby/standby.signal", "");
  const standby = await start(sandbox, "standby", "wal_retrieve_retry_interval=100ms");
  const writer = await driver.connect(primary.target);
  sandbox.defer(writer.close);
  await writer.query("create table numbers (n int)");
  const add = (value: number) => writer.query(`insert into numbers values (${value})`);
  const read = async () => (await standby.query("select n from numbers")).map(({ n }) => Number(n));
  return { primary, standby, link, add, read };
}
