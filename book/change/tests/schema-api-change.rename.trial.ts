import assert from "node:assert/strict";
import { runProgram, trial } from "@fieldbook/test-servers";
import type { ProgramResult } from "@fieldbook/test-servers";
import { readRecipe, withUntidyServers } from "../../robust/tests/untidy.fixture.ts";
import type { Shop } from "../../robust/tests/untidy.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const defineTrim = (column: string): string =>
  `CREATE OR REPLACE FUNCTION trim_site() RETURNS trigger LANGUAGE plpgsql
     AS 'BEGIN NEW.${column} = trim(NEW.${column}); RETURN NEW; END'`;

const complications = `
  ${defineTrim("name")};
  CREATE TRIGGER trim_site BEFORE INSERT ON sites FOR EACH ROW EXECUTE FUNCTION trim_site();
  INSERT INTO sites (customer, name) VALUES (43, 'another tenant');
  ALTER TABLE sites ENABLE ROW LEVEL SECURITY;
  CREATE POLICY tenant ON sites USING (customer = 42);
  ALTER VIEW site_directory SET (security_invoker = true)`;

/** Runs the runbook's check as the release that uses this column. */
async function assertReleaseWorks(shop: Shop, column: string, site: string): Promise<void> {
  const create = `INSERT INTO sites (${column}) VALUES (' ${site} ')`;
  await shop.sql("app", create, `UPDATE sites SET ${column} = 'New ${site}' WHERE id = 1`);
  await assert.rejects(shop.sql("app", create), /duplicate key/u);
  assert.equal(await shop.sql("support", `SELECT ${column} FROM sites WHERE id = 1`), `New ${site}`);
  assert.equal(
    await shop.sql("app", `SELECT name FROM site_directory WHERE name IN ('${site}', 'another tenant')`),
    site,
  );
  await shop.assertHealthy();
}

/** Throttles autovacuum so that it spends minutes on the table, as it would on a large one. */
async function startSlowAutovacuum(server: Shop): Promise<void> {
  await server.admin(
    "ALTER TABLE sites SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1)",
    "INSERT INTO sites (customer, name) SELECT 43, 'bulk ' || n FROM generate_series(1, 30000) n",
    "ALTER SYSTEM SET autovacuum_naptime = 1",
    "SELECT pg_reload_conf()",
  );
  await server.waitFor("SELECT count(*) FROM pg_stat_progress_vacuum WHERE relid = 'sites'::regclass", "1");
}

export default trial({
  tools: ["pg_waldump", "pgbouncer"],
  run: withUntidyServers(async (servers, context) => {
    const { testCase, control } = context;
    const quote = quoteRunbook(context, "the-migration-in-sql");
    const primary = await servers.create("primary");
    const shop = await servers.addPooler(primary);
    const run = (script: string, command: string, statements: string[]): Promise<ProgramResult> => {
      servers.programs.save("change.sh", script);
      servers.programs.save("FILE", statements.join(";\n"));
      return runProgram("sh", command.split(" "), {
        cwd: servers.programs.dir,
        env: { DATABASE_URL: shop.url("postgres") },
      });
    };
    const apply = async (...statements: string[]): Promise<void> => {
      const { exitCode, stderr } = await run(readRecipe("change.sh"), quote("change.sh FILE 1500ms"), statements);
      if (exitCode !== 0) throw new Error(stderr);
    };
    const rename = quote("ALTER TABLE sites RENAME COLUMN name TO title");
    await shop.sql("postgres", complications);
    await testCase("another team publishes every table", async () => {
      const listPublications = quote("SELECT pubname FROM pg_publication_tables WHERE tablename = 'sites'");
      assert.equal(await shop.sql("postgres", listPublications), "warehouse");
      assert.equal(await shop.admin("DROP PUBLICATION warehouse", listPublications), "");
      return "step 1 names the publication";
    });
    await control("leaving a trigger's function out of step 2", async () => {
      const { exitCode } = await shop.trySql("postgres", `BEGIN; ${rename}; INSERT INTO sites (title) VALUES ('Oslo')`);
      assert.equal(exitCode, 0, "inserts fail");
    });
    await testCase("the file is interrupted after the rename", async () => {
      await assert.rejects(apply(rename, "SELECT pg_terminate_backend(pg_backend_pid())"), /terminating connection/u);
      await assertReleaseWorks(shop, "name", "Lisbon");
      return "the old release still works";
    });
    await startSlowAutovacuum(primary);
    await control("the script's default lock timeout, during an autovacuum", async () => {
      const oneAttempt = readRecipe("change.sh").replace("sleep 5", "exit 1");
      const { stderr } = await run(oneAttempt, "change.sh FILE", [rename]);
      assert.doesNotMatch(stderr, /holds the lock/u, "it has to retry, with the application stopped");
    });
    await testCase("the file is applied during that autovacuum, and then again by mistake", async () => {
      await apply(rename, defineTrim("title"));
      await primary.waitForLog(/canceling autovacuum task/u);
      await primary.admin("ALTER SYSTEM SET autovacuum = off", "SELECT pg_reload_conf()");
      await assert.rejects(apply(rename, defineTrim("title")), /"name" does not exist/u);
      await assertReleaseWorks(shop, "title", "Berlin");
      return "writes committed, the view, search, index, and grant followed, and another tenant's row stayed hidden";
    });
    await testCase("the rename is undone after new writes", async () => {
      await apply(quote("ALTER TABLE sites RENAME COLUMN title TO name"), defineTrim("name"));
      assert.equal(await shop.sql("app", "SELECT count(*) FROM sites WHERE name LIKE '%Berlin'"), "2");
      await assertReleaseWorks(shop, "name", "Paris");
      return "the old release works, and sees those writes";
    });
  }),
});
