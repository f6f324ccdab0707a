import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const server = await startPostgres();
    const client = await connect(await server.newDatabase());
    const assertDenied = (sql: string): Promise<void> =>
      assert.rejects(client.query(sql), /permission denied/u, `the agent can run ${sql}`);
    try {
      await client.query("CREATE TABLE orders AS SELECT 1 AS id, 'paid' AS status, 'ann@example.com' AS email");
      await client.query(blocks["agent-role.sql"]!);
      await client.query("SET ROLE agent");
      await testCase("the agent reads the view", async () => {
        assert.deepEqual((await client.query("SELECT * FROM order_status")).rows, [{ id: 1, status: "paid" }]);
        return "it gets the order's status, without the email address";
      });
      await testCase("it reads the table, deletes from it, or writes through the view", async () => {
        await assertDenied("SELECT email FROM orders");
        await assertDenied("DELETE FROM orders");
        await assertDenied("UPDATE order_status SET status = 'refunded'");
        return "all three are denied";
      });
      await control("granting read-only access to everything", async () => {
        await client.query("RESET ROLE; GRANT pg_read_all_data TO agent; SET ROLE agent");
        await assertDenied("SELECT email FROM orders");
      });
    } finally {
      await client.end();
      await server.stop();
    }
  },
});
