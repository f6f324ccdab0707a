import assert from "node:assert/strict";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

interface Quarter {
  readonly deployments: string;
  readonly lead_hours: number;
  readonly failed_percent: string;
  readonly recovery_minutes: number | null;
  readonly unresolved: string;
  readonly batch_size: string;
  readonly rework_percent: string;
}

/** Forty deployments in one quarter. Every change waits two hours, except one that waits 100 days. */
const seedSql = `insert into deployments
  select 'shop', i <> 11, 3, live - case when i = 0 then interval '100 days' else interval '2 hours' end, live, i in (10, 39),
    case when i = 10 then live + interval '30 minutes' end
  from (select i, timestamptz '2026-10-05 09:00Z' + i * interval '1 day' as live from generate_series(0, 39) i) days`;

async function queryOneRow(client: ReturnType<typeof openPool>, query: string): Promise<Quarter> {
  const { rows } = await client.query<Quarter>(`select *, (extract(epoch from lead_time) / 3600)::float8 as lead_hours,
    (extract(epoch from recovery_time) / 60)::float8 as recovery_minutes
    from (${query.replace(";", "")}) as quarters`);
  assert.equal(rows.length, 1);
  return rows[0]!;
}

async function testInvalidRows(client: ReturnType<typeof openPool>, testCase: TrialContext["testCase"]): Promise<void> {
  await testCase("a row is inserted twice, has its timestamps reversed, or recovers without failing", async () => {
    await assert.rejects(client.query(seedSql), /duplicate key/u);
    for (const values of ["now() + '1h', now()", "now(), now(), false, now()"]) {
      await assert.rejects(client.query(`insert into deployments values ('shop', true, 1, ${values})`), /check/u);
    }
    return "the insert fails";
  });
  await testCase("the number of changes is negative", async () => {
    await assert.rejects(client.query("insert into deployments values ('shop', true, -1, null, now())"), /check/u);
    return "the insert fails";
  });
}

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const server = await startPostgres();
    const client = openPool(await server.newDatabase());
    const measure = (query: string): Promise<Quarter> => queryOneRow(client, query);
    const query = blocks["delivery-metrics.sql"]!;
    try {
      await client.query(blocks["deployments.sql"]!);
      await client.query(seedSql);
      await testCase("two of 40 deployments fail, and only one has been fixed", async () => {
        const {
          deployments,
          lead_hours: leadHours,
          failed_percent: failed,
          recovery_minutes: recovery,
          rework_percent: rework,
        } = await measure(query);
        assert.deepEqual([Number(deployments), Number(failed), recovery, Number(rework)], [40, 5, 30, 2.5]);
        assert.equal(leadHours, 2);
        return "5% failed, recovery time is 30 minutes, and lead time is two hours";
      });
      await testCase("a second service has one deployment and no failures", async () => {
        await client.query(
          "insert into deployments values ('mail', true, 1, '2026-11-02 08:00Z', '2026-11-02 09:00Z')",
        );
        const row = await measure(`select * from (${query.replace(";", "")}) as both_services where service = 'mail'`);
        await client.query("delete from deployments where service = 'mail'");
        assert.deepEqual([row.lead_hours, Number(row.failed_percent), row.recovery_minutes], [1, 0, null]);
        return "it gets its own row, with no recovery time rather than zero";
      });
      await testInvalidRows(client, testCase);
      await testCase("400 redeploys contain no changes", async () => {
        await client.query(`insert into deployments select 'shop', true, 0, null,
          timestamptz '2026-12-01Z' + i * interval '1 minute' from generate_series(1, 400) i`);
        const row = await measure(query);
        assert.deepEqual([row.lead_hours, row.batch_size, row.failed_percent, row.unresolved], [2, "3.0", "0.5", "1"]);
        return "lead time and batch size don't change, and the unresolved failure is still visible";
      });
      await testCase("every release of a service fails and is rolled back", async () => {
        await client.query(`insert into deployments values
          ('mail', true, 1, '2026-11-02 08:00Z', '2026-11-02 09:00Z', true, '2026-11-02 09:05Z'),
          ('mail', false, 0, null, '2026-11-02 09:05Z', false, null)`);
        const measureWhere = (filter: string) =>
          measure(query.replace("from deployments", `from deployments where ${filter}`));
        const all = await measureWhere("service = 'mail'");
        const releases = await measureWhere("service = 'mail' and changes > 0");
        await client.query("delete from deployments where service = 'mail'");
        assert.deepEqual([all.failed_percent, releases.failed_percent], ["50.0", "100.0"]);
        return "50% of deployments failed, or 100% with the filter";
      });
      await control("using the mean instead of the median", async () => {
        const meanQuery = query.replace(
          "percentile_cont(0.5) within group (order by live_at - first_authored_at)",
          "avg(live_at - first_authored_at)",
        );
        assert.notEqual(meanQuery, query);
        const { lead_hours: leadHours } = await measure(meanQuery);
        assert.equal(leadHours, 2, `one forgotten branch raises lead time to ${leadHours.toFixed(0)} hours`);
      });
    } finally {
      await client.end();
      await server.stop();
    }
  },
});
