import assert from "node:assert/strict";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";

const maxInteger = 2 ** 31 - 1;

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const server = await startPostgres();
    const client = openPool(await server.newDatabase());
    const query = blocks["ids-left.sql"]!;
    const readPercent = async (table: string, sql = query): Promise<number> => {
      const { rows } = await client.query<{ table_name: string; percent_used: string }>(sql);
      return Number(rows.find((row) => row.table_name === table)?.percent_used);
    };
    try {
      await testCase("serial and identity columns have used 60% of their IDs", async () => {
        await client.query(
          "create table events (id serial); create table logins (id int generated always as identity)",
        );
        for (const table of ["events", "logins"]) {
          await client.query(`select setval('${table}_id_seq', ${Math.round(0.6 * maxInteger)})`);
          assert.equal(await readPercent(table), 60);
        }
        return "both are listed at 60%";
      });
      await testCase("a full column is widened, but not its sequence", async () => {
        await client.query(`select setval('events_id_seq', ${maxInteger}); alter table events alter id type bigint`);
        await assert.rejects(client.query("insert into events default values"), /reached maximum value/u);
        assert.equal(await readPercent("events"), 100);
        return "inserts still fail, and it's still listed at 100%";
      });
      await testCase("both are widened", async () => {
        await client.query("alter sequence events_id_seq as bigint; insert into events default values");
        assert.equal(await readPercent("events"), 0);
        return "inserts work, and it's listed at 0%";
      });
      await testCase("a full sequence is widened, but not its column", async () => {
        await client.query("create table orders (id serial); alter sequence orders_id_seq as bigint");
        await client.query(`select setval('orders_id_seq', ${maxInteger})`);
        await assert.rejects(client.query("insert into orders default values"), /out of range/u);
        assert.equal(await readPercent("orders"), 100);
        return "inserts still fail, and it's still listed at 100%";
      });
      await testCase("a sequence is standalone, has lost its owner, or is only called by the application", async () => {
        await client.query(`create sequence shared; create table standalone (id int default nextval('shared'));
          create table swapped (id serial); alter sequence swapped_id_seq owned by none; create sequence loose as int;
          select setval(name, ${maxInteger}) from unnest('{shared,swapped_id_seq,loose}'::regclass[]) name`);
        assert.deepEqual([await readPercent("standalone"), await readPercent("swapped")], [100, 100]);
        const { rows } = await client.query<{ sequence_name: string; percent_used: string }>(query);
        assert.equal(rows.find((row) => row.sequence_name === "loose")?.percent_used, "100.0");
        return "all three are listed at 100%";
      });
      await control("checking only the sequence's limit", async () => {
        const percent = await readPercent("orders", query.replace("8 * a.attlen", "64"));
        assert.equal(percent, 100, `the full table is listed at ${percent}%`);
      });
    } finally {
      await client.end();
      await server.stop();
    }
  },
});
