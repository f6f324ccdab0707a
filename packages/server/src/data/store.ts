import { Kysely, sql } from "kysely";
import type { QueryExecutorProvider } from "kysely";
import { join } from "node:path";
import { withoutPassword } from "./database-url.ts";
import { IdGenerator } from "./id-generator.ts";
import { databaseFile, openPostgres, openSqlite } from "./dialects.ts";
import { IntegrityCheck } from "./integrity-check.ts";
import type { Handle, StoreKind } from "./dialects.ts";
import { migrate, threadMigrations } from "./migrations.ts";
import type { Migration } from "./migrations.ts";
import type { Tables } from "./schema.ts";
import { StoreError } from "./store-error.ts";

export interface StoreSettings {
  /** The SQLite directory. Ignored if `databaseUrl` is set. */
  readonly dataDir: string;
  /** For example, "postgres://user:password@host:5432/name". */
  readonly databaseUrl?: string;
  /** The PostgreSQL pool size. Default: 10. */
  readonly connections?: number;
  /**
   * The PostgreSQL query timeout after migrations, in milliseconds. Default: none. Without it, queries to a
   * stopped or partitioned server hang instead of failing.
   */
  readonly queryTimeoutMs?: number;
  /**
   * Whether to migrate older data. Default: true. The CLI sets it to false, because an older server may be using the
   * data.
   */
  readonly upgrades?: boolean;
  /** Set if email is configured. Notifications created without it are never emailed. */
  readonly mail?: object;
  /** Called after every query with the SQL (without values), the duration, and whether it failed. */
  readonly onQuery?: (statement: string, ms: number, failed: boolean) => void;
}

/** The database of accounts and discussions. */
export interface Store {
  readonly kind: StoreKind;
  readonly db: Kysely<Tables>;
  /** Whether notifications are emailed. */
  readonly sendsMail: boolean;
  /** The database underneath Kysely. */
  readonly handle: Handle;
  /** Returns an ID that sorts after all earlier IDs from this process. */
  newId(): string;
  /** Returns Unix time in milliseconds. */
  now(): number;
  /** @throws The driver's error if the database is down, or StoreError if it's corrupt. */
  ping(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Opens the store and migrates it.
 *
 * @param migrations Applied after the thread migrations.
 * @throws StoreError if it can't be opened, its schema is newer, or its schema is older and `upgrades` is false.
 */
export async function openStore(
  settings: StoreSettings,
  migrations: readonly Migration[] = [],
  now: () => number = Date.now,
): Promise<Store> {
  const handle = await connect(settings);
  const { onQuery } = settings;
  const db = new Kysely<Tables>({
    dialect: handle.dialect,
    log:
      onQuery &&
      (({ query, queryDurationMillis, level }) => onQuery(query.sql, queryDurationMillis, level === "error")),
  });
  let last: string | undefined;
  try {
    await migrate(db, handle.kind, [...threadMigrations, ...migrations], settings.upgrades, now);
    last = await findLastId(db);
    if (handle.kind === "postgres") handle.timeout.query_timeout = settings.queryTimeoutMs;
  } catch (error) {
    await db.destroy();
    if (error instanceof StoreError) throw error;
    throw toOpenError(error, settings);
  }
  const ids = new IdGenerator(now, last);
  const check = handle.kind === "sqlite" ? new IntegrityCheck(join(settings.dataDir, databaseFile)) : undefined;
  return {
    kind: handle.kind,
    db,
    sendsMail: settings.mail !== undefined,
    handle,
    newId: () => ids.next(),
    now,
    ping: async () => {
      await sql`select 1`.execute(db);
      const corruption = await check?.corruption();
      if (corruption !== undefined) throw new StoreError(corruptDataMessage(corruption));
    },
    close: () => db.destroy(),
  };
}

const connect = async ({ dataDir, databaseUrl, connections }: StoreSettings): Promise<Handle> =>
  databaseUrl === undefined ? openSqlite(dataDir) : openPostgres(databaseUrl, connections);

export function toOpenError(error: unknown, settings: StoreSettings): StoreError {
  const location = settings.databaseUrl === undefined ? settings.dataDir : withoutPassword(settings.databaseUrl);
  const reason = error instanceof Error ? error.message || (error as NodeJS.ErrnoException).code : String(error);
  const hint = settings.databaseUrl === undefined ? "FIELDBOOK_DATA" : "FIELDBOOK_DATABASE_URL";
  const advice = settings.databaseUrl === undefined ? "" : adviseOnTls(reason ?? "");
  return new StoreError(`The data in ${location} can't be opened (${reason ?? "unknown"}): check ${hint}.${advice}`, {
    cause: error,
  });
}

/** Explains URLs that work in psql and fail here. The driver never falls back to TLS, and it verifies every certificate. */
export function adviseOnTls(reason: string): string {
  if (/no encryption|SSL off|SSL required/.test(reason))
    return " If the server requires TLS, add sslmode=verify-full to it.";
  if (/altnames|is not cert's CN/.test(reason)) {
    return " Use the hostname in the certificate. If the CA signs only this server, you can use sslmode=verify-ca&uselibpqcompat=true with sslrootcert.";
  }
  return /self.signed|unable to (?:verify|get)/.test(reason) ? " For a private CA, add sslrootcert=FILE to it." : "";
}

export const tableHasRows = async (db: QueryExecutorProvider, table: string): Promise<boolean> =>
  (await sql`select 1 from ${sql.table(table)} limit 1`.execute(db)).rows.length > 0;

/** Returns the highest ID among tables that are ordered by ID. */
async function findLastId(db: Kysely<Tables>): Promise<string | undefined> {
  const tables = ["post", "thread_event", "notification"] as const;
  const ids = tables.map((table) =>
    db.selectFrom(table).select("id").orderBy("id", "desc").limit(1).executeTakeFirst(),
  );
  return (await Promise.all(ids))
    .flatMap((row) => row?.id ?? [])
    .sort()
    .at(-1);
}

/** @param reason SQLite's message. */
export const corruptDataMessage = (reason: string): string =>
  `The data is corrupt (${reason}). Stop the server and restore the latest good backup into an empty directory, as described in docs/hosting/backup.md.`;
