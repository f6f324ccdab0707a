import { openPool, startPostgres, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";

interface Duplicate {
  readonly order_id: number;
  readonly extra: string;
}

const schema = `CREATE TABLE payments
  (order_id int, amount numeric, paid_at timestamptz, customer text, status text, payment_id serial)`;

async function localTimestamps(query: string, findDuplicates: (text: string) => Promise<unknown>): Promise<string> {
  const localTime = "(paid_at AT TIME ZONE 'America/Los_Angeles')";
  const withPaidAt = (paidAt: string): string =>
    query.replace(
      "FROM payments",
      `FROM (SELECT order_id, amount, ${paidAt} AS paid_at, customer, status, payment_id FROM payments)`,
    );
  assert.deepEqual(await findDuplicates(withPaidAt(localTime)), []);
  assert.deepEqual(
    await findDuplicates(withPaidAt(`${localTime} AT TIME ZONE 'America/Los_Angeles'`)),
    await findDuplicates(query),
  );
  return "both duplicates are found if you convert the timestamps on import, and neither is if you don't";
}

async function laterRefund(pool: ReturnType<typeof openPool>, findDuplicates: () => Promise<unknown>): Promise<string> {
  await pool.query(`INSERT INTO payments SELECT order_id, amount, paid_at, customer, 'refunded', payment_id
    FROM payments WHERE order_id = 2 LIMIT 1`);
  assert.deepEqual(await findDuplicates(), [
    [2, 2],
    [3, 2],
  ]);
  return "it's no longer counted, although its older rows still say it was paid";
}

export default trial({
  tools: ["postgresql"],
  async run({ blocks: { "duplicates.sql": query = "" }, testCase, control }) {
    const server = await startPostgres();
    const pool = openPool(await server.newDatabase());
    const pay = (
      order: number | null,
      amount: number,
      paidAt: string,
      customer = "ann",
      status = "paid",
    ): Promise<unknown> =>
      pool.query("INSERT INTO payments VALUES ($1, $2, $3, $4, $5)", [order, amount, `${paidAt}+00`, customer, status]);
    const findDuplicates = async (text = query): Promise<readonly (readonly [number, number])[]> =>
      (await pool.query<Duplicate>(text)).rows.map((row) => [row.order_id, Number(row.extra) + 1]);
    try {
      await pool.query(schema);
      await testCase("no duplicates, but one order is paid in two installments", async () => {
        await pay(1, 20, "2026-12-25 01:00");
        await pay(1, 30, "2026-12-25 01:01");
        assert.deepEqual(await findDuplicates(), []);
        return "no duplicates are reported";
      });
      await testCase("two customers have the same order number, and two top-ups have no order", async () => {
        for (const customer of ["ann", "bob"]) await pay(77, 10, "2026-12-25 01:00", customer);
        for (const hour of ["01", "09"]) await pay(null, 10, `2026-12-25 ${hour}:00`);
        assert.deepEqual(await findDuplicates(), []);
        return "no duplicates are reported";
      });
      await testCase("one attempt was declined, and one duplicate has already been refunded", async () => {
        for (const status of ["declined", "paid", "refunded"]) await pay(4, 10, "2026-12-25 01:00", "ann", status);
        assert.deepEqual(await findDuplicates(), []);
        return "no duplicates are reported, so no one is refunded twice";
      });
      await testCase("an order was paid three times during the outage", async () => {
        for (const minute of ["00", "01", "02"]) await pay(2, 49.9, `2026-12-25 02:${minute}`);
        assert.deepEqual(await findDuplicates(), [[2, 3]]);
        return "the order is reported";
      });
      await testCase("the first attempt came just before the outage", async () => {
        await pay(3, 5, "2026-12-24 23:59:59");
        await pay(3, 5, "2026-12-25 00:00:01");
        assert.deepEqual(await findDuplicates(), [
          [2, 3],
          [3, 2],
        ]);
        return "that order is reported too";
      });
      await testCase("a CSV export has empty strings for payments without an order", async () => {
        const exported = "FROM (SELECT '' AS order_id, amount, paid_at, customer, status, payment_id FROM payments)";
        assert.deepEqual(await findDuplicates(query.replace("FROM payments", exported)), []);
        return "they aren't reported as duplicates";
      });
      await testCase("two overlapping exports list every payment twice", async () => {
        const expected = await findDuplicates();
        await pool.query("INSERT INTO payments SELECT * FROM payments");
        assert.deepEqual(await findDuplicates(), expected);
        return "the result doesn't change, so a single payment isn't refunded";
      });
      await testCase("a newer export lists a duplicate as refunded", () => laterRefund(pool, findDuplicates));
      await testCase("the export uses Pacific time with no offset", () => localTimestamps(query, findDuplicates));
      await control("grouping by order alone", async () => {
        const byOrder = query.replaceAll("order_id, amount", "order_id").replace("amount DESC", "1");
        const orders = await findDuplicates(byOrder);
        assert.ok(!orders.some(([order]) => order === 1), "the order paid in two installments looks like a duplicate");
      });
    } finally {
      await pool.end();
      await server.stop();
    }
  },
});
