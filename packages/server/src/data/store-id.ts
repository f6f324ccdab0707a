/** A store's ID is inside it, so `restore` and `move` keep it, and a new hostname doesn't change it. */
import type { Kysely } from "kysely";
import type { Migration } from "./migrations.ts";
import type { Store } from "./store.ts";

type IdTable = {
  /** It has at most one row, whose `slot` is 1. */
  readonly store_id: { readonly slot: number; readonly id: string };
};

/** The table starts empty, so that data restored from a backup without an ID can take the ID that its team had. */
export const storeIdMigration: Migration = {
  name: "0800-store-id",
  up: (db) =>
    db.schema
      .createTable("store_id")
      .addColumn("slot", "integer", (column) => column.primaryKey())
      .addColumn("id", "text", (column) => column.notNull())
      .execute(),
};

export const readStoreId = async <Schema>(db: Kysely<Schema>): Promise<string | undefined> =>
  (await (db as unknown as Kysely<IdTable>).selectFrom("store_id").select("id").executeTakeFirst())?.id;

/** Returns the store's ID, after giving it `newId` if it has none. Replicas that start together all get the same one. */
export async function ensureStoreId({ db }: Store, newId: string = crypto.randomUUID()): Promise<string> {
  const existing = await readStoreId(db);
  if (existing !== undefined) return existing;
  const insert = (db as unknown as Kysely<IdTable>).insertInto("store_id").values({ slot: 1, id: newId });
  await insert.onConflict((conflict) => conflict.doNothing()).execute();
  return (await readStoreId(db))!;
}
