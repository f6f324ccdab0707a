import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { connect, openPool, startPostgres, trial } from "@fieldbook/test-servers";
import type { TestPostgres, TrialContext } from "@fieldbook/test-servers";

type Pool = ReturnType<typeof openPool>;
type TransactionFn = (
  pool: Pool,
  work: (client: Pick<Pool, "query">) => Promise<unknown>,
  attempts?: number,
) => Promise<unknown>;

async function load(dir: string, name: string, text: string): Promise<TransactionFn> {
  writeFileSync(join(dir, name), text);
  const module = (await import(pathToFileURL(join(dir, name)).href)) as { readonly transaction: TransactionFn };
  return module.transaction;
}

/** Restarts two access points at once, each only if the other is on. Returns how many are left on. */
async function restartBoth(server: TestPostgres, transaction: TransactionFn, second = transaction): Promise<number> {
  const pool = openPool(await server.newDatabase());
  await pool.query("CREATE TABLE access_points (id int PRIMARY KEY, is_on boolean)");
  await pool.query("INSERT INTO access_points VALUES (0, true), (1, true)");
  let pendingReads = 2;
  let openGate = (): void => {};
  const bothHaveRead = new Promise<void>((resolve) => (openGate = resolve));
  await Promise.all(
    [transaction, second].map((inTransaction, id) =>
      inTransaction(pool, async (session) => {
        const { rowCount } = await session.query("SELECT 1 FROM access_points WHERE is_on AND id <> $1", [id]);
        if ((pendingReads -= 1) === 0) openGate();
        await bothHaveRead;
        if (rowCount === 1) await session.query("UPDATE access_points SET is_on = false WHERE id = $1", [id]);
      }),
    ),
  );
  const { rowCount } = await pool.query("SELECT 1 FROM access_points WHERE is_on");
  await pool.end();
  return rowCount ?? 0;
}

async function testLimits(server: TestPostgres, transaction: TransactionFn, { testCase }: TrialContext): Promise<void> {
  const url = await server.newDatabase();
  const pool = openPool(`${url}?query_timeout=1000`);
  const blocker = await connect(url);
  await testCase("a query and then the rollback hit the client's query_timeout", async () => {
    await blocker.query("CREATE TABLE orders (id int); SELECT pg_advisory_lock(1)");
    const failed = transaction(pool, (client) =>
      client.query("INSERT INTO orders VALUES (1); SELECT pg_advisory_lock(1)"),
    );
    await assert.rejects(failed, /timeout/);
    assert.equal(pool.totalCount, 0, "the connection went back to the pool with its transaction open");
    await blocker.query("SELECT pg_advisory_unlock(1)");
    assert.equal((await blocker.query("SELECT id FROM orders")).rowCount, 0);
    return "the connection was discarded, so the next request couldn't commit the failed one's writes";
  });
  await Promise.all([pool.end(), blocker.end()]);
  const defaultPool = openPool(url);
  await testCase("every attempt is aborted, or the attempt limit is NaN", async () => {
    const counts = [];
    for (const limit of [3, Number.NaN]) {
      let attempts = 0;
      const aborted = transaction(
        defaultPool,
        (client) => {
          attempts += 1;
          return client.query("DO $$ BEGIN RAISE serialization_failure; END $$");
        },
        limit,
      );
      await assert.rejects(aborted, { code: "40001" });
      counts.push(attempts);
    }
    assert.deepEqual(counts, [3, 1]);
    return "it threw the error instead of retrying forever";
  });
  await defaultPool.end();
}

async function run(server: TestPostgres, context: TrialContext): Promise<void> {
  const { blocks, dir, testCase, control } = context;
  const text = blocks["transaction.mjs"]!;
  const transaction = await load(dir, "original.mjs", text);
  await testCase("two access points check each other and restart at the same time", async () => {
    assert.equal(await restartBoth(server, transaction), 1);
    return "one restarted; the other was aborted, retried, and stayed on";
  });
  const pool = openPool(await server.newDatabase());
  await testCase("a statement fails", async () => {
    let attempts = 0;
    const failed = transaction(pool, (client) => {
      attempts += 1;
      return client.query("SELECT * FROM missing");
    });
    await assert.rejects(failed, /"missing" does not exist/);
    await transaction(pool, (client) => client.query("SELECT 1"));
    assert.deepEqual([attempts, pool.idleCount], [1, 1]);
    return "it ran once, the error was thrown, and the connection was still usable";
  });
  await testCase("the callback catches a database error and continues", async () => {
    const swallowed = transaction(pool, (client) => assert.rejects(client.query("SELECT * FROM missing")));
    await assert.rejects(swallowed, /rolled back/);
    return "the function threw instead of reporting a commit that never happened";
  });
  await testCase("two requests overlap, and one fails after the other commits", async () => {
    await pool.query("CREATE TABLE orders (id int)");
    const failed = transaction(pool, async (client) => {
      await client.query("INSERT INTO orders VALUES (1)");
      await transaction(pool, (nested) => nested.query("INSERT INTO orders VALUES (2)"));
      throw new Error("Card declined");
    });
    await assert.rejects(failed, /declined/);
    assert.deepEqual((await pool.query("SELECT id FROM orders")).rows, [{ id: 2 }]);
    return "only the failed request was rolled back";
  });
  await testCase("the server closes the connection mid-transaction", async () => {
    const closed = transaction(pool, (client) => client.query("SELECT pg_terminate_backend(pg_backend_pid())"));
    await assert.rejects(closed, /terminat/);
    await transaction(pool, (client) => client.query("SELECT 1"));
    return "the error was thrown, and the next transaction used another connection";
  });
  await pool.end();
  await testLimits(server, transaction, context);
  await control("with one of the two transactions at the default isolation level", async () => {
    const readCommitted = await load(dir, "read-committed.mjs", text.replace(" ISOLATION LEVEL SERIALIZABLE", ""));
    assert.equal(
      await restartBoth(server, transaction, readCommitted),
      1,
      "both committed, and both access points were off",
    );
  });
  await control("at repeatable read", async () => {
    const snapshot = await load(dir, "snapshot.mjs", text.replace("SERIALIZABLE", "REPEATABLE READ"));
    assert.equal(await restartBoth(server, snapshot), 1, "both access points were off, and there was no error");
  });
}

export default trial({
  tools: ["node", "postgresql"],
  async run(context) {
    const server = await startPostgres();
    try {
      await run(server, context);
    } finally {
      await server.stop();
    }
  },
});
