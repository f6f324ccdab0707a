import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";

/** Runs each statement in a transaction, and tries a write from another session if the statement scanned the table. */
async function expectNoBlockingScan(url: string, statements: readonly string[]): Promise<string> {
  const [migration, app] = await Promise.all([connect(url), connect(url)]);
  const countScans = async (): Promise<unknown> =>
    (await migration.query<{ scans: string }>("SELECT pg_stat_get_xact_numscans('sites'::regclass) AS scans")).rows[0]!
      .scans;
  try {
    await app.query("CREATE TABLE sites AS SELECT 'Lobby' AS name; SET lock_timeout = '200ms'");
    const writes: string[] = [];
    for (const statement of statements) {
      await migration.query("BEGIN");
      const before = await countScans();
      await migration.query(statement);
      if ((await countScans()) !== before) {
        writes.push(await app.query("INSERT INTO sites VALUES ('Roof')").then(() => "committed", String));
      }
      await migration.query("COMMIT");
    }
    assert.deepEqual(writes, ["committed"], "the scan holds a lock that blocks writes");
    await assert.rejects(app.query("INSERT INTO sites VALUES (NULL)"), /not-null constraint/u);
    return "only one scans the table, its lock allows writes, and nulls are then rejected";
  } finally {
    await Promise.all([migration.end(), app.end()]);
  }
}

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const transactions = blocks["not-null.sql"]!.split("\n\n");
    const statements = transactions.map((sql) => sql.replaceAll(/BEGIN;|COMMIT;/gu, ""));
    const server = await startPostgres();
    try {
      await testCase("Each statement commits separately", async () =>
        expectNoBlockingScan(await server.newDatabase(), statements),
      );
      await testCase("A long transaction has read the table", async () => {
        const url = await server.newDatabase();
        const [migration, report] = await Promise.all([connect(url), connect(url)]);
        await migration.query("CREATE TABLE sites (name text); SET statement_timeout = '30s'");
        await report.query("BEGIN; TABLE sites");
        for (const sql of [transactions[0]!, transactions[2]!]) {
          await assert.rejects(migration.query(sql), /lock timeout/u);
          await migration.query("ROLLBACK");
        }
        await Promise.all([migration.end(), report.end()]);
        return "the first and last transactions give up, so queries don't pile up behind them";
      });
      await control("Only the last statement", async () =>
        expectNoBlockingScan(await server.newDatabase(), statements.slice(-1)),
      );
    } finally {
      await server.stop();
    }
  },
});
