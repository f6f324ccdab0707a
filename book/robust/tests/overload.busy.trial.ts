import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

type Pool = ReturnType<typeof openPool>;

interface Session {
  readonly pid: number;
  readonly state: string;
  readonly query: string;
  readonly blocked_by: readonly number[];
}

const migration = "ALTER TABLE orders ADD note text";
const update = "UPDATE orders SET total = total + 1";
const report = "SELECT pg_sleep(600)";

/** Expects an idle transaction to have locked the only order. */
async function testBlockers(pool: Pool, { blocks, testCase, control }: TrialContext): Promise<void> {
  const list = async () => (await pool.query<Session>(blocks["busy.sql"]!)).rows;
  const find = async (matches: (session: Session) => boolean): Promise<Session> => {
    for (let attempt = 0; attempt < 400; attempt += 1) {
      const session = (await list()).find(matches);
      if (session !== undefined) return session;
      await sleep(50);
    }
    throw new Error("busy.sql never listed the session");
  };
  const findBlocker = async (sql: string): Promise<Session> => {
    const waiter = await find(({ query, blocked_by }) => query === sql && blocked_by.length > 0);
    return find(({ pid }) => waiter.blocked_by.includes(pid));
  };
  const start = (sql: string): Promise<string> => pool.query(sql).then(() => "done", String);
  const cancel = ({ pid }: Session) => pool.query(`SELECT pg_cancel_backend(${pid})`);

  await testCase("a waiting migration blocks reads", async () => {
    const migrated = start(migration);
    await findBlocker(migration);
    const read = start("TABLE orders");
    await cancel(await findBlocker("TABLE orders"));
    assert.match(await migrated, /canceling statement/u);
    assert.equal(await read, "done");
    return "the query names it as the blocker, and reads resume once it's canceled";
  });
  const written = start(update);
  const idle = await findBlocker(update);
  await control("canceling an idle transaction instead of terminating it", async () => {
    await cancel(idle);
    assert.ok((await Promise.race([written, sleep(500)])) === "done", "the write stays blocked");
  });
  await testCase("an idle transaction blocks a write", async () => {
    assert.equal(idle.state, "idle in transaction");
    await pool.query(`SELECT pg_terminate_backend(${idle.pid})`);
    assert.equal(await written, "done");
    assert.deepEqual((await pool.query("TABLE orders")).rows, [{ total: 101 }]);
    return "terminating it discards its work, and the write commits";
  });
  await testCase("a report keeps running", async () => {
    const reported = start(report);
    await cancel(await find(({ query, state }) => query === report && state === "active"));
    assert.match(await reported, /canceling statement/u);
    return "the query lists it, and canceling stops it";
  });
}

export default trial({
  tools: ["postgresql"],
  async run(context) {
    const server = await startPostgres();
    const pool = openPool(await server.newDatabase());
    try {
      await pool.query("CREATE TABLE orders AS SELECT 100 AS total");
      const holder = await pool.connect();
      // The test terminates this connection.
      holder.on("error", () => {});
      try {
        await holder.query("BEGIN; UPDATE orders SET total = 0");
        await testBlockers(pool, context);
      } finally {
        holder.release(true);
      }
    } finally {
      await server.stop();
      await pool.end();
    }
  },
});
