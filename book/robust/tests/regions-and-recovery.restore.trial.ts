/** Follows the book's PostgreSQL advice as a whole: backups, a failover, and a restore. */
import { connect, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";
import { readRecipe, withUntidyServers } from "./untidy.fixture.ts";
import type { Shop, UntidyServers } from "./untidy.fixture.ts";

const check = "pgbackrest --stanza=shop check";
const backUp = "pgbackrest --stanza=shop backup --type=full --start-fast";
const copySettings = [
  "archive_command = ''",
  "synchronous_standby_names = ''",
  "max_worker_processes = 0",
  "hot_standby = off",
];

/** Commits an order and its event as the application, and returns the order's ID. */
const placeOrder = (shop: Shop): Promise<string> =>
  shop.sql(
    "app",
    `WITH placed AS (INSERT INTO orders (customer) VALUES (42) RETURNING id),
       line AS (INSERT INTO order_lines (order_id) TABLE placed)
     INSERT INTO outbox (aggregatetype, aggregateid, type, payload)
       SELECT 'order', id, 'OrderPlaced', '{}' FROM placed RETURNING aggregateid`,
  );

/** Runs the polling relay once, and returns the order IDs that it delivered. */
async function relay(shop: Shop): Promise<readonly string[]> {
  const client = await connect(shop.url("app"));
  try {
    const results = [await client.query<{ aggregateid: string }>(readRecipe("claim-messages.sql"))].flat();
    await client.query("COMMIT");
    return results.at(-1)!.rows.map(({ aggregateid }) => aggregateid);
  } finally {
    await client.end();
  }
}

function pointBackupsAt({ programs }: UntidyServers, server: Shop): void {
  const paths = ["repo1-path", "lock-path", "spool-path"].map((name) => `${name}=${programs.file(name)}`);
  const options = ["repo1-retention-full=2", "repo1-bundle=y", "compress-type=lz4", "log-level-file=off"];
  const stanza = [
    `pg1-path=${server.dir}`,
    `pg1-port=${server.port}`,
    `pg1-socket-path=${programs.dir}`,
    "pg1-user=provider",
  ];
  programs.save("pgbackrest.conf", ["[global]", ...paths, ...options, "[shop]", ...stanza, ""].join("\n"));
}

async function setUp(servers: UntidyServers, context: TrialContext): Promise<readonly [Shop, Shop]> {
  const quote = quoteRunbook(context, "archiving-and-replaying-the-wal");
  const primary = await servers.create("s0");
  await primary.admin("ALTER FUNCTION owner_of OWNER TO mover");
  await primary.sql("postgres", readRecipe("outbox.sql"), readRecipe("row-security.sql"));
  pointBackupsAt(servers, primary);
  await servers.shell(quote("pgbackrest --stanza=shop stanza-create"));
  const archiving = [
    "archive_mode = on",
    "archive_timeout = 60",
    "archive_command = 'pgbackrest --stanza=shop archive-push %p'",
  ];
  await servers.restart(primary, archiving.map(quote).join("\n"));
  await servers.requireStandby(primary);
  const standby = await servers.addStandby(primary, "s1");
  await servers.shell(`${quote(backUp)} && ${quote(check)}`);
  return [primary, standby];
}

/** Deletes every site and takes one more order. Returns the time just before that. */
async function damage(server: Shop): Promise<string> {
  // pgBackRest compares whole seconds when it picks a backup from before the target.
  await sleep(1100);
  const time = await server.admin("SELECT now()");
  await server.sql("app", "DELETE FROM sites");
  await placeOrder(server);
  return time;
}

async function restore(servers: UntidyServers, name: string, time: string): Promise<Shop> {
  const copy = servers.reserve(name);
  await servers.shell(`${check} &&
    pgbackrest --stanza=shop restore --pg1-path=${copy.dir} --type=time --target="${time}" --target-action=promote`);
  appendFileSync(join(copy.dir, "postgresql.auto.conf"), `${copySettings.join("\n")}\n`);
  await servers.start(copy);
  await copy.waitForLog(/ready to accept connections/u);
  assert.equal(await copy.admin("SELECT pg_is_in_recovery()"), "f");
  assert.equal(await copy.sql("app", "SELECT count(*) FROM sites"), "200");
  return copy;
}

export default trial({
  tools: ["pg_waldump", "pgbackrest", "pgbouncer"],
  run: withUntidyServers(async (servers, context) => {
    const { testCase, control } = context;
    const [s0, s1] = await setUp(servers, context);
    await servers.kill(s0);
    pointBackupsAt(servers, s1);
    await s1.admin("SELECT pg_promote()");
    await servers.addStandby(s1, "s2");
    await testCase("a database with row security, an outbox, and backups fails over", async () => {
      await servers.shell(check);
      return "the new primary archived its WAL";
    });
    const unsent = await placeOrder(s1);
    const time = await damage(s1);
    await testCase("a table is then emptied, and a copy is restored to just before that", async () => {
      const copy = await restore(servers, "restored", time);
      assert.deepEqual(await relay(copy), [unsent]);
      await copy.assertHealthy();
      return "the rows were back, along with an order placed after the failover";
    });
    await control("a promoted standby whose pgbackrest.conf still describes the old primary", async () => {
      pointBackupsAt(servers, s0);
      const output = await servers.shell(`if ${check}; then echo archived; fi`);
      assert.match(output, /^archived$/mu, "pgBackRest's check fails");
    });
  }),
});
