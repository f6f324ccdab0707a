import { sql } from "kysely";
import type { Kysely, Transaction } from "kysely";
import { listTables } from "./list-tables.ts";
import type { TableColumn } from "./list-tables.ts";
import type { Tables } from "./schema.ts";
import type { Store } from "./store.ts";
import { StoreError } from "./store-error.ts";

/** A raw table row. */
export type Row = Readonly<Record<string, string | number | null>>;

/** A batch of rows. A table's batches are consecutive. */
export interface TableRows {
  readonly table: string;
  readonly rows: readonly Row[];
}

type AnyTables = Record<string, Record<string, unknown>>;
const asUntypedDatabase = (db: unknown): Kysely<AnyTables> => db as Kysely<AnyTables>;

/** Bounds memory use. */
const batchSize = 500;

/**
 * Reads a snapshot of our tables in foreign key order. An empty table yields one empty batch.
 *
 * On SQLite, this blocks writes until it finishes.
 */
export async function* readTables(store: Store): AsyncGenerator<TableRows> {
  const tables = await listTables(store.db, store.kind);
  const transaction = asUntypedDatabase(store.db).startTransaction();
  // SQLite holds the write lock, and PostgreSQL's repeatable read provides a snapshot.
  const snapshot = store.kind === "postgres" ? transaction.setIsolationLevel("repeatable read") : transaction;
  const tx = await snapshot.execute();
  try {
    for (const table of tables.keys()) {
      for await (const rows of store.kind === "postgres" ? fetchBatches(tx, table) : streamBatches(tx, table)) {
        yield { table, rows: rows.map(toPlainRow) };
      }
    }
  } finally {
    await tx.rollback().execute();
  }
}

type Rows = readonly Readonly<Record<string, unknown>>[];

async function* fetchBatches(tx: Kysely<AnyTables>, table: string): AsyncGenerator<Rows> {
  await sql`declare copied_rows no scroll cursor for select * from ${sql.table(table)}`.execute(tx);
  const fetch = sql<Record<string, unknown>>`fetch ${sql.lit(batchSize)} from copied_rows`;
  for (let first = true; ; first = false) {
    const { rows } = await fetch.execute(tx);
    if (rows.length > 0 || first) yield rows;
    if (rows.length < batchSize) break;
  }
  await sql`close copied_rows`.execute(tx);
}

async function* streamBatches(tx: Kysely<AnyTables>, table: string): AsyncGenerator<Rows> {
  let rows: Record<string, unknown>[] = [];
  let first = true;
  for await (const row of tx.selectFrom(table).selectAll().stream()) {
    rows.push(row);
    if (rows.length < batchSize) continue;
    yield rows;
    first = false;
    rows = [];
  }
  if (rows.length > 0 || first) yield rows;
}

/** Converts PostgreSQL dates and booleans, which better-auth uses, to SQLite's ISO 8601 strings and integers. */
const toPlainRow = (row: Readonly<Record<string, unknown>>): Row =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => {
      if (value instanceof Date) return [name, value.toISOString()];
      return [name, typeof value === "boolean" ? Number(value) : (value as string | number | null)];
    }),
  );

/** Converts a value to the column's type. Date strings need no conversion. */
function toColumnType(type: string | undefined, value: string | number | null): unknown {
  if (value === null) return null;
  // SQLite can store NUL but PostgreSQL can't. Only data from before we rejected NUL can contain one.
  if (typeof value === "string" && value.includes("\0")) return value.replaceAll("\0", "\uFFFD");
  if (/^bool/i.test(type ?? "")) return value === 1 || value === "1" || value === "true";
  return /^timestamp/i.test(type ?? "") && typeof value === "number" ? new Date(value) : value;
}

/** @throws StoreError if the database already has content or accounts. */
export async function assertEmpty(store: Store): Promise<void> {
  const tables = await listTables(store.db, store.kind);
  for (const table of ["person", "thread", "account"]) {
    if (!tables.has(table)) continue;
    const row = await asUntypedDatabase(store.db).selectFrom(table).selectAll().limit(1).executeTakeFirst();
    if (row === undefined) continue;
    throw new StoreError(
      "The target already has threads or accounts, which are never overwritten. Choose an empty directory or database.",
    );
  }
}

/** PostgreSQL allows 65,535 parameters per statement, and SQLite allows 32,766. */
const maxParameters = 10_000;

/** Changes copied rows before anyone can see them. */
export type BeforeCommit = (store: Store, tx: Transaction<Tables>) => Promise<void>;

/**
 * Fills an empty store atomically and verifies the row counts.
 *
 * @param tables Batches in foreign key order.
 * @returns Row counts by table.
 * @throws StoreError if a table or column is unknown, or a count differs.
 */
export async function writeTables(
  store: Store,
  tables: AsyncIterable<TableRows>,
  beforeCommit?: BeforeCommit,
): Promise<ReadonlyMap<string, number>> {
  const schema = await listTables(store.db, store.kind);
  const counts = new Map<string, number>();
  await asUntypedDatabase(store.db)
    .transaction()
    .execute(async (tx) => {
      for await (const { table, rows } of tables) {
        // The source already includes any rows seeded by migrations.
        if (!counts.has(table) && schema.has(table)) await tx.deleteFrom(table).execute();
        await insertRows(tx, schema.get(table), { table, rows });
        counts.set(table, (counts.get(table) ?? 0) + rows.length);
      }
      for (const [table, count] of counts) {
        const { found: actual } = await tx
          .selectFrom(table)
          .select((builder) => builder.fn.countAll<number>().as("found"))
          .executeTakeFirstOrThrow();
        if (actual !== count)
          throw new StoreError(`Only ${actual} of ${count} rows of "${table}" were copied, so nothing was committed.`);
      }
      await beforeCommit?.(store, tx);
    });
  return counts;
}

async function insertRows(
  tx: Kysely<AnyTables>,
  columns: readonly TableColumn[] | undefined,
  { table, rows }: TableRows,
): Promise<void> {
  const names = new Set(columns?.map(({ name }) => name));
  const unknownColumn = Object.keys(rows[0] ?? {}).find((name) => !names.has(name));
  if (columns === undefined || unknownColumn !== undefined) {
    const subject = unknownColumn === undefined ? `table "${table}"` : `column "${table}.${unknownColumn}"`;
    throw new StoreError(`The ${subject} is unknown. Use the version of Fieldbook that wrote it, or a newer one.`);
  }
  const types = new Map(columns.map(({ name, type }) => [name, type]));
  const converted = rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([name, value]) => [name, toColumnType(types.get(name), value)])),
  );
  const size = Math.max(1, Math.floor(maxParameters / Math.max(1, columns.length)));
  for (let start = 0; start < converted.length; start += size) {
    await tx
      .insertInto(table)
      .values(converted.slice(start, start + size))
      .execute();
  }
}
