import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

type Pool = ReturnType<typeof openPool>;
type Rows = readonly object[];
type Work = (client: Pick<Pool, "query">, tenant: string) => Promise<Rows>;
interface Recipe {
  readonly asTenant: (pool: Pool, request: object, work: Work) => Promise<Rows>;
  readonly assertOwner: (
    result: { readonly tenant_id?: string; readonly rows: Rows },
    tenant: string | undefined,
  ) => Rows;
}

const schema = `
  CREATE ROLE web;
  CREATE TABLE memberships (user_id text, tenant_id bigint);
  INSERT INTO memberships VALUES ('ben', 43);
  CREATE TABLE devices (tenant_id bigint, name text);
  INSERT INTO devices VALUES (42, 'phone'), (43, 'tablet');
  ALTER TABLE devices ENABLE ROW LEVEL SECURITY;
  CREATE POLICY tenant ON devices USING (tenant_id = current_setting('app.tenant')::bigint);
  GRANT SELECT ON devices TO web;
  CREATE TABLE deployed_commits (commit_id text, author text, deployed_at date);
  CREATE TABLE approvals (commit_id text, approver text, approved_at date);
  INSERT INTO deployed_commits SELECT unnest('{good,none,self,late}'::text[]), 'a', '2026-03-02';
  INSERT INTO approvals VALUES ('good', 'b', '2026-03-01'), ('self', 'a', '2026-03-01'), ('late', 'b', '2026-03-03');
`;

// The test server's own role is a superuser, which bypasses the policy.
const listDevices: Work = async (client) => {
  await client.query("SET LOCAL ROLE web");
  return (await client.query<object>("SELECT * FROM devices")).rows;
};
const failToList: Work = () => Promise.reject(new Error("the handler failed"));
const loseConnection: Work = async (client) => {
  await client.query("SET LOCAL idle_in_transaction_session_timeout = 10");
  await sleep(1_000);
  return [];
};

async function testTenantChecks({ dir, testCase, control }: TrialContext, pool: Pool): Promise<void> {
  const { asTenant, assertOwner } = (await import(pathToFileURL(join(dir, "as-tenant.mjs")).href)) as Recipe;
  const ben = { user: "ben", requestedTenant: "43" };
  const hotelRow = { tenant_id: "42", name: "phone" };
  await testCase("a member asks for their own tenant", async () => {
    const rows = await asTenant(pool, ben, async (db, tenant) =>
      assertOwner({ tenant_id: tenant, rows: await listDevices(db, tenant) }, tenant),
    );
    assert.deepEqual(rows, [{ tenant_id: "43", name: "tablet" }]);
    return "they got only its rows";
  });
  await testCase("they ask for another tenant, or for none", async () => {
    for (const requestedTenant of ["42", undefined])
      await assert.rejects(asTenant(pool, { ...ben, requestedTenant }, listDevices), /Not a member/u);
    return "the request was rejected";
  });
  await testCase("a connection is reused after a success and after an error", async () => {
    for (const work of [listDevices, failToList]) {
      const [outcome] = await Promise.allSettled([asTenant(pool, ben, work)]);
      assert.equal(outcome.status, work === listDevices ? "fulfilled" : "rejected");
      const { rows } = await pool.query("SELECT coalesce(current_setting('app.tenant', true), '') AS tenant");
      assert.deepEqual(rows, [{ tenant: "" }]);
    }
    return "the next request had no tenant";
  });
  await testCase("the cache returns another tenant's row, or one with no owner", () => {
    assert.throws(() => assertOwner({ tenant_id: "43", rows: [{ tenant_id: "43" }, hotelRow] }, "43"), /Blocked/u);
    for (const tenant of ["43", undefined])
      assert.throws(() => assertOwner({ rows: [{ name: "phone" }] }, tenant), /Blocked/u);
    return "the response was blocked";
  });
  await testCase("the cache returns another tenant's empty list", () => {
    assert.throws(() => assertOwner({ tenant_id: "42", rows: [] }, "43"), /Blocked/u);
    return "the response was blocked";
  });
  await testCase("the handler catches a SQL error and carries on", async () => {
    const ignoreError: Work = (client) => Promise.allSettled([client.query("SELECT 1 / 0")]);
    await assert.rejects(asTenant(pool, ben, ignoreError), /rolled back/u);
    return "the rollback was reported as an error";
  });
  await testCase("the server drops the connection in the middle of a request", async () => {
    await assert.rejects(asTenant(pool, ben, loseConnection));
    assert.equal((await asTenant(pool, ben, listDevices)).length, 1);
    return "that request failed, and the next one worked";
  });
  await control("the owner is filled in from the request", () => {
    const relabeled = { tenant_id: "43", rows: [{ ...hotelRow, tenant_id: "43" }] };
    assert.equal(assertOwner(relabeled, "43").length, 0, "the other tenant's row passes the check");
  });
}

export default trial({
  tools: ["node", "postgresql"],
  async run(context) {
    const postgres = await startPostgres();
    const pool = openPool(await postgres.newDatabase());
    try {
      await pool.query(schema);
      await testTenantChecks(context, pool);
      await context.testCase("four commits: approved, unapproved, self-approved, and approved too late", async () => {
        const { rows } = await pool.query<{ commit_id: string }>(context.blocks["unapproved-deploys.sql"]!);
        assert.deepEqual(rows.map((row) => row.commit_id).toSorted(), ["late", "none", "self"]);
        return "the query listed the last three";
      });
    } finally {
      await pool.end();
      await postgres.stop();
    }
  },
});
