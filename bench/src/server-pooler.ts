import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startPgBouncer } from "../../packages/server/src/data/pgbouncer.fixture.ts";
import { describeMissingTool } from "../../packages/base/test-servers/src/index.ts";
import type { TestPostgres } from "../../packages/base/test-servers/src/index.ts";
import { compare } from "./measure.ts";
import type { BenchOptions, Listener, Row } from "./measure.ts";
import { measureThroughput, seedWorkloads } from "./server-load.ts";
import { startServer } from "./start-server.ts";

/** As many sessions as the server has connections, so that no request waits for one. */
const poolSize = 10;

/**
 * Compares a server behind PgBouncer in transaction mode with one that connects directly.
 *
 * Everything shares the machine's cores. Direct connections skip a hop and use prepared statements.
 */
export async function measurePooler(
  postgres: TestPostgres,
  { repetitions, divisor }: BenchOptions,
  listener: Listener,
): Promise<readonly Row[]> {
  const missing = describeMissingTool(["pgbouncer"]);
  if (missing !== undefined) {
    listener.missing(`server: ${missing}.`);
    return [];
  }
  await using cleanup = new AsyncDisposableStack();
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-pooler-"));
  cleanup.defer(() => rmSync(dir, { recursive: true }));
  const prepare = async (databaseUrl: string) => {
    const server = await startServer({
      FIELDBOOK_DATA: dir,
      FIELDBOOK_LOG: "off",
      FIELDBOOK_DATABASE_URL: databaseUrl,
    });
    cleanup.defer(() => server.stop());
    return seedWorkloads(server.url);
  };
  const pooler = await startPgBouncer(await postgres.newDatabase(), poolSize);
  cleanup.defer(() => pooler.stop());
  const [pooled, direct] = [await prepare(pooler.url), await prepare(await postgres.newDatabase())];
  const seconds = Math.max(1, Math.round(3 / divisor));
  const rows: Row[] = [];
  for (const [index, { description, load }] of pooled.entries()) {
    listener.progress(`${description}, with and without PgBouncer`);
    const measurePooled = () => measureThroughput(load, seconds);
    const measureDirect = () => measureThroughput(direct[index]!.load, seconds);
    // The first pair warms up both servers.
    await compare(1, measurePooled, measureDirect);
    const { ours, peer, ratio } = await compare(repetitions, measurePooled, measureDirect);
    rows.push({
      bench: "server",
      description: `${description}, PgBouncer`,
      unit: "/s",
      ours,
      peer: { name: "direct", measured: peer },
      ratio,
    });
  }
  return rows;
}
