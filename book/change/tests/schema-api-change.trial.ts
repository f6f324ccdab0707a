import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { runProgram, startPostgres, trial } from "@fieldbook/test-servers";
import type { ProgramResult, TestPostgres, TrialContext } from "@fieldbook/test-servers";

interface Context extends TrialContext {
  readonly postgres: TestPostgres;
}

const psql = (url: string, ...args: readonly string[]): Promise<ProgramResult> =>
  runProgram("psql", [url, "-X", "-A", "-t", "-v", "ON_ERROR_STOP=1", ...args]);

async function query(url: string, sql: string): Promise<string> {
  const { exitCode, stdout, stderr } = await psql(url, "-c", sql);
  assert.equal(exitCode, 0, `${sql}: ${stderr.split("\n")[0]!}`);
  return stdout.trim();
}

const changeSchema = ({ dir }: Context, url: string, file: string): Promise<ProgramResult> =>
  runProgram("sh", ["change.sh", file], { cwd: dir, env: { DATABASE_URL: url } });

/** Creates the chapter's table, with gaps in its IDs. */
async function createTable(postgres: TestPostgres): Promise<string> {
  const url = await postgres.newDatabase();
  await query(url, "CREATE TABLE sites (id bigserial PRIMARY KEY, name text NOT NULL)");
  await query(url, "INSERT INTO sites SELECT 3 * id, 'site ' || id FROM generate_series(1, 25000) AS id");
  await query(url, "SELECT setval('sites_id_seq', 100000)");
  return url;
}

const assertWorks = (url: string): Promise<string> => query(url, "INSERT INTO sites (name) VALUES ('new')");

/** Returns the longest time a reader was blocked during a schema change, in seconds. */
async function measureMaxWait(url: string, change: Promise<ProgramResult>): Promise<number> {
  let maxWait = 0;
  for (let isDone = false; !isDone;) {
    const seconds = "extract(epoch FROM clock_timestamp() - statement_timestamp())";
    maxWait = Math.max(maxWait, Number(await query(url, `SELECT ${seconds} FROM sites WHERE id = 3`)));
    isDone = await Promise.race([change.then(() => true), sleep(0, false)]);
  }
  return maxWait;
}

async function testScript(context: Context): Promise<void> {
  const { dir, blocks } = context;
  await context.testCase("a report is reading the table", async () => {
    const url = await createTable(context.postgres);
    const report = psql(url, "-c", "BEGIN; SELECT count(*) FROM sites; SELECT pg_sleep(4); COMMIT");
    await sleep(500);
    const change = changeSchema(context, url, "1-expand.sql");
    const maxWait = await measureMaxWait(url, change);
    assert.equal((await change).exitCode, 0);
    await report;
    assert.ok(maxWait < 3, `a reader waited ${maxWait.toFixed(1)} s`);
    await query(url, "SELECT title FROM sites LIMIT 1");
    return "other readers continued, and the change was applied on the second attempt";
  });
  // Sleeps for 1 ms on about 20% of the 25,000 rows.
  const rewrite =
    "CREATE FUNCTION slow() RETURNS text VOLATILE LANGUAGE sql AS " +
    "$$ SELECT CASE WHEN random() < 0.2 THEN pg_sleep(0.001)::text END $$;\n" +
    "ALTER TABLE sites ADD COLUMN code text DEFAULT slow();";
  writeFileSync(join(dir, "rewrite.sql"), rewrite);
  await context.testCase("a change that rewrites the whole table", async () => {
    const url = await createTable(context.postgres);
    const { exitCode, stderr } = await changeSchema(context, url, "rewrite.sql");
    assert.equal(exitCode, 1);
    assert.match(stderr, /it ran too long/);
    await assertWorks(url);
    return "it was canceled after two seconds, and the table was unchanged";
  });
  await context.testCase("the change is canceled with pg_cancel_backend", async () => {
    writeFileSync(join(dir, "canceled.sql"), "SELECT pg_cancel_backend(pg_backend_pid()), pg_sleep(1);");
    const { stderr } = await changeSchema(context, await context.postgres.newDatabase(), "canceled.sql");
    assert.match(stderr, /someone canceled it/);
    return "it stopped without retrying";
  });
  await context.testCase("a typo in the file", async () => {
    const url = await createTable(context.postgres);
    writeFileSync(join(dir, "typo.sql"), "ALTER TABLE sights ADD COLUMN title text;");
    const { exitCode, stderr } = await changeSchema(context, url, "typo.sql");
    assert.equal(exitCode, 1);
    assert.match(stderr, /relation "sights" does not exist/);
    return "it stopped immediately with PostgreSQL's error";
  });
  await context.testCase("a file has several slow statements, or commits halfway", async () => {
    const url = await createTable(context.postgres);
    for (const rest of ["SELECT pg_sleep(1.5); SELECT pg_sleep(1.5);", "COMMIT; SELECT 1 / 0;"]) {
      writeFileSync(join(dir, "several.sql"), blocks["1-expand.sql"]! + rest);
      assert.equal((await changeSchema(context, url, "several.sql")).exitCode, 1);
      assert.match((await psql(url, "-c", "SELECT title FROM sites")).stderr, /does not exist/);
    }
    return "the script fails, and none of the file is applied";
  });
  await context.control("a table rewrite without the statement timeout", async () => {
    const url = await createTable(context.postgres);
    const args = ["-c", blocks["change.sh"]!.replace("= '2s'", "= 0"), "change.sh", "rewrite.sql"];
    const maxWait = await measureMaxWait(url, runProgram("sh", args, { cwd: dir, env: { DATABASE_URL: url } }));
    assert.ok(maxWait < 3, "readers waited for more than three seconds");
  });
}

async function testEdgeCases(context: Context): Promise<void> {
  await context.testCase("the client stalls after taking the lock and before committing", async () => {
    const url = await createTable(context.postgres);
    // psql runs this query from a second connection while its own transaction sits idle.
    const blocked = `\\! psql "$DATABASE_URL" -Xc "SET lock_timeout = '30s'; DELETE FROM sites WHERE id = 3"`;
    const script = context.blocks["change.sh"]!.replace("\nSQL\n", () => `\n${blocked}\nSQL\n`);
    const options = { cwd: context.dir, env: { DATABASE_URL: url } };
    assert.equal((await runProgram("sh", ["-c", script, "change.sh", "1-expand.sql"], options)).exitCode, 1);
    assert.equal(await query(url, "SELECT count(*) FROM sites WHERE id = 3"), "0");
    return "PostgreSQL ends the session, and the blocked query continues";
  });
  await context.testCase("a change triggers a slow deferred constraint", async () => {
    const url = await createTable(context.postgres);
    await query(
      url,
      `CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(5); RETURN NULL; END';
       CREATE CONSTRAINT TRIGGER slow AFTER DELETE ON sites INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION slow()`,
    );
    writeFileSync(join(context.dir, "deferred.sql"), "LOCK sites; DELETE FROM sites WHERE id = 3;");
    assert.match((await changeSchema(context, url, "deferred.sql")).stderr, /it ran too long/);
    return "the two-second limit covers the constraint too";
  });
  await context.testCase("DATABASE_URL is empty, and psql has a default database", async () => {
    const url = await createTable(context.postgres);
    const { hostname, port, username, pathname } = new URL(url);
    const env = { DATABASE_URL: "", PGHOST: hostname, PGPORT: port, PGUSER: username, PGDATABASE: pathname.slice(1) };
    await runProgram("sh", ["change.sh", "1-expand.sql"], { cwd: context.dir, env });
    assert.match((await psql(url, "-c", "SELECT title FROM sites")).stderr, /does not exist/);
    return "the script stops without touching that database";
  });
}

export default trial({
  tools: ["postgresql", "psql"],
  async run(context) {
    const postgres = await startPostgres();
    try {
      await testScript({ ...context, postgres });
      await testEdgeCases({ ...context, postgres });
    } finally {
      await postgres.stop();
    }
  },
});
