/** Follows the book's PostgreSQL advice as a whole: backups, a failover, a restore, and the restore after that. */
import { connect, trial } from "@fieldbook/trials";
import type { TrialContext } from "@fieldbook/trials";
import assert from "node:assert/strict";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";
import { readRecipe, withUntidyServers } from "./untidy.fixture.ts";
import type { Shop, UntidyServers } from "./untidy.fixture.ts";

const check = "pgbackrest --stanza=shop check";
const backUp = "pgbackrest --stanza=shop backup --type=full --start-fast";
const selectStandbys = "SELECT state, sync_state FROM pg_stat_replication";
const noSynchronousStandby = "synchronous_standby_names = '' # copy";
const copySettings = [
  "archive_command = '' # copy",
  noSynchronousStandby,
  "max_worker_processes = 0 # copy",
  "hot_standby = off # copy",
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

function deleteSettings(server: Shop, shouldDelete: (line: string) => boolean): void {
  const file = join(server.dir, "postgresql.auto.conf");
  const lines = readFileSync(file, "utf8").split("\n");
  writeFileSync(file, lines.filter((line) => !shouldDelete(line)).join("\n"));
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

/** Deletes every site and takes one more order. Returns the time just before that, and the order's ID. */
async function damage(server: Shop): Promise<{ time: string; lastOrder: number }> {
  // pgBackRest compares whole seconds when it picks a backup from before the target.
  await sleep(1100);
  const time = await server.admin("SELECT now()");
  await server.sql("app", "DELETE FROM sites", "SELECT nextval('order_no') FROM generate_series(1, 100)");
  const lastOrder = Number(await placeOrder(server));
  return { time, lastOrder };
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

async function switchTo(
  servers: UntidyServers,
  context: TrialContext,
  copy: Shop,
  old: readonly [Shop, Shop],
): Promise<void> {
  const quote = quoteRunbook(context, "switching-to-a-restored-server");
  const listSequences = quote(
    "SELECT format('SELECT setval(%1$L, greatest(%2$s, last_value)) FROM %1$s;', format('%I.%I', schemaname, sequencename), last_value) FROM pg_sequences WHERE last_value IS NOT NULL",
  );
  await copy.sql("postgres", await old[0].sql("postgres", listSequences));
  for (const server of old) await servers.kill(server);
  pointBackupsAt(servers, copy);
  const markers = ["# copy", "restore_command", "recovery_target"].map(quote);
  deleteSettings(copy, (line) => line !== noSynchronousStandby && markers.some((marker) => line.includes(marker)));
  await servers.restart(copy);
  for (const server of [copy, await servers.addStandby(copy, "s1")]) {
    deleteSettings(server, (line) => line.includes("# copy"));
    await server.admin("SELECT pg_reload_conf()");
  }
  await copy.waitFor(selectStandbys, "streaming|quorum");
  await servers.shell(`${quote(check)} && ${quote(backUp)}`);
}

export default trial({
  tools: ["pg_waldump", "pgbackrest", "pgbouncer"],
  run: withUntidyServers(async (servers, context) => {
    const { testCase, control } = context;
    const [s0, s1] = await setUp(servers, context);
    await servers.kill(s0);
    pointBackupsAt(servers, s1);
    await s1.admin("SELECT pg_promote()");
    const s2 = await servers.addStandby(s1, "s2");
    await testCase("a database with row security, an outbox, and backups fails over", async () => {
      await servers.shell(check);
      return "the new primary archived its WAL";
    });
    const unsent = await placeOrder(s1);
    const { time, lastOrder } = await damage(s1);
    const copy = await restore(servers, "restored", time);
    await control("switching without advancing the sequences in step 2", async () => {
      const next = Number(await copy.sql("app", "SELECT nextval('order_no')"));
      assert.ok(next > lastOrder, "the next order gets an ID that was already issued");
    });
    await testCase("a table is then emptied, and the application switches to a restored copy", async () => {
      await switchTo(servers, context, copy, [s1, s2]);
      const pooler = await servers.addPooler(copy);
      const order = await placeOrder(pooler);
      assert.ok(Number(order) > lastOrder);
      assert.deepEqual(await relay(pooler), [unsent, order]);
      assert.equal(await copy.admin(selectStandbys), "streaming|quorum");
      await pooler.assertHealthy();
      return "the rows were back, an order with a new ID committed on two servers, and its event was delivered";
    });
    await testCase("the restored server later needs a restore too", async () => {
      const order = await placeOrder(copy);
      const second = await restore(servers, "restored-again", (await damage(copy)).time);
      assert.deepEqual(await relay(second), [order]);
      await second.assertHealthy();
      return "its own backup and archive had the orders placed since the switch";
    });
  }),
});
