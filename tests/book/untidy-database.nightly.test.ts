/** Runs every PostgreSQL recipe, in order, on one untidy database that follows the book's other advice. */
import { bookDir } from "@fieldbook/book/dir";
import { extractCodeBlocks, listRetiredRecipes } from "@fieldbook/content";
import { connect, describeMissingTool, openPool, runProgram } from "@fieldbook/test-servers";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { UntidyServers } from "../../book/robust/tests/untidy.fixture.ts";
import type { Shop } from "../../book/robust/tests/untidy.fixture.ts";
import { chapters } from "../../tools/book/snippets.ts";
import { useDirectPsql } from "./direct-psql.ts";

useDirectPsql();

const blocks = chapters.flatMap(extractCodeBlocks);
const read = (name: string): string => blocks.find(({ file }) => file === name)!.text;

interface Expectation {
  /** Default: postgres, which owns the tables but isn't a superuser. */
  readonly role?: string;
  /** SQL that creates a table or column that the recipe names as its example. */
  readonly setup?: string;
  /** The rest of a transaction that the recipe leaves open. */
  readonly rest?: string;
  /** The only tables whose rows may change. */
  readonly changes?: readonly string[];
  readonly prints?: RegExp;
  /** A query, and its result however often the recipe runs. */
  readonly leaves?: readonly [string, string];
  /** The error from running it again after it has succeeded. */
  readonly rejectsRepeat?: RegExp;
}

const creates = (table: string): Expectation => ({ leaves: [`TABLE ${table}`, ""], rejectsRepeat: /already exists/u });
const pays = (account: number, balance: number, ...tables: string[]): Expectation => ({
  role: "app",
  changes: ["accounts", "account_history", ...tables],
  leaves: [`SELECT balance FROM accounts WHERE id = ${account}`, String(balance)],
});

const expectations: Readonly<Record<string, Expectation>> = {
  "row-security.sql": { leaves: ["SELECT count(*) FROM pg_class WHERE relforcerowsecurity", "3"] },
  "begin.sql": { role: "app", rest: "SELECT serial FROM devices; COMMIT;", prints: /^42\nAP1$/u },
  "1-expand.sql": { ...creates("sites"), leaves: ["SELECT count(title) FROM sites", "0"] },
  "outbox.sql": creates("outbox"),
  "order.sql": {
    role: "app",
    changes: ["orders", "outbox"],
    leaves: ["SELECT aggregateid FROM outbox", "1001"],
    rejectsRepeat: /duplicate key/u,
  },
  "claim-messages.sql": {
    role: "app",
    rest: "COMMIT;",
    changes: ["outbox"],
    prints: /1001\|OrderPlaced/u,
    leaves: ["TABLE outbox", ""],
  },
  "sell-one.sql": {
    setup: "CREATE TABLE stock (id int PRIMARY KEY, quantity int); INSERT INTO stock VALUES (7, 1)",
    changes: ["stock"],
    leaves: ["SELECT quantity FROM stock", "0"],
  },
  "save-version.sql": {
    setup: "CREATE TABLE pages (id int PRIMARY KEY, body text, version int); INSERT INTO pages VALUES (7, '', 41)",
    changes: ["pages"],
    leaves: ["SELECT version FROM pages", "42"],
  },
  "take-job.sql": {
    setup: "CREATE TABLE jobs (id int PRIMARY KEY); INSERT INTO jobs VALUES (1)",
    changes: ["jobs"],
    prints: /^1$/u,
    leaves: ["TABLE jobs", ""],
  },
  "relax-commit.sql": {
    setup: "CREATE TABLE page_views (path text)",
    changes: ["page_views"],
    leaves: ["SELECT DISTINCT path FROM page_views", "/pricing"],
  },
  "claim-run.sql": { rest: "COMMIT;", changes: ["job_runs"], leaves: ["SELECT job FROM job_runs", "invoices"] },
  "claim-id.sql": { rest: "COMMIT;", changes: ["processed"], leaves: ["TABLE processed", "receipt-1001"] },
  "lock-row.sql": { role: "app", rest: "COMMIT;" },
  "events.sql": creates("entity_events"),
  "payments.sql": creates("payments"),
  "pay-once.sql": pays(42, 100, "payments"),
  "withdraw.sql": pays(42, 0),
  "positions.sql": creates("ledger_entries"),
  "keep-position.sql": pays(42, 100, "positions", "ledger_entries"),
  "rewind.sql": { ...pays(42, 0, "positions", "ledger_entries"), prints: /^1234\|1$/u },
  "move-position.sql": {
    changes: ["positions"],
    leaves: ["SELECT next_offset FROM positions", "1235"],
    rejectsRepeat: /nothing was skipped/u,
  },
  "attempts.sql": creates("attempts"),
  "count-attempt.sql": { role: "app", changes: ["attempts"], prints: /^1$/u },
  "clear-attempts.sql": { role: "app", changes: ["attempts"], leaves: ["TABLE attempts", ""] },
  "fence.sql": creates("fences"),
  "work.sql": { ...pays(7, 120, "fences"), rejectsRepeat: /too late/u },
  "journal.sql": creates("journal"),
  "idempotency-keys.sql": { leaves: ["TABLE idempotency_keys", ""] },
  "claim-key.sql": {
    role: "app",
    changes: ["idempotency_keys"],
    leaves: ["SELECT key FROM idempotency_keys", "the-key"],
  },
  "service-login.sql": { rejectsRepeat: /already exists/u },
  "agent-role.sql": { setup: "ALTER TABLE orders ADD status text", rejectsRepeat: /already exists/u },
  "tenant-keys.sql": creates("tasks"),
  "cascades.sql": {
    setup:
      "CREATE TABLE users (id int PRIMARY KEY); CREATE TABLE billing.cards (owner int REFERENCES users ON DELETE CASCADE)",
    prints: /^users\nbilling\.cards$/u,
  },
  "deployments.sql": creates("deployments"),
  "duplicates.sql": { role: "support", prints: /^42\|5001\|100\|.*\|1$/u },
  "ids-left.sql": { prints: /^clicks\|id\|97\.8\|.*\nbilling\.invoices\|id\|/su },
  "failures-by-field.sql": { prints: /^M1\|any\|any\|100\|50\.0\|/u },
  "leave-one-out.sql": { prints: /^host\|host-1\|10\|100\.0\|0\.0/u },
  "unapproved-deploys.sql": { prints: /^unreviewed\|.*$/u },
  "outcome.sql": { prints: /^committed$/u },
  "standby-status.sql": { prints: /^s1\|t\|/u },
};
const sqlFiles = new Set([
  ...Object.keys(expectations),
  ...blocks.flatMap(({ file }) => (file?.endsWith(".sql") ? file : [])),
]);
// Its day's input has expired, so it has to refuse.
sqlFiles.delete("replace-day.sql");
// It needs a superuser, so its own trial runs it on this database.
sqlFiles.delete("lookup-role.sql");

const disconnect = "SELECT pg_terminate_backend(pg_backend_pid())";

/** Makes a file lose its connection just before its last statement would commit. */
function interrupt(sql: string): string {
  const statements = sql.replaceAll(/--.*/gu, "").match(/(?:\$\$.*?\$\$|[^;])+;/gsu)!;
  const last = statements.pop()!;
  return [...statements, /^\s*(COMMIT|ROLLBACK);/u.test(last) ? "" : `BEGIN; ${last}`, disconnect].join("\n");
}

let servers: UntidyServers;
let server: Shop;
let shop: Shop;

/** Returns a checksum for each table that has rows. Adding an empty column doesn't change it. */
const fingerprint = (except: readonly string[] = []): Promise<string> =>
  server.admin(`SELECT format('SELECT %L, sum(hashtext(jsonb_strip_nulls(to_jsonb(t))::text)) FROM %1$s t HAVING count(*) > 0', relid::regclass)
    FROM pg_stat_user_tables WHERE relid::regclass::text <> ALL ('{${except.join()}}') ORDER BY 1 \\gexec`);

async function expectOnlyChanges(tables: readonly string[], work: () => Promise<unknown>): Promise<void> {
  const before = await fingerprint(tables);
  await work();
  expect(await fingerprint(tables)).toBe(before);
  await shop.assertHealthy();
}

function testSql(): void {
  it.each([...sqlFiles])("%s survives an interruption and a repeat", async (file) => {
    const {
      role = "postgres",
      setup,
      rest = "",
      changes = [],
      prints,
      leaves,
      rejectsRepeat,
    } = expectations[file] ?? {};
    if (setup !== undefined) await shop.sql("postgres", setup);
    const sql = read(file) + rest;
    await expectOnlyChanges([], () =>
      expect(shop.sql(role, interrupt(sql))).rejects.toThrow(/terminating connection/u),
    );
    await expectOnlyChanges(changes, async () => {
      const output = await shop.sql(role, sql);
      if (prints !== undefined) expect(output).toMatch(prints);
      if (rejectsRepeat === undefined) await shop.sql(role, sql);
      else await expect(shop.sql(role, sql)).rejects.toThrow(rejectsRepeat);
      if (leaves !== undefined) expect(await server.admin(leaves[0])).toBe(leaves[1]);
    });
  });

  it("replace-day.sql refuses an expired day, and replaces another", async () => {
    const april = read("replace-day.sql").replaceAll("03-14", "04-14");
    await shop.sql("app", "INSERT INTO usage_records VALUES ('2026-04-14', 42, 1)");
    await expectOnlyChanges([], async () => {
      await expect(shop.sql("app", read("replace-day.sql"))).rejects.toThrow(/would shrink/u);
      await expect(shop.sql("app", interrupt(april))).rejects.toThrow(/terminating connection/u);
    });
    await expectOnlyChanges(["daily_usage"], () => shop.sql("app", april, april));
    expect(await shop.sql("app", "SELECT sum(gigabytes) FROM daily_usage GROUP BY day ORDER BY day")).toBe("15\n16");
  });

  it("the retired archive.conf still turns on archiving", async () => {
    const { notice } = listRetiredRecipes(bookDir).find(({ file }) => file === "archive.conf")!;
    const config = servers.programs.save("archive.conf", notice);
    const show = (name: string) => servers.shell(`postgres -C ${name} -D ${server.dir} --config-file=${config}`);
    expect(await show("archive_mode")).toBe("on");
    expect(await show("archive_command")).toContain("cp %p $f.part");
    expect(notice).toMatch(/^# archive\.conf is retired/u);
  });

  it("a retired SQL file fails in plain psql, and changes nothing", async () => {
    const { notice } = listRetiredRecipes(bookDir).find(({ file }) => file === "6-drop.sql")!;
    await expectOnlyChanges([], async () => {
      const { exitCode, stderr } = await runProgram("psql", [shop.url("postgres"), "-X"], { input: notice });
      expect(exitCode).toBe(3);
      expect(stderr).toContain("6-drop.sql is retired and does nothing");
    });
  });
}

type Pool = ReturnType<typeof openPool>;
type Work = (client: Pick<Pool, "query">) => Promise<unknown>;
type Module = Readonly<Record<string, (...args: unknown[]) => Promise<unknown>>>;

const modules: Readonly<Record<string, (module: Module, pool: Pool, work: Work) => Promise<unknown>>> = {
  "transaction.mjs": (module, pool, work) => module["transaction"]!(pool, work),
  "once.mjs": (module, pool, work) => module["once"]!(pool, "42", "key", { method: "POST", url: "/", body: "" }, work),
  "as-tenant.mjs": (module, pool, work) => module["asTenant"]!(pool, { user: "ann", requestedTenant: "42" }, work),
  "durable.mjs": (module, pool, work) =>
    module["run"]!(pool, "order-1", (context: Module) => context["step"]!("pay", () => work(pool))),
};

function testPrograms(): void {
  it.each(Object.entries(modules))("%s pays once when its first attempt loses its connection", async (file, call) => {
    const module = (await import(servers.programs.save(file, read(file)))) as Module;
    const pool = openPool(shop.url("app"));
    const pay = "UPDATE accounts SET balance = balance + 1 WHERE id = 7";
    await shop.sql("app", "UPDATE accounts SET balance = 0 WHERE id = 7");
    await expectOnlyChanges([], () =>
      expect(call(module, pool, (client) => client.query(`${pay}; ${disconnect}`))).rejects.toThrow(/terminat/u),
    );
    await expectOnlyChanges(["accounts", "account_history", "idempotency_keys", "journal"], () =>
      call(module, pool, async (client) => (await client.query(pay)).rowCount),
    );
    await pool.end();
    expect(await shop.sql("app", "SELECT balance FROM accounts WHERE id = 7")).toBe("1");
  });

  const runScript = (file: string, args: string): Promise<string> => {
    const script = servers.programs.save(file, read(file).replaceAll("/var/lib/node_exporter", servers.programs.dir));
    return servers.shell(`DATABASE=${shop.url("postgres")} DATABASE_URL=${shop.url("postgres")} ${script} ${args}`);
  };

  it("change.sh applies a change after an interruption, and leaves the pool's settings alone", async () => {
    const change = (rest: string): Promise<string> =>
      runScript("change.sh", servers.programs.save("change.sql", `ALTER TABLE sites ADD code text; ${rest}`));
    await expectOnlyChanges([], async () => {
      await expect(change(disconnect)).rejects.toThrow(/terminating connection/u);
      await change("");
    });
    expect(await shop.sql("postgres", "SELECT count(code) FROM sites", "SHOW statement_timeout")).toBe("0\n30s");
  });

  it("transaction-ages.sh reports the stuck saga", async () => {
    await expectOnlyChanges([], () => runScript("transaction-ages.sh", ""));
    const metrics = readFileSync(servers.programs.file("transactions.prom"), "utf8");
    expect(Number(/^saga_oldest\S+ (\S+)$/mu.exec(metrics)?.[1])).toBeGreaterThan(7200);
  });

  it("restore-drill restores a dump that was taken without a superuser", async () => {
    await servers.shell(`pg_dumpall -p ${server.port} -U postgres --roles-only --no-role-passwords > roles.sql`);
    await servers.shell(`pg_dump -Fc ${server.url("mover")} > shop.dump`);
    await expectOnlyChanges([], () => runScript("restore-drill", "shop shop.dump roles.sql"));
    expect(readFileSync(servers.programs.file("restore-shop.prom"), "utf8")).toContain("restore_drill_success");
  });
}

it("covers every script and module that queries PostgreSQL", () => {
  const programs = blocks.flatMap(({ file, text }) =>
    file !== undefined && !/\.(sql|md)$/u.test(file) && /\bpsql\b|\.query\(/u.test(text) ? file : [],
  );
  expect(new Set(programs)).toEqual(
    new Set([...Object.keys(modules), "change.sh", "transaction-ages.sh", "restore-drill"]),
  );
});

const missing = describeMissingTool(["pg_waldump", "psql", "pgbouncer"]);

// The tests build on each other, so a retry would only hide the first error.
describe.skipIf(missing !== undefined)(
  `on an untidy database${missing === undefined ? "" : ` (${missing})`}`,
  { retry: 0, timeout: 120_000 },
  () => {
    beforeAll(async () => {
      servers = new UntidyServers();
      server = await servers.create("primary");
      await server.admin(
        "ALTER FUNCTION owner_of OWNER TO mover",
        "SELECT pg_create_logical_replication_slot('warehouse', 'pgoutput')",
      );
      await servers.requireStandby(server);
      await servers.addStandby(server, "s1");
      shop = await servers.addPooler(server);
      const forgotten = await connect(shop.url("app"));
      await forgotten.query("BEGIN; INSERT INTO clicks DEFAULT VALUES");
    }, 120_000);
    afterAll(() => servers.programs.stop(), 60_000);

    testSql();
    testPrograms();
  },
);
