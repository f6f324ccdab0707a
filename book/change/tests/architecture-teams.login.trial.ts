import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";

/** Runs SQL in a new session with a service's login. */
async function queryAs(databaseUrl: string, username: string, sql: string): Promise<unknown[]> {
  const client = await connect(Object.assign(new URL(databaseUrl), { username, password: "test" }).href);
  try {
    return (await client.query<Record<string, unknown>>(sql)).rows;
  } finally {
    await client.end();
  }
}

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const server = await startPostgres();
    try {
      const url = await server.newDatabase();
      const admin = await connect(url);
      for (const service of ["shipping", "billing"]) {
        await admin.query(blocks["service-login.sql"]!.replaceAll("shipping", service));
        await admin.query(`ALTER ROLE ${service} PASSWORD 'test'`);
      }
      await admin.end();
      const expectDenied = (login: string): Promise<void> =>
        assert.rejects(
          queryAs(url, login, "TABLE shipping.parcels"),
          /permission denied/u,
          "Billing reads Shipping's table",
        );
      await testCase("Shipping and Billing each get a login, and Shipping creates a table", async () => {
        await queryAs(url, "shipping", "CREATE TABLE parcels AS SELECT 1 AS id");
        assert.deepEqual(await queryAs(url, "shipping", "TABLE shipping.parcels"), [{ id: 1 }]);
        assert.deepEqual(await queryAs(url, "shipping", "SHOW statement_timeout"), [{ statement_timeout: "5s" }]);
        await expectDenied("billing");
        return "Shipping can read it and has a statement timeout, and Billing is denied";
      });
      await control("Both services use one login", () => expectDenied("shipping"));
    } finally {
      await server.stop();
    }
  },
});
