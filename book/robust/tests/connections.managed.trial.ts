import { waitFor } from "@fieldbook/processes";
import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { startQuery, withMonitor } from "../../tests/monitor.fixture.ts";

export default trial({
  tools: ["postgresql"],
  run: async (context) =>
    withMonitor(context, async ({ superuser, openSession, run, waitForBlocked }) => {
      const { testCase } = context;
      // This comes first, because creating a slot waits for open transactions.
      await testCase("A subscription's worker is idle", async () => {
        const { host, port, user, database } = superuser;
        await superuser.query("CREATE PUBLICATION feed");
        await superuser.query("SELECT pg_create_logical_replication_slot('feed', 'pgoutput')");
        await superuser.query(`CREATE SUBSCRIPTION feed
          CONNECTION 'host=${host} port=${port} user=${user} dbname=${database}'
          PUBLICATION feed WITH (create_slot = false)`);
        const idleWorker =
          "SELECT pid FROM pg_stat_activity WHERE backend_type LIKE 'logical%worker' AND state = 'idle'";
        await waitFor("the worker is idle", async () => (await superuser.query(idleWorker)).rowCount === 1);
        const [worker] = (await superuser.query<{ pid: number }>(idleWorker)).rows;
        const listed = await run<{ pid: number }>("idle-sessions.sql");
        assert.ok(listed.every(({ pid }) => pid !== worker!.pid));
        return "it isn't listed, since closing it wouldn't free a connection";
      });

      const leak = async () => openSession("indexer");
      const leaked = [await leak(), await leak(), await leak()];
      const job = await openSession("job");
      await job.client.query("SELECT pg_advisory_lock(1)");
      const writer = await openSession("writer");
      await writer.client.query("BEGIN; LOCK orders");

      await testCase("A client leaks connections", async () => {
        assert.deepEqual((await run("sessions.sql"))[0], {
          usename: "app",
          application_name: "indexer",
          client_addr: "127.0.0.1",
          state: "idle",
          count: "3",
          blocked: "0",
        });
        return "its idle sessions come first, with its role, name, and address";
      });
      await testCase("One idle session holds a lock, and another is in a transaction", async () => {
        const rows = await run<{ pid: number; usename: string; holds_lock: boolean }>("idle-sessions.sql");
        assert.deepEqual(
          rows.filter(({ usename }) => usename === "app").map(({ pid, holds_lock }) => [pid, holds_lock]),
          [...leaked.map(({ pid }) => [pid, false]), [job.pid, true]],
        );
        return "only the first has holds_lock, and the second isn't listed";
      });
      await testCase("Queries pile up behind a lock", async () => {
        for (let count = 0; count < 5; count += 1) startQuery((await openSession()).client, "TABLE orders");
        await waitForBlocked(5);
        const [top] = await run<{ state: string; count: string; blocked: string }>("sessions.sql");
        assert.deepEqual([top!.state, top!.count, top!.blocked], ["active", "5", "5"]);
        return "they come first, as active and blocked";
      });
    }),
});
