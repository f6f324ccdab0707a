/** Migrated databases for tests to copy, which is faster than creating their tables. Each thread has its own. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { allMigrations } from "../open-fieldbook-store.ts";
import { databaseFile } from "./dialects.ts";
import type { DatabaseAdmin } from "./postgres-pool.fixture.ts";
import { openStore } from "./store.ts";
import type { StoreSettings } from "./store.ts";

/** Migrates at time zero, so that the schema predates any test's clock. */
async function migrate(settings: StoreSettings): Promise<void> {
  await (await openStore({ ...settings, mail: {} }, allMigrations, () => 0)).close();
}

async function buildSqliteTemplate(): Promise<Uint8Array> {
  const dataDir = mkdtempSync(join(tmpdir(), "fieldbook-template-"));
  await migrate({ dataDir });
  const content = readFileSync(join(dataDir, databaseFile));
  rmSync(dataDir, { recursive: true });
  return content;
}

let sqliteTemplate: Promise<Uint8Array> | undefined;
let postgresTemplate: Promise<string> | undefined;

/** Writes a migrated, empty SQLite database to a directory. */
export async function writeMigratedSqlite(dataDir: string): Promise<void> {
  sqliteTemplate ??= buildSqliteTemplate();
  writeFileSync(join(dataDir, databaseFile), await sqliteTemplate);
}

/** Creates a migrated, empty PostgreSQL database, and returns its URL. */
export async function createMigratedPostgres(admin: DatabaseAdmin): Promise<string> {
  postgresTemplate ??= admin.create().then(async (databaseUrl) => {
    await migrate({ dataDir: "", databaseUrl });
    return databaseUrl;
  });
  return admin.create(await postgresTemplate);
}
