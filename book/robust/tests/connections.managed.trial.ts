import { trial } from "@fieldbook/trials";
import assert from "node:assert/strict";
import { startQuery, withMonitor } from "../../tests/monitor.fixture.ts";

export default trial({
  tools: ["postgresql"],
  run: async (context) =>
    withMonitor(context, async ({ openSession, run, waitForBlocked }) => {
      const { testCase } = context;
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
