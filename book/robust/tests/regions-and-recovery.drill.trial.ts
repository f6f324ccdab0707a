import { trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync, rmSync, statSync, truncateSync } from "node:fs";
import { withPostgres } from "./postgres-programs.fixture.ts";
import type { PostgresPrograms } from "./postgres-programs.fixture.ts";

const port = 5501;

async function testEnvironment(
  postgres: PostgresPrograms,
  testCase: TrialContext["testCase"],
  command: readonly string[],
): Promise<void> {
  await testCase("a second database's drill runs in the C locale, with a .psqlrc and PGSERVICE set", async () => {
    const psqlrc = postgres.save("psqlrc", "\\timing on\n");
    const services = postgres.save("services", `[live]\nhost=${postgres.dir}\nport=${port}\n`);
    const env = ["LC_ALL=C", `PSQLRC=${psqlrc}`, `PGSERVICEFILE=${services}`, "PGSERVICE=live"];
    await postgres.run(port, "env", ...env, ...command);
    assert.match(
      readFileSync(postgres.file("restore-billing.prom"), "utf8"),
      // Without HELP lines, older node exporters only export a metric from one of the files.
      /^(?:# HELP (\w+) .+\n\1\{database="billing"\} \d+\n){3}$/u,
    );
    assert.match(readFileSync(postgres.file("restore-shop.prom"), "utf8"), /database="shop"/u);
    return "it restores to its own server and writes separate metrics";
  });
  await testCase("the drill runs with a umask of 077", async () => {
    await postgres.run(port, "sh", "-c", 'umask 077 && exec "$@"', "sh", ...command);
    assert.equal(statSync(postgres.file("restore-billing.prom")).mode & 0o777, 0o644);
    return "the node exporter can still read the metrics";
  });
  await testCase("TMPDIR has a space in it, or is too long for a socket path", async () => {
    const dirWithSpace = postgres.file("big disk");
    const longDir = postgres.file("x".repeat(100));
    await postgres.run(port, "mkdir", dirWithSpace, longDir);
    await postgres.run(port, "env", `TMPDIR=${dirWithSpace}`, ...command);
    assert.match(
      (await postgres.tryRun(port, "env", `TMPDIR=${longDir}`, ...command)).stderr,
      /socket path .* too long/u,
    );
    return "the first works, and the second prints PostgreSQL's error";
  });
  await testCase("the drill gets SIGTERM during the restore", async () => {
    const bin = postgres.file("bin");
    const work = postgres.file("work");
    await postgres.run(port, "mkdir", bin, work);
    postgres.save("bin/pg_restore", "#!/bin/sh\nkill $PPID\n");
    const { exitCode } = await postgres.tryRun(
      port,
      "env",
      `PATH=${bin}:${process.env["PATH"]}`,
      `TMPDIR=${work}`,
      ...command,
    );
    assert.deepEqual([exitCode, readdirSync(work)], [1, []]);
    return "it stops its server and deletes the data";
  });
}

export default trial({
  tools: ["pg_waldump", "psql"],
  run: withPostgres(async (postgres, { blocks, testCase, control }) => {
    const metricsFile = postgres.file("restore-shop.prom");
    const text = blocks["restore-drill"]!.replaceAll("/var/lib/node_exporter", postgres.dir);
    const drill = postgres.save("restore-drill", text);
    const roles = postgres.file("roles.sql");
    const dump = async (name: string): Promise<string> => {
      await postgres.run(port, "pg_dump", "-Fc", "-f", postgres.file(name));
      return postgres.file(name);
    };
    /** @throws AssertionError if the drill accepts an unusable backup */
    const assertDrillFails = async (script: string, backup: string, rolesFile = roles): Promise<void> => {
      rmSync(metricsFile, { force: true });
      const { exitCode } = await postgres.tryRun(port, script, "shop", backup, rolesFile);
      assert.ok(exitCode !== 0 && !existsSync(metricsFile), "the drill reports success");
    };
    await postgres.create("shop");
    assert.ok(await postgres.start("shop", port));
    await postgres.sql(port, "CREATE TABLE sites (name varchar(6), changed_at timestamptz)");
    await postgres.run(port, "pg_dumpall", "--roles-only", "-f", postgres.file("old-roles.sql"));
    await postgres.sql(port, "CREATE ROLE app; ALTER TABLE sites OWNER TO app");
    await postgres.run(port, "pg_dumpall", "--roles-only", "-f", roles);
    const emptyDump = await dump("empty.dump");
    await postgres.sql(port, "INSERT INTO sites SELECT n, to_timestamp(1.7e9 + n) FROM generate_series(1, 10000) n");
    await postgres.sql(port, "INSERT INTO sites VALUES ('Z\u00FCrich', '2999-01-01')");
    const goodDump = await dump("good.dump");

    await testCase("a good backup, with one row dated in the future", async () => {
      await postgres.run(port, drill, "shop", goodDump, roles);
      const metrics = readFileSync(metricsFile, "utf8");
      assert.match(metrics, /^restore_drill_success_timestamp_seconds\{database="shop"\} \d{10}$/mu);
      assert.match(metrics, /^restore_drill_newest_row_timestamp_seconds\{database="shop"\} 1700010000$/mu);
      assert.equal(await postgres.sql(port, "SELECT count(*) FROM pg_database WHERE datname = 'restore_drill'"), "0");
      return "it's restored, and Prometheus gets the newest timestamp that isn't in the future";
    });
    await testCase("a table is in a tablespace", async () => {
      await postgres.run(port, "mkdir", postgres.file("ssd"));
      await postgres.sql(port, `CREATE TABLESPACE ssd LOCATION '${postgres.file("ssd")}'`);
      await postgres.sql(port, "CREATE TABLE events () TABLESPACE ssd");
      await postgres.run(port, "pg_dumpall", "--roles-only", "-f", roles);
      await postgres.run(port, drill, "shop", await dump("tablespace.dump"), roles);
      return "it's restored to the drill's temporary directory";
    });
    await testEnvironment(postgres, testCase, [drill, "billing", goodDump, roles]);
    await testCase("the table's owner is missing from the roles backup", async () => {
      await assertDrillFails(drill, goodDump, postgres.file("old-roles.sql"));
      return "the drill fails, as a real restore would";
    });
    await testCase("the backup is truncated", async () => {
      truncateSync(goodDump, 20_000);
      await assertDrillFails(drill, goodDump);
      return "the drill fails and doesn't record a success";
    });
    await testCase("the table in the backup is empty", async () => {
      await assertDrillFails(drill, emptyDump);
      return "the drill fails and doesn't record a success";
    });
    const uncheckedDrill = postgres.save("unchecked-drill", text.replace(/^test -n .*\n/mu, ""));
    await control("without the empty table check", () => assertDrillFails(uncheckedDrill, emptyDump));
  }),
});
