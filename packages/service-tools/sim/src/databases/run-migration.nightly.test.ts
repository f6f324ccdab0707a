import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { createProject } from "../hosts.fixture.ts";
import { postgres } from "../index.ts";
import type { PostgresDatabase } from "../index.ts";
import { hasProgram } from "../programs.fixture.ts";

const pgPath = JSON.stringify(createRequire(import.meta.url).resolve("pg"));

/** A script that loads `.env` as dotenv does with `override`, and creates the table that it names. */
const migrateScript = `#!/usr/bin/env node
const { readFileSync } = require("node:fs");
Object.assign(process.env, require("node:util").parseEnv(readFileSync(".env", "utf8")));
const client = new (require(${pgPath}).Client)(process.env.DATABASE_URL);
client.connect().then(() => client.query("create table " + process.env.TABLE + " ()")).then(() => client.end());`;

describe.skipIf(!hasProgram("postgres") || !hasProgram("psql"))("a migration command (needs postgres and psql)", () => {
  /** Stands in for the developer's own database. */
  let own: PostgresDatabase;
  let ownUrl: string;
  beforeAll(async () => {
    own = await postgres({ migrate: (url) => void (ownUrl = new URL("/postgres", url).href) });
  }, 90_000);
  afterAll(() => own.stop());

  it("keeps its relative paths, hoisted binaries, .env values, and output files without isolation", async () => {
    const root = createProject({
      "node_modules/.bin/migrate": migrateScript,
      "shared/schema.sql": "create table from_parent ();",
      "app/.env": "TABLE=from_env\n",
      "app/package.json": '{ "scripts": { "migrate": "migrate" } }',
    }).cwd;
    chmodSync(join(root, "node_modules/.bin/migrate"), 0o755);
    const migrate = `npm run migrate && . ./.env && psql "$DATABASE_URL" -f ../shared/schema.sql && createdb extra &&
      psql extra -c "" && psql -Atc "select $TABLE.* from $TABLE, from_parent" -c "select to_tsvector('ducks')" > output`;
    const db = await postgres({ migrate, isolation: false, cwd: join(root, "app") });
    onTestFinished(() => db.stop());
    expect(readFileSync(join(root, "app/output"), "utf8")).toBe("'duck':1\n");
  });

  it("reaches the private database, and has its changes to files discarded", async () => {
    const { cwd } = createProject({ "migrate.cjs": migrateScript, ".env": "TABLE=from_env\n", "dev.db": "mine" });
    const migrate = 'node migrate.cjs && psql "$DATABASE_URL" -c "table from_env" > dev.db';
    const warning = once(process, "warning");
    const db = await postgres({ migrate, cwd });
    onTestFinished(() => db.stop());
    expect(readFileSync(join(cwd, "dev.db"), "utf8")).toBe("mine");
    expect(String(await warning)).toMatch(/discarded the migration's changes to .*dev.db/);
  });

  it.each([
    ["node migrate.cjs", "Fieldbook blocked a connection to 127.0.0.1", true],
    ['. ./.env && PGOPTIONS= psql "$DATABASE_URL" -c "create table $TABLE ()"', "Connection refused", true],
    [
      '. ./.env && psql "$DATABASE_URL" -c "create table $TABLE ()"',
      "fieldbook_only_migrates_its_private_database",
      false,
    ],
  ])("can't change the database in .env with %s", async (migrate, reason, isolation) => {
    const { cwd } = createProject({ "migrate.cjs": migrateScript, ".env": `DATABASE_URL=${ownUrl}\nTABLE=oops\n` });
    await expect(postgres({ migrate, isolation, cwd })).rejects.toThrow(
      new RegExp(`${reason}[^]*only connect to the private`),
    );
    const client = new Client(ownUrl);
    await client.connect();
    onTestFinished(() => client.end());
    expect((await client.query("select to_regclass('oops') as found")).rows).toEqual([{ found: null }]);
  });
});
