import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";

const ownedRows = `
  CREATE TABLE users (id int PRIMARY KEY, invited_by int REFERENCES users ON DELETE CASCADE);
  CREATE TABLE teams (id int PRIMARY KEY, owner int REFERENCES users ON DELETE CASCADE);
  CREATE TABLE documents (team int REFERENCES teams ON DELETE CASCADE);
  CREATE TABLE invoices (payer int REFERENCES users ON DELETE SET NULL);
  INSERT INTO users VALUES (1); INSERT INTO teams VALUES (1, 1);
  INSERT INTO documents VALUES (1); INSERT INTO invoices VALUES (1)`;

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const server = await startPostgres();
    const client = await connect(await server.newDatabase());
    const checkKeys = async (schema: string): Promise<string> => {
      await client.query(`DROP TABLE IF EXISTS tasks, projects; ${schema}`);
      await client.query("INSERT INTO projects VALUES (42, 1); INSERT INTO tasks VALUES (42, 1, 1)");
      await assert.rejects(client.query("INSERT INTO tasks VALUES (43, 2, 1)"), /foreign key/u, "the task is accepted");
      return "it's rejected, and the owner's task is accepted";
    };
    const checkCascades = async (query: string): Promise<string> => {
      const names = (await client.query<{ name: string }>(query)).rows.map(({ name }) => name);
      for (const table of ["users", "teams", "documents", "invoices"]) {
        const { rowCount } = await client.query(`SELECT FROM ${table}`);
        assert.equal(names.includes(table), rowCount === 0, `the list is wrong about ${table}`);
      }
      return "the query lists exactly the tables that lost rows";
    };
    try {
      const schema = blocks["tenant-keys.sql"]!;
      await testCase("a tenant adds a task to another tenant's project", () => checkKeys(schema));
      await control("the same, without tenant_id in the keys", () => checkKeys(schema.replaceAll("(tenant_id, ", "(")));
      const query = blocks["cascades.sql"]!;
      await client.query(`${ownedRows}; DELETE FROM users`);
      await testCase("a deleted user owned a team with documents", () => checkCascades(query));
      await control("following only direct foreign keys", () =>
        checkCascades(query.replace("= name", "= 'users'::regclass")),
      );
    } finally {
      await client.end();
      await server.stop();
    }
  },
});
