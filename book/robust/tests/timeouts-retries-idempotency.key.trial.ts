import assert from "node:assert/strict";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const claim = blocks["claim-key.sql"]!;
    const server = await startPostgres();
    const pool = openPool(await server.newDatabase());
    const expectOneWinner = async (constraint: string): Promise<string> => {
      await pool.query(`DROP TABLE IF EXISTS idempotency_keys;
        CREATE TABLE idempotency_keys (customer text, key text, request text ${constraint})`);
      await pool.query(`BEGIN; ${claim}\nROLLBACK`);
      const results = await Promise.all(Array.from({ length: 10 }, () => pool.query(claim)));
      const winners = results.filter(({ rows }) => rows.length > 0).length;
      assert.equal(winners, 1, `${winners} requests would do the work`);
      assert.equal((await pool.query(claim.replace("'42'", "'43'"))).rows.length, 1);
      return "one gets a row, and another customer can still use the same key";
    };
    try {
      await testCase("A request rolls back, and ten retries race", () =>
        expectOneWinner(", PRIMARY KEY (customer, key)"),
      );
      await control("Without the primary key", () => expectOneWinner(""));
    } finally {
      await server.stop();
      await pool.end();
    }
  },
});
