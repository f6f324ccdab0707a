/** The data loss runbook has no test of its own, so this runs its two autovacuum commands as printed. */
import { waitFor } from "@fieldbook/processes";
import { connect, startPostgres } from "@fieldbook/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { chapters } from "../../tools/book/snippets.ts";

const page = chapters
  .flatMap(({ blocks }) => blocks)
  .filter(({ section }) => section === "we-deleted-production-data-what-do-we-do-now")
  .map(({ text }) => text)
  .join("\n");

it("keeps a table's deleted rows until autovacuum is turned back on", { timeout: 120_000 }, async () => {
  const server = await startPostgres({ autovacuum_naptime: "1" });
  onTestFinished(async () => server.stop());
  const client = await connect(await server.newDatabase());
  const deleteRows = async (table: string) => {
    await client.query(`DELETE FROM ${table}`);
    await client.query("SELECT pg_stat_force_next_flush()");
  };
  /** Counts the table and its TOAST table, if they still have their pages. */
  const countKept = async (table: string): Promise<number | null> => {
    const sql = `SELECT FROM pg_class, unnest(ARRAY[oid, reltoastrelid]) AS part
      WHERE relname = $1 AND pg_relation_size(part) > 0`;
    return (await client.query(sql, [table])).rowCount;
  };
  const waitUntilErased = async (table: string) =>
    waitFor(`autovacuum erases ${table}`, async () => (await countKept(table)) === 0);
  for (const table of ["orders", "first_control", "second_control"]) {
    await client.query(`CREATE TABLE ${table} (note text STORAGE EXTERNAL);
      INSERT INTO ${table} SELECT repeat('x', 5000) FROM generate_series(1, 500)`);
  }
  // A TOAST table with any setting of its own no longer inherits its table's.
  await client.query("ALTER TABLE orders SET (toast.autovacuum_vacuum_threshold = 10)");

  await client.query(/ALTER TABLE orders SET \([^)]+\)/u.exec(page)![0]);
  await deleteRows("orders");
  // The second control is erased by a later run, so a whole run has passed over the table.
  for (const table of ["first_control", "second_control"]) {
    await deleteRows(table);
    await waitUntilErased(table);
  }
  expect(await countKept("orders")).toBe(2);

  await client.query(/ALTER TABLE orders RESET \([^)]+\)/u.exec(page)![0]);
  await waitUntilErased("orders");
});
