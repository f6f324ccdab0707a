import { Supervisor } from "@fieldbook/processes";
import { freePort } from "@fieldbook/test-servers";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Starts PgBouncer in transaction mode, in front of one database.
 *
 * @param poolSize The number of PostgreSQL sessions that its clients share.
 */
export async function startPgBouncer(
  databaseUrl: string,
  poolSize: number,
): Promise<{ readonly url: string; stop(): Promise<void> }> {
  const supervisor = new Supervisor("pgbouncer");
  const url = new URL(databaseUrl);
  const port = await freePort();
  const config = join(supervisor.dir, "pgbouncer.ini");
  const lines = [
    "[databases]",
    `* = host=${url.hostname} port=${url.port} user=${url.username}`,
    "[pgbouncer]",
    "listen_addr = 127.0.0.1",
    `listen_port = ${port}`,
    "unix_socket_dir =",
    "auth_type = any",
    "pool_mode = transaction",
    `default_pool_size = ${poolSize}`,
  ];
  writeFileSync(config, `${lines.join("\n")}\n`, { mode: 0o644 });
  const pooler = supervisor.start("pgbouncer", [config], { unprivileged: true });
  await pooler.waitUntil("PgBouncer is ready", () => pooler.log().includes("process up"));
  url.port = String(port);
  return { url: url.href, stop: () => supervisor.close() };
}
