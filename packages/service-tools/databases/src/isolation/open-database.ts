import { UserError } from "@fieldbook/kernel";
import type { Sandbox } from "../sandbox.ts";
import type { Target } from "../target.ts";
import { openSession, querySessionId } from "./connect.ts";
import type { Connection, Driver, SqlDatabase } from "./sql.ts";

const maxTablesListed = 3;

/**
 * Connects to a database server and checks that the tests can run there. It writes nothing.
 *
 * @throws UserError if the database has tables, or is behind a pooler that shares sessions.
 */
export async function openDatabase(sandbox: Sandbox, driver: Driver, target: Target): Promise<SqlDatabase> {
  const monitor = await openSession(driver, target);
  sandbox.defer(() => monitor.close());
  await assertEmpty(driver, monitor);
  await assertDedicatedSessions(driver, target, monitor);
  const { setup, isBlocked, ...info } = await driver.inspect(monitor);
  const useSchema = target.schema === undefined ? [] : [`set search_path = "${target.schema.replaceAll('"', '""')}"`];
  return {
    ...info,
    async connect(setting) {
      const { id, ...connection } = await openSession(driver, target);
      try {
        for (const statement of [...setup, ...useSchema, ...(setting.setup ?? [])]) await connection.query(statement);
        return { ...connection, isBlocked: () => isBlocked(id) };
      } catch (error) {
        await connection.close();
        throw error;
      }
    },
  };
}

async function assertEmpty(driver: Driver, monitor: Connection): Promise<void> {
  const names = (await monitor.query(driver.tablesQuery)).map(({ name }) => String(name)).sort();
  if (names.length === 0) return;
  const more = names.length > maxTablesListed ? `, and ${names.length - maxTablesListed} more` : "";
  const fix = names.every((name) => /^fieldbook_[0-9a-f]{12}$/.test(name))
    ? "Another test is running, or one was killed. Wait for it to finish, or drop its tables."
    : "Create an empty database for the test.";
  throw new UserError(`The database isn't empty: it has ${names.slice(0, maxTablesListed).join(", ")}${more}. ${fix}`);
}

/** Runs before any `SET`, because a pooler would pass those settings on to other clients. */
async function assertDedicatedSessions(driver: Driver, target: Target, monitor: Connection): Promise<void> {
  const other = await openSession(driver, target);
  try {
    const ids: number[] = [];
    // A pool that reuses its newest session gives both connections one ID. A pool that rotates changes their IDs.
    for (const connection of [monitor, other, other, monitor]) {
      await connection.query("begin");
      ids.push(await querySessionId(driver, connection));
      await connection.query("commit");
    }
    if (ids[0] === ids[3] && ids[1] === ids[2] && ids[0] !== ids[1]) return;
  } finally {
    await other.close();
  }
  throw new UserError(
    "The server session changes between transactions, so there's probably a connection pooler in transaction mode. Connect to the database directly, or use session mode.",
  );
}
