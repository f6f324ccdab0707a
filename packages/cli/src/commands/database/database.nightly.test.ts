import type { Report } from "@fieldbook/databases/report";
import { waitFor } from "@fieldbook/processes";
import { connect, startPostgres } from "@fieldbook/test-servers";
import type { TestPostgres } from "@fieldbook/test-servers";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { fieldbookScript, runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { runDatabaseCommand, hermitage, toHermitageRows } from "./database.fixture.ts";

const { dir, writeTempFile } = useTempDir();

it("tests SQLite with nothing on the PATH and saves results that can be checked again", async () => {
  const html = join(dir, "sqlite.html");
  const histories = join(dir, "histories");
  const bystander = writeTempFile("histories/ours.jsonl", "mine");
  expect((await runDatabaseCommand(["sqlite", "--histories", histories])).err).toContain("isn't empty");
  const expectations = ["--expect", "no anomalies", "--expect", "lost update at shared cache, read_uncommitted"];
  const { code, out } = await runDatabaseCommand([
    "sqlite",
    "--all",
    "--html",
    html,
    "--histories",
    histories,
    "--force",
    ...expectations,
  ]);
  expect(code, out).toBe(0);
  expect(readFileSync(bystander, "utf8")).toBe("mine");
  expect(out).toMatch(/rollback journal \(default\) +0 of 14 observed +not observed/);
  expect(out).toMatch(/ {2}lost update +observed +observed +- +- +-\n/);
  expect(out).toContain("T2 blocks");
  expect(out + readFileSync(html, "utf8")).not.toMatch(/\bsafe|\bprevent|[✓✔]/i);
  expect(readFileSync(html, "utf8")).toContain('id="lost-update--shared-cache-read-uncommitted"');
  const commands = readFileSync(join(histories, "commands.txt"), "utf8").trim().split("\n");
  expect(commands).toHaveLength(75);
  for (const line of commands.filter((item) => /(lost-update|random-workload)--(shared|rollback)/.test(item))) {
    const [command, outcome] = line.split(" # ");
    const [, , file, ...options] = command!.split(" ");
    const checked = await runFieldbook("check", join(histories, file!), ...options);
    expect(checked.code, line).toBe(outcome === "observed" ? 1 : 0);
  }
});

it("names what's missing, and doesn't mistake a fork for the original", async () => {
  const fork = writeTempFile("bin/mysqld", "#!/bin/sh\necho 'mysqld  Ver 10.11.19-MariaDB for Linux'\n");
  chmodSync(fork, 0o755);
  const { code, out } = await runDatabaseCommand([], { PATH: dirname(fork) });
  expect(code).toBe(0);
  expect(out).toContain("mysqld isn't MySQL. Install mysql-server");
  expect(out).toContain("postgres isn't on the PATH. Install postgresql");
});

const unusedUrl = "postgres://me:secret@127.0.0.1:1/test";

it.each([
  [["postgress"], "Did you mean postgres?"],
  [["etcd"], "etcd isn't on the PATH"],
  [["--expect", "no lost update"], "set FIELDBOOK_TEST_DATABASE_URL"],
  [["sqlite", "--expect", "no bugs"], "ANOMALY is"],
  [["sqlite", "--expect", "no lost update at snapshot"], '"rollback journal"'],
  [["valkey", "--expect", "no lost update"], "only has fault tests"],
  [["postgres", "--expect", "no stale read at remote_apply"], "add --faults"],
  [["postgres", "--faults", "--expect", "no stale read"], '"remote_apply"'],
  [["sqlite", "--faults"], "has no fault tests"],
  [["sqlite", "--runs", "0"], "from 1 to 100"],
  [["sqlite", "--html", writeTempFile("exists.html", "")], "already exists"],
  [["sqlite", "--histories", dirname(writeTempFile("full/mine.txt", ""))], "isn't empty"],
  [[unusedUrl], "pass its URL with --url"],
  [[`--ulr=${unusedUrl}`], "unknown option"],
  [["sqlite", unusedUrl], "too many arguments"],
  [["sqlite", "--url", unusedUrl], "but not both"],
  [["--url", unusedUrl, "--faults"], "only run on throwaway servers"],
  [["--url", unusedUrl.replace("postgres", "oracle")], "scheme must be one of"],
])("rejects bad input (%#)", async (args, problem) => {
  const { code, out, err } = await runDatabaseCommand(args, { PATH: "" });
  expect([code, out]).toEqual([2, ""]);
  expect(err).toContain(problem);
  expect(err).not.toContain("secret");
});

describe("your own database", () => {
  let postgres: TestPostgres;
  beforeAll(async () => void (postgres = await startPostgres({ deadlock_timeout: "20ms" })));
  afterAll(() => postgres.stop());

  /** Creates an empty database, and a role that can only create tables in it. */
  async function createDatabase() {
    const url = new URL(await postgres.newDatabase());
    const admin = await connect(url.href);
    onTestFinished(() => admin.end());
    [url.username, url.password] = [`owner_${url.pathname.slice(1)}`, "secret"];
    await admin.query(`create role ${url.username} login password 'secret'; grant create on schema public to public`);
    const listTables = async () =>
      (await admin.query<{ name: string }>("select tablename as name from pg_tables where schemaname = 'public'")).rows;
    return { url: url.href, admin, tables: listTables };
  }

  it("matches Hermitage on PostgreSQL, fails an unmet expectation, and leaves no table", async () => {
    const { url, admin, tables } = await createDatabase();
    // At this level, even the control's single statements could be aborted.
    await admin.query(`alter role ${new URL(url).username} set default_transaction_isolation = 'repeatable read'`);
    const expectations = ["--expect", "no write skew", "--expect", "no anomalies at serializable"];
    const { code, out, err } = await runDatabaseCommand(["--json", ...expectations], {
      FIELDBOOK_TEST_DATABASE_URL: url,
    });
    expect([code, err]).toEqual([1, ""]);
    const report = JSON.parse(out) as Report;
    expect(toHermitageRows(report)).toEqual(hermitage["postgres"]);
    expect(report).toMatchObject({
      defaultSetting: "repeatable read",
      expectations: [{ status: "not met" }, { status: "met" }],
    });
    expect(out).not.toContain("secret");
    expect(await tables()).toEqual([]);
  });

  it("ignores PGOPTIONS and similar variables, and accepts an ORM's URL", async () => {
    const { url } = await createDatabase();
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv("PGOPTIONS", "-c default_transaction_isolation=serializable");
    vi.stubEnv("PGREPLICATION", "database");
    vi.stubEnv("PGSSLNEGOTIATION", "direct");
    const ormUrl = `${url.replace("postgres:", "postgresql+asyncpg:")}?schema=public&sslmode=prefer`;
    const expectations = ["lost update", "no dirty read", "G2-item"].flatMap((text) => ["--expect", text]);
    const { code, out, err } = await runDatabaseCommand(["--url", ormUrl, ...expectations]);
    expect([code, err]).toEqual([0, ""]);
    expect(out).toContain("read committed (default)");
  });

  it.each([1, 4])("reports a connection limit of %i", async (limit) => {
    const { url, admin, tables } = await createDatabase();
    await admin.query(`alter role ${new URL(url).username} connection limit ${limit}`);
    const { code, err } = await runDatabaseCommand(["--url", url]);
    expect(code).toBe(2);
    expect(err).toContain("That's a connection limit. The tests need 5 connections");
    expect(err).not.toContain("permission");
    expect(await tables()).toEqual([]);
  });

  it.each(["sslmode=require", "channel_binding=require"])("never drops TLS with %s", async (option) => {
    const { code, err } = await runDatabaseCommand(["--url", `${(await createDatabase()).url}?${option}`]);
    expect(code).toBe(2);
    expect(err).toContain("does not support SSL");
  });

  it("is left alone if it has a table", async () => {
    const { url, admin, tables } = await createDatabase();
    await admin.query("create table orders (id int)");
    expect(await runDatabaseCommand(["--url", url])).toMatchObject({
      code: 2,
      err: expect.stringContaining("isn't empty: it has orders") as string,
    });
    expect(await tables()).toEqual([{ name: "orders" }]);
  });

  it("explains a failed connection without the password", async () => {
    const { code, err } = await runDatabaseCommand(["--url", `${(await createDatabase()).url}_missing`]);
    expect(code).toBe(2);
    expect(err).toMatch(/Can't connect to 127\.0\.0\.1:\d+\/\w+_missing: .*does not exist/);
    expect(err).not.toContain("secret");
  });

  it("has no table left after Ctrl-C, even if npm forwards the signal a second time", async () => {
    const { url, admin, tables } = await createDatabase();
    const child = spawn(process.execPath, [fieldbookScript, "database", "--url", url, "--runs", "100"], {
      stdio: "ignore",
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    const exit = once(child, "exit");
    // This lock blocks only `drop table`, so the second signal arrives during cleanup.
    await waitFor("the test's table is locked", async () => {
      await admin.query("rollback");
      const [table] = await tables();
      return table && admin.query(`begin; lock table ${table.name} in access share mode`);
    });
    child.kill("SIGINT");
    const blockedDrop =
      "select from pg_locks where mode = 'AccessExclusiveLock' and locktype = 'relation' and not granted";
    await waitFor("the drop is blocked", async () => (await admin.query(blockedDrop)).rows.length > 0);
    child.kill("SIGINT");
    await admin.query("commit");
    expect(await exit).toEqual([2, null]);
    expect(await tables()).toEqual([]);
  });
});
