import assert from "node:assert/strict";
import { runProgram, startPostgres, trial } from "@fieldbook/test-servers";
import type { ProgramResult, TrialContext } from "@fieldbook/test-servers";

/** Tenants 42 and 43 have one device each, and the application connects as the table's owner. */
const createTableSql = `
  CREATE ROLE app LOGIN;
  GRANT CREATE ON SCHEMA public TO app;
  SET ROLE app;
  CREATE TABLE devices (tenant_id bigint, name text);
  INSERT INTO devices VALUES (42, 'of 42'), (43, 'of 43');
`;

const partitionSql = `
  ALTER TABLE devices RENAME TO unpartitioned;
  CREATE TABLE devices (LIKE unpartitioned) PARTITION BY HASH (tenant_id);
  CREATE TABLE devices_0 PARTITION OF devices FOR VALUES WITH (MODULUS 1, REMAINDER 0);
  INSERT INTO devices TABLE unpartitioned;
`;

const parseDevices = ({ stdout }: ProgramResult): readonly string[] =>
  stdout.split("\n").filter((line) => line.includes("of"));

async function testBypasses(
  { blocks, testCase, control }: TrialContext,
  runAsApp: (sql: string, setup: string) => Promise<ProgramResult>,
): Promise<void> {
  const policy = blocks["row-security.sql"]!;
  const begin = blocks["begin.sql"]!;
  const checkIsolation = (table: string, setup: string) => async () => {
    assert.deepEqual(parseDevices(await runAsApp(`${begin} SELECT name FROM ${table};`, setup)), ["of 42"]);
    return "the tenant sees only its own device";
  };
  await testCase("a query names a partition directly", checkIsolation("devices_0", partitionSql + policy));
  await testCase(
    "a query names an inheritance child directly",
    checkIsolation("child", `CREATE TABLE child () INHERITS (devices); INSERT INTO child TABLE devices; ${policy}`),
  );
  await testCase("the application imports rows with COPY FROM", async () => {
    assert.match((await runAsApp(`${begin} COPY devices FROM STDIN;`, policy)).stderr, /COPY FROM not supported/u);
    return "PostgreSQL rejected it, so the import has to use INSERT";
  });
  await testCase(
    "the table already has a policy that allows every read",
    checkIsolation("devices", `CREATE POLICY reads ON devices FOR SELECT USING (true); ${policy}`),
  );
  await testCase("the table already has a policy for another role, enabled or not", async () => {
    const otherPolicy = "CREATE POLICY reads ON devices FOR SELECT TO pg_monitor USING (true);";
    for (const enable of ["", "ALTER TABLE devices ENABLE ROW LEVEL SECURITY;"]) {
      const sql = `${begin} INSERT INTO devices VALUES (42, 'also of 42'); SELECT name FROM devices;`;
      assert.deepEqual(parseDevices(await runAsApp(sql, otherPolicy + enable + policy)), ["of 42", "also of 42"]);
    }
    return "the application still reads and writes its tenant's devices";
  });
  await testCase("the table already forces a permissive tenant policy", () => {
    const existing = `ALTER TABLE devices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
      CREATE POLICY own_tenant ON devices USING (tenant_id = current_setting('app.tenant')::bigint);`;
    return checkIsolation("devices", existing + policy)();
  });
  const sites = `CREATE TABLE sites (tenant_id bigint PRIMARY KEY); INSERT INTO sites VALUES (42); ${policy}`;
  const addKey = "ALTER TABLE devices ADD FOREIGN KEY (tenant_id) REFERENCES sites;";
  await testCase("a migration that bypasses row security adds a foreign key", async () => {
    const { stderr } = await runAsApp(addKey, `${sites} RESET ROLE; ALTER ROLE app BYPASSRLS;`);
    assert.match(stderr, /violates foreign key/u);
    return "PostgreSQL finds the row that violates it";
  });
  await control("a migration that sets a tenant instead", async () => {
    const { exitCode } = await runAsApp(`${begin} ${addKey} COMMIT;`, sites);
    assert.notEqual(exitCode, 0, "the key is accepted although another tenant's row violates it");
  });
  await control("running the script with autocommit off", async () => {
    const visible = parseDevices(
      await runAsApp(`${begin} SELECT name FROM devices;`, `\\set AUTOCOMMIT off\n${policy}`),
    );
    assert.equal(visible.length, 1, "psql succeeds, but the table has no policy");
  });
  await testCase("the script is run twice", checkIsolation("devices", policy + policy));
  await testCase("a tenant truncates the table or a partition", async () => {
    for (const name of ["devices", "devices_0"]) {
      assert.match((await runAsApp(`${begin} TRUNCATE ${name};`, partitionSql + policy)).stderr, /Use DELETE/u);
    }
    return "PostgreSQL rejected it";
  });
  await testCase("the script fails because tenant_id is text", async () => {
    const setup = `ALTER TABLE devices ALTER tenant_id TYPE text;\n\\set ON_ERROR_STOP 0\n${policy}`;
    assert.equal(parseDevices(await runAsApp("SELECT name FROM devices;", setup)).length, 2);
    return "the table is left as it was, instead of hiding every row";
  });
}

export default trial({
  tools: ["postgresql", "psql"],
  async run(context) {
    const { blocks, testCase, control } = context;
    const postgres = await startPostgres();
    const psql = (url: string, input: string): Promise<ProgramResult> =>
      runProgram("psql", [url, "-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1"], { input });
    const runAsApp = async (sql: string, policy = blocks["row-security.sql"]!): Promise<ProgramResult> => {
      const url = await postgres.newDatabase();
      const setup = await psql(url, `DROP ROLE IF EXISTS app;${createTableSql}${policy}`);
      assert.equal(setup.exitCode, 0, setup.stderr);
      const result = await psql(url, `SET ROLE app; ${sql}`);
      await psql(url, "DROP OWNED BY app CASCADE");
      return result;
    };
    const begin = blocks["begin.sql"]!;
    try {
      await testCase("a query with no tenant filter", async () => {
        assert.deepEqual(parseDevices(await runAsApp(`${begin} SELECT name FROM devices; COMMIT;`)), ["of 42"]);
        return "it returned only the tenant's own device";
      });
      await testCase("a transaction that doesn't set its tenant, on both a new and a reused connection", async () => {
        for (const before of ["", `${begin} COMMIT;`]) {
          const result = await runAsApp(`${before} SELECT name FROM devices;`);
          assert.notEqual(result.exitCode, 0);
          assert.deepEqual(parseDevices(result), []);
        }
        return "its query failed";
      });
      await testCase("inserting a row for another tenant", async () => {
        const { stderr } = await runAsApp(`${begin} INSERT INTO devices VALUES (43, 'new'); COMMIT;`);
        assert.match(stderr, /violates row-level security policy/);
        return "PostgreSQL rejected it";
      });
      await testCase("a backup that runs with row_security off", async () => {
        // pg_dump does this so that it fails instead of skipping rows.
        const { stderr } = await runAsApp("SET row_security = off; SELECT name FROM devices;");
        assert.match(stderr, /would be affected by row-level security/);
        return "it failed as the table's owner, so it needs a role with BYPASSRLS";
      });
      await testCase("the client is in autocommit mode", async () => {
        assert.deepEqual(parseDevices(await runAsApp(`${begin} SELECT name FROM devices;`)), ["of 42"]);
        return "the tenant was still set when the query ran";
      });
      await testBypasses(context, runAsApp);
      const queryThroughView = async (options: string): Promise<readonly string[]> => {
        const view = `RESET ROLE; CREATE VIEW names ${options} AS SELECT name FROM devices; GRANT SELECT ON names TO app;`;
        const setup = blocks["row-security.sql"]! + view;
        return parseDevices(await runAsApp(`${begin} SELECT name FROM names; COMMIT;`, setup));
      };
      await testCase("a superuser creates a view with security_invoker", async () => {
        assert.deepEqual(await queryThroughView("WITH (security_invoker = true)"), ["of 42"]);
        return "it returned only the tenant's own device";
      });
      await control("a superuser's view without security_invoker", async () => {
        assert.equal((await queryThroughView("")).length, 1, "it returns every tenant's devices");
      });
      await control("the application owns the table, and FORCE is omitted", async () => {
        const policy = blocks["row-security.sql"]!.replace(", FORCE ROW LEVEL SECURITY", "");
        const visible = parseDevices(await runAsApp(`${begin} SELECT name FROM devices; COMMIT;`, policy));
        assert.equal(visible.length, 1, "it sees every tenant's devices");
      });
      await control("the tenant is set for the session instead of the transaction", async () => {
        const sql = `${begin.replace("true", "false")} COMMIT; SELECT name FROM devices;`;
        const visible = parseDevices(await runAsApp(sql));
        assert.equal(visible.length, 0, "the connection's next user sees the previous tenant's device");
      });
    } finally {
      await postgres.stop();
    }
  },
});
