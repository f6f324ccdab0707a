import assert from "node:assert/strict";
import { trial } from "@fieldbook/test-servers";
import { withUntidyServers } from "../../robust/tests/untidy.fixture.ts";
import type { Shop } from "../../robust/tests/untidy.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const lines = "order_lines t WHERE order_id IN (SELECT id FROM orders WHERE customer = 42)";
const orders = "orders t WHERE customer = 42";
const customerRows = [orders, "customers t WHERE id = 42", "shipments t WHERE customer = 42", lines];

const listConsumers =
  "SELECT pubname FROM pg_publication UNION ALL SELECT slot_name FROM pg_replication_slots WHERE database = current_database() UNION ALL SELECT tgname FROM pg_trigger WHERE NOT tgisinternal AND pg_get_triggerdef(oid) LIKE '% DELETE %'";

/** Checks that step 9 reports each kind of consumer, and removes them so that step 10 can run. */
async function findAndRemoveConsumers(source: Shop, query: string): Promise<void> {
  await source.admin(
    "SELECT pg_create_logical_replication_slot('search', 'test_decoding')",
    "CREATE TRIGGER refund AFTER UPDATE OR DELETE ON order_lines FOR EACH ROW EXECUTE FUNCTION touch()",
  );
  assert.equal(await source.sql("postgres", query), "warehouse\nsearch\nrefund");
  await source.admin(
    "DROP PUBLICATION warehouse",
    "SELECT pg_drop_replication_slot('search')",
    "DROP TRIGGER refund ON order_lines",
  );
  assert.equal(await source.sql("postgres", query), "");
}

export default trial({
  tools: ["pg_waldump"],
  run: withUntidyServers(async (servers, context) => {
    const { testCase, control } = context;
    const quote = quoteRunbook(context, "moving-a-customer-in-postgresql");
    const [source, target] = [await servers.create("old"), await servers.create("new", { isEmpty: true })];
    const widen = quote("ALTER TABLE orders REPLICA IDENTITY FULL");
    const publish = quote(
      "CREATE PUBLICATION shard_move FOR TABLE orders WHERE (customer = 42) WITH (publish = 'insert, update, delete')",
    ).replace(" WITH", ", shipments WHERE (customer = 42), customers WHERE (id = 42) WITH");
    const compare = (rows: string): string =>
      quote(`SELECT count(*), sum(hashtextextended(ROW(t.*)::text, 0)) FROM ${orders}`).replace(orders, rows);
    await target.sql("app", "INSERT INTO customers VALUES (7)", "INSERT INTO shipments VALUES (900, 7)");
    await source.sql("postgres", widen, publish);
    await control("leaving one table out of step 3", () => source.assertHealthy());
    await source.sql("postgres", widen.replace("orders", "shipments"), widen.replace("orders", "customers"));
    const subscribe = quote("CREATE SUBSCRIPTION shard_move CONNECTION 'CONNINFO' PUBLICATION shard_move");
    await target.admin(subscribe.replace("CONNINFO", source.url("mover")));
    await target.waitFor("SELECT count(*) FROM pg_subscription_rel WHERE srsubstate = 'r'", "3");
    await testCase("the order lines have no customer column, and haven't been copied", async () => {
      assert.notEqual(await target.admin(compare(lines)), await source.admin(compare(lines)));
      return "replication reports no error, and step 7 finds the difference";
    });
    await testCase("a table is truncated on the old server", async () => {
      await source.sql("postgres", "TRUNCATE shipments", "INSERT INTO shipments VALUES (3, 42), (4, 43)");
      await target.waitFor("SELECT id FROM shipments WHERE id = 3", "3");
      assert.equal(await target.sql("app", "SELECT id FROM shipments WHERE customer = 7"), "900");
      // The new server also kept the moving customer's truncated row, which would fail step 7.
      await target.sql("app", "DELETE FROM shipments WHERE id = 1");
      return "a customer who was already on the new server kept their rows";
    });
    await testCase("the customer writes during the copy, is moved, and is deleted from the old server", async () => {
      await source.sql("app", "UPDATE orders SET item = 'switch' WHERE customer = 42");
      await source.assertHealthy();
      const copied = await source.sql("postgres", `COPY (SELECT * FROM ${lines}) TO STDOUT`);
      await target.sql("postgres", "COPY order_lines FROM STDIN", `${copied}\n\\.\n`);
      const compareAll = customerRows.map(compare).join(";");
      const expected = await source.sql("postgres", compareAll);
      await target.waitFor(compareAll, expected);
      await target.sql(
        "postgres",
        "SELECT setval(name, 1000000) FROM unnest('{order_no,order_lines_id_seq,shipments_id_seq}'::regclass[]) name",
      );
      await target.admin(quote("DROP SUBSCRIPTION shard_move"));
      await source.sql("postgres", quote("DROP PUBLICATION shard_move"), widen.replace("FULL", "DEFAULT"));
      await findAndRemoveConsumers(source, quote(listConsumers));
      await source.sql("postgres", `DELETE FROM ${orders}`);
      assert.equal(await target.sql("app", compareAll), expected);
      await target.sql(
        "app",
        "INSERT INTO orders (customer) VALUES (42)",
        "INSERT INTO order_lines (order_id) VALUES (currval('order_no'))",
      );
      assert.equal(await target.admin("TABLE audit.problems", "SELECT id FROM orders WHERE customer <> 42"), "");
      await source.assertHealthy();
      return "step 9 listed three consumers, the new server has all four tables' rows and takes an order, and another customer still writes on the old one";
    });
  }),
});
