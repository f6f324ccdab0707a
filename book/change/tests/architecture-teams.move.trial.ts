import assert from "node:assert/strict";
import { connect, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { withUntidyServers } from "../../robust/tests/untidy.fixture.ts";
import type { Shop, UntidyServers } from "../../robust/tests/untidy.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

interface Move extends TrialContext {
  readonly servers: UntidyServers;
  readonly source: Shop;
  readonly target: Shop;
  readonly pooler: Shop;
  readonly quote: (command: string) => string;
}

const addInvoice = "INSERT INTO billing.invoices (total) VALUES (100) RETURNING id";

/** Each of these can break a copy or its comparison. The column `t` shadows the checksum's table alias. */
const complications = `
  ALTER TABLE billing.invoices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
  CREATE POLICY own ON billing.invoices TO billing_app USING (true);
  CREATE TABLE billing.rates (id int PRIMARY KEY DEFERRABLE);
  ALTER TABLE billing.invoices ADD t timestamptz DEFAULT now();
  INSERT INTO billing.rates VALUES (19);
  CREATE UNLOGGED TABLE billing.drafts AS SELECT 7 AS id;
  CREATE MATERIALIZED VIEW billing.top_rate AS SELECT max(id) FROM billing.rates`;

async function fence({ source, pooler, quote }: Move): Promise<void> {
  const bystander = await connect(pooler.url("app"));
  await bystander.query("BEGIN; CALL audit.smoke()");
  await source.sql(
    "postgres",
    quote("ALTER ROLE billing_app NOLOGIN"),
    quote("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = 'billing_app'"),
  );
  await assert.rejects(source.sql("billing_app", addInvoice), /not permitted to log in/u);
  await bystander.query("COMMIT");
  await bystander.end();
}

async function copy({ servers, source, target, quote }: Move, role = "mover"): Promise<void> {
  await servers.shell(`dropdb -p ${target.port} shop && createdb -p ${target.port} -O postgres shop`);
  const dump = quote("pg_dump -d OLD_URL -n billing -Fc -f billing.dump").replace("OLD_URL", source.url(role));
  const restore = quote("pg_restore -d NEW_URL --single-transaction billing.dump");
  await servers.shell(`cd ${servers.programs.dir} && ${dump} && ${restore.replace("NEW_URL", target.url("postgres"))}`);
}

async function compare({ source, target, quote }: Move, role = "mover"): Promise<void> {
  const checksum = quote(
    "SET row_security = off; SET timezone = 'UTC'; SELECT count(*), sum(hashtextextended(ROW(t.*)::text, 0)) FROM billing.invoices t",
  );
  for (const table of ["invoices", "rates", "drafts", "top_rate"]) {
    const query = checksum.replace("invoices", table);
    const original = await source.sql(role, query.replace("billing", "billing_moved"));
    assert.equal(await target.sql(role, query), original, `${table} differs`);
  }
}

async function testRefusals(move: Move): Promise<void> {
  const { source, target, testCase, control } = move;
  await control("revoking privileges instead of step 3", async () => {
    const revoke = "BEGIN; REVOKE ALL ON billing.invoices FROM billing_app; SET ROLE billing_app";
    const { exitCode } = await source.trySql("provider", `${revoke}; ${addInvoice.replace("billing", "public")}`);
    assert.notEqual(exitCode, 0, "the old server still accepts invoices through a view");
  });
  await testCase("a view and a sequence are still in another schema", async () => {
    await assert.rejects(source.sql("postgres", "DROP TABLE billing.invoices"), /view invoices depends/u);
    await assert.rejects(copy(move), /invoice_no" does not exist/u);
    assert.equal(await target.admin("SELECT to_regnamespace('billing')"), "");
    await source.assertHealthy();
    return "step 1's drop fails on the view, and step 4 fails on the sequence and restores nothing";
  });
  await source.sql("postgres", "DROP VIEW invoices", "ALTER SEQUENCE invoice_no SET SCHEMA billing", complications);
  await testCase("a table in another schema uses Billing's sequence", async () => {
    const drop = [
      "BEGIN",
      "CREATE TABLE credit_notes (no int DEFAULT nextval('billing.invoice_no'))",
      "DROP TABLE billing.invoices",
      "DROP SEQUENCE billing.invoice_no",
    ];
    await assert.rejects(source.sql("postgres", ...drop), /of table credit_notes depends on sequence/u);
    return "step 1's drop names that table";
  });
  await testCase("row-level security hides the invoices from the role that takes the dump", async () => {
    await assert.rejects(copy(move, "postgres"), /row-level security/u);
    return "step 4 fails instead of copying an empty table";
  });
}

async function testMove(move: Move): Promise<void> {
  const { servers, source, target, pooler, quote, testCase } = move;
  const rename = quote("ALTER SCHEMA billing RENAME TO billing_moved");
  const countLocks = quote(
    "SELECT count(*) FROM pg_locks JOIN pg_class c ON c.oid = relation WHERE relnamespace = 'billing_moved'::regnamespace",
  );
  await testCase("Billing has a transaction open, and a forgotten job commits after the rename", async () => {
    const session = await connect(pooler.url("billing_app"));
    await session.query(`BEGIN; ${addInvoice}`);
    await fence(move);
    await assert.rejects(session.query("COMMIT"));
    await copy(move);
    const job = await connect(source.url("provider"));
    await job.query("BEGIN; UPDATE billing.invoices SET total = 99 WHERE id = 1");
    assert.notEqual(await source.sql("postgres", rename, countLocks), "0");
    await job.query("COMMIT");
    await job.end();
    await source.waitFor(countLocks, "0");
    await assert.rejects(compare(move, "postgres"), /row-level security/u);
    await assert.rejects(compare(move), /invoices differs/u);
    const undo = ["ALTER SCHEMA billing_moved RENAME TO billing", "ALTER ROLE billing_app LOGIN"];
    await source.sql("postgres", ...undo.map(quote));
    await pooler.sql("billing_app", addInvoice);
    return "the transaction couldn't commit, step 5 waited for the job, step 6 found its write, and Billing could write after the undo";
  });
  await testCase("the move is repeated, and both servers restart", async () => {
    const last = Number(await source.sql("billing_app", addInvoice));
    await fence(move);
    await copy(move);
    await source.sql("postgres", rename);
    await source.waitFor(countLocks, "0");
    await compare(move);
    await target.sql("postgres", quote("ANALYZE"));
    for (const server of [source, target]) await servers.restart(server);
    assert.equal(await target.sql("billing_app", "SELECT total FROM billing.invoices WHERE id = 1"), "99");
    assert.ok(Number(await target.sql("billing_app", addInvoice)) > last);
    await assert.rejects(source.sql("billing_app", addInvoice), /not permitted to log in/u);
    await assert.rejects(source.admin("TABLE billing.invoices"), /does not exist/u);
    await source.sql("app", "CALL audit.smoke()");
    return "only the new server serves invoices, and the rest of the application still commits on the old one";
  });
}

export default trial({
  tools: ["pg_waldump", "pgbouncer"],
  run: withUntidyServers(async (servers, context) => {
    const [source, target] = [await servers.create("old"), await servers.create("new", { isEmpty: true })];
    const quote = quoteRunbook(context, "moving-tables-to-another-postgresql-server");
    const move = { ...context, servers, source, target, pooler: await servers.addPooler(source), quote };
    await testRefusals(move);
    await testMove(move);
  }),
});
