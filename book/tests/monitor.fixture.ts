import { waitFor } from "@fieldbook/processes";
import { connect, startPostgres } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";

type Client = Awaited<ReturnType<typeof connect>>;

export interface MonitoredDatabase {
  readonly superuser: Client;
  /** Opens a session as the application's role, which owns the `orders` table. */
  readonly openSession: (applicationName?: string) => Promise<{ readonly client: Client; readonly pid: number }>;
  /** Runs one of the page's blocks as the monitoring role, in a read-only transaction. */
  readonly run: <Row extends object>(file: string) => Promise<readonly Row[]>;
  readonly waitForBlocked: (count: number) => Promise<void>;
}

/** Starts a query that stays blocked or running until the server stops, which is the only error that it may get. */
export const startQuery = (client: Client, sql: string): void =>
  void client.query(sql).catch((error: unknown) => assert.match(String(error), /terminat/u));

/** Tests a page's queries as a managed service's user: over TCP, with only `pg_monitor` and `pg_signal_backend`. */
export async function withMonitor(
  { blocks }: TrialContext,
  test: (database: MonitoredDatabase) => Promise<void>,
): Promise<void> {
  const server = await startPostgres({ wal_level: "logical", max_prepared_transactions: "1" });
  try {
    const url = await server.newDatabase();
    const connectAs = async (role: string): Promise<Client> =>
      connect(Object.assign(new URL(url), { username: role }).href);
    const superuser = await connect(url);
    await superuser.query(`CREATE ROLE app LOGIN;
      CREATE ROLE monitor LOGIN IN ROLE pg_monitor, pg_signal_backend;
      ALTER ROLE monitor SET default_transaction_read_only = on;
      CREATE TABLE orders (id int PRIMARY KEY, note text);
      ALTER TABLE orders OWNER TO app`);
    const monitor = await connectAs("monitor");
    await assert.rejects(monitor.query("TABLE orders"), /permission denied/u);
    await test({
      superuser,
      async openSession(applicationName = "shop") {
        const client = await connectAs("app");
        await client.query(`SET application_name = '${applicationName}'`);
        const { rows } = await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
        return { client, pid: rows[0]!.pid };
      },
      run: async <Row extends object>(file: string) => (await monitor.query<Row>(blocks[file]!)).rows,
      async waitForBlocked(count) {
        const blocked = "SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
        await waitFor(`${count} sessions are blocked`, async () => (await superuser.query(blocked)).rowCount === count);
      },
    });
  } finally {
    await server.stop();
  }
}
