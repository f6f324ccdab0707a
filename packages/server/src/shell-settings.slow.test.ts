import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { describe, expect, it, onTestFinished } from "vitest";
import { describeEachStore } from "./data/each-store.fixture.ts";
import { openStore } from "./data/store.ts";
import { openFieldbookStore } from "./open-fieldbook-store.ts";
import { ignoreOtherApplications, readAllSettings } from "./run-server.ts";
import type { Environment } from "./settings.ts";

async function runSql(url: string | undefined, text: string): Promise<unknown[]> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return (await client.query<object>(text)).rows;
  } finally {
    await client.end();
  }
}

const listRelations = (url: string | undefined) => runSql(url, "select oid::regclass::text from pg_class order by 1");

async function choose(given: Environment) {
  const lines: string[] = [];
  const environment = await ignoreOtherApplications(given, "npm start", (line) => lines.push(line));
  return { ...readAllSettings(environment), lines };
}

describeEachStore(
  ({ newSettings, migratedSettings }) => {
    it.each([
      ["a table", "create table orders (id int)"],
      ["our table names", 'create table "user" (id int); create table session (id int); create table post (id int)'],
      ["a table in another schema", "create schema shop; create table shop.orders (id int)"],
      ["only a view", "create view answer as select 42"],
      ["only a materialized view", "create materialized view answer as select 42"],
      ["only a partitioned table", "create table orders (id int) partition by range (id)"],
      ["an empty migration table", "create table fieldbook_migration (name text, applied_at bigint)"],
      ["its own fieldbook_migration", "create table fieldbook_migration as select 1 as version"],
      [
        "our records in a schema that we wouldn't write to",
        "create schema old; create table old.fieldbook_migration as select '0001-threads' as name",
      ],
    ])("uses SQLite if the database has %s", async (_name, setup) => {
      const { databaseUrl } = await newSettings();
      await runSql(databaseUrl, setup);
      const before = await listRelations(databaseUrl);
      const { settings, lines } = await choose({
        FIELDBOOK_DATABASE_URL: databaseUrl,
        FIELDBOOK_DATABASE_CONNECTIONS: "500",
      });
      expect(settings.databaseUrl).toBeUndefined();
      expect(lines).toEqual([expect.stringMatching(/^Using SQLite, .* has another application's tables\.\n$/)]);
      expect(await listRelations(databaseUrl)).toEqual(before);
    });

    it("uses SQLite if FIELDBOOK_DATABASE_URL_FILE names another application's database", async () => {
      const { databaseUrl } = await newSettings();
      await runSql(databaseUrl, "create table orders (id int)");
      const dir = mkdtempSync(join(tmpdir(), "fieldbook-secret-"));
      onTestFinished(() => rmSync(dir, { recursive: true }));
      writeFileSync(join(dir, "url"), databaseUrl!);
      expect((await choose({ FIELDBOOK_DATABASE_URL_FILE: join(dir, "url") })).settings.databaseUrl).toBeUndefined();
    });

    it("sees tables that its role can't read", async () => {
      const url = new URL((await newSettings()).databaseUrl!);
      const role = `reader_${url.pathname.slice(1)}`;
      await runSql(url.href, `create table orders (id int); create role ${role} login password 'secret'`);
      Object.assign(url, { username: role, password: "secret" });
      expect((await choose({ FIELDBOOK_DATABASE_URL: url.href })).settings.databaseUrl).toBeUndefined();
    });

    it("uses an empty database or ours, and names it first, without its password", async () => {
      const [empty, monitored, oldest] = await Promise.all([newSettings(), newSettings(), newSettings()]);
      await runSql(monitored.databaseUrl, "create extension pg_stat_statements");
      await (await openStore(oldest)).close();
      for (const { databaseUrl } of [empty, monitored, oldest, await migratedSettings()]) {
        const { settings, lines } = await choose({
          FIELDBOOK_DATABASE_URL: databaseUrl,
          FIELDBOOK_SMTP_URL: "smtp://mail",
        });
        const { host, pathname } = new URL(databaseUrl!);
        expect(settings.databaseUrl).toBe(databaseUrl);
        expect(lines).toEqual([
          `Using the PostgreSQL database in FIELDBOOK_DATABASE_URL (${host}${pathname}).\n`,
          expect.stringMatching(/^Ignoring FIELDBOOK_SMTP_URL/),
        ]);
      }
    });

    it("keeps using a database with our tables and others, with a warning", async () => {
      const { databaseUrl } = await migratedSettings();
      await runSql(databaseUrl, 'create schema shop; create table shop."user" (id int)');
      const { settings, lines } = await choose({ FIELDBOOK_DATABASE_URL: databaseUrl });
      expect(settings.databaseUrl).toBe(databaseUrl);
      expect(lines[1]).toMatch(/^Warning: .* has both Fieldbook's tables and others, such as shop\.user\./);
    });

    it("warns before it adds tables to a shared database, and not after", async () => {
      const [shared, empty] = await Promise.all([newSettings(), newSettings()]);
      await runSql(shared.databaseUrl, "create table orders as select 7 as id");
      const warnings: string[] = [];
      const onWarning = (text: string): void => void warnings.push(text);
      await (await openStore({ ...shared, onWarning })).close();
      // The second open is an upgrade, which adds more tables.
      for (const settings of [shared, shared, empty])
        await (await openFieldbookStore({ ...settings, onWarning })).close();
      const warning: unknown = expect.stringMatching(
        /^Warning: adding Fieldbook's tables to .* such as public\.orders\./,
      );
      expect(warnings).toEqual([warning, warning]);
      expect(await runSql(shared.databaseUrl, "select * from orders")).toEqual([{ id: 7 }]);
    });

    it("stops if the database can't be opened, and says how to go on", async () => {
      const url = new URL("missing", (await newSettings()).databaseUrl);
      url.password = "hunter2";
      const message = await choose({ FIELDBOOK_DATABASE_URL: url.href }).catch(String);
      expect(message).toMatch(/can't be opened.*\n.* run: FIELDBOOK_DATABASE_URL= npm start$/);
      expect(message).not.toContain("hunter2");
      await expect(choose({ FIELDBOOK_DATABASE_URL_FILE: "/missing" })).rejects.toThrow(
        "run: FIELDBOOK_DATABASE_URL_FILE= npm start",
      );
    });
  },
  ["postgres"],
);

describe.each<Environment>([
  { FIELDBOOK_DATABASE_URL: "mysql://shop:hunter2@127.0.0.1/shop" },
  { FIELDBOOK_DATABASE_URL: "jdbc:postgresql://127.0.0.1/shop?password=hunter2" },
  { FIELDBOOK_DATABASE_URL: "file:./dev.db" },
  { FIELDBOOK_SMTP_URL: "smtp://shop:hunter2@127.0.0.1" },
  { FIELDBOOK_SMTP_URL_FILE: "/missing" },
  { FIELDBOOK_MAIL_FROM: "shop@example.org" },
  { FIELDBOOK_OIDC_CLIENT_ID: "shop" },
  { FIELDBOOK_OIDC_DISCOVERY_URL: "https://login.example.org" },
  { OTEL_EXPORTER_OTLP_ENDPOINT: "localhost:4317" },
])("with %o", (given) => {
  it.each([undefined, "off"])("goes on, and says so in one line (accounts: %s)", async (accounts) => {
    const { lines, settings } = await choose({ ...given, FIELDBOOK_ACCOUNTS: accounts });
    expect(settings).toMatchObject({ databaseUrl: undefined, mail: undefined });
    expect(lines).toEqual([expect.stringContaining(Object.keys(given)[0]!)]);
    expect(lines[0]).not.toContain("hunter2");
  });

  it("changes nothing for a server with accounts", async () => {
    const environment = { ...given, FIELDBOOK_ACCOUNTS: "on" };
    expect(await ignoreOtherApplications(environment, "npm start", expect.unreachable)).toEqual(environment);
  });
});

it("keeps Fieldbook's own settings, and prints nothing", async () => {
  const given = {
    FIELDBOOK_DATA: "/data",
    OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:4318",
    FIELDBOOK_SMTP_URL: "",
  };
  expect(await choose(given)).toMatchObject({
    lines: [],
    settings: { dataDir: "/data" },
    telemetrySettings: { endpoint: "http://127.0.0.1:4318" },
  });
});
