import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { startQuery, withMonitor } from "../../tests/monitor.fixture.ts";

const alter = "ALTER TABLE orders ADD total int";

export default trial({
  tools: ["postgresql"],
  run: async (context) =>
    withMonitor(context, async ({ openSession, run, waitForBlocked }) => {
      const { testCase } = context;
      const report = await openSession();
      const migration = await openSession();
      const lock = { pid: migration.pid, relation: "orders", query: alter };
      const readers = { blocked_by: [migration.pid], count: "2" };

      await testCase("Only an ordinary transaction is open", async () => {
        await report.client.query("BEGIN; INSERT INTO orders VALUES (1)");
        assert.deepEqual([await run("table-locks.sql"), await run("blocked-sessions.sql")], [[], []]);
        return "neither query has a row";
      });
      await migration.client.query("BEGIN");
      const altered = migration.client.query(alter);
      await testCase("A migration waits for that transaction, and reads wait behind it", async () => {
        await waitForBlocked(1);
        for (const { client } of [await openSession(), await openSession()]) startQuery(client, "TABLE orders");
        await waitForBlocked(3);
        assert.deepEqual(await run("table-locks.sql"), [{ ...lock, granted: false, state: "active" }]);
        assert.deepEqual(await run("blocked-sessions.sql"), [readers, { blocked_by: [report.pid], count: "1" }]);
        return "only the migration is listed, as not granted, and the reads are blocked by its PID";
      });
      await testCase("The transaction ahead of it has locked the table too", async () => {
        await report.client.query("LOCK orders IN SHARE MODE");
        const rows = await run<{ pid: number; granted: boolean }>("table-locks.sql");
        assert.deepEqual(
          new Map(rows.map(({ pid, granted }) => [pid, granted])),
          new Map([
            [report.pid, true],
            [migration.pid, false],
          ]),
        );
        return "both are listed, and the granted one isn't the migration";
      });
      await testCase("The migration gets its lock, and doesn't commit", async () => {
        await report.client.query("COMMIT");
        await altered;
        assert.deepEqual(await run("table-locks.sql"), [{ ...lock, granted: true, state: "idle in transaction" }]);
        assert.deepEqual(await run("blocked-sessions.sql"), [readers]);
        return "it's listed as granted and idle in transaction";
      });
      await testCase("The migration becomes a prepared transaction", async () => {
        await migration.client.query("PREPARE TRANSACTION 'migration'");
        assert.deepEqual(await run("table-locks.sql"), [
          { pid: null, relation: "orders", granted: true, state: null, query: null },
        ]);
        assert.deepEqual(await run("blocked-sessions.sql"), [{ ...readers, blocked_by: [0] }]);
        return "its row has no PID, and the reads are blocked by 0";
      });
    }),
});
