import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const server = await startPostgres();
    try {
      const url = await server.newDatabase();
      const [observer, busy, idle] = await Promise.all([connect(url), connect(url), connect(url)]);
      const { rows: limits } = await idle.query<{ max_connections: string }>("SHOW max_connections");
      await busy.query("BEGIN");
      const check = async (role: string): Promise<string> => {
        await observer.query(`SET ROLE ${role}`);
        const { rows } = await observer.query<{ open: string; busy: string }>(blocks["connections.sql"]!);
        const result = `it reports ${rows[0]!.open} open and ${rows[0]!.busy} busy`;
        const budget = Math.floor(0.8 * Number(limits[0]!.max_connections));
        assert.deepEqual(rows, [{ open: "2", busy: "1", budget }], result);
        return result;
      };
      await idle.query("CREATE ROLE developer");
      await testCase("one connection is idle, and one is in a transaction", () => check("pg_monitor"));
      await control("the same, without pg_monitor", () => check("developer"));
      await Promise.all([observer.end(), busy.end(), idle.end()]);
    } finally {
      await server.stop();
    }
  },
});
