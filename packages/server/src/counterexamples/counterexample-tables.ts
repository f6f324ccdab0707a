import type { ColumnDataType, Kysely } from "kysely";
import { sql } from "kysely";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Migration } from "../data/migrations.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";

/** The result of the latest replay of a thread's run. */
interface CounterexampleTable {
  readonly thread_id: string;
  /** The contradicted claim. Null if the run is about a lab system. */
  readonly claim: string | null;
  readonly system: string | null;
  /** 1 if the latest replay still contradicts the handbook. */
  readonly reproduced: number;
  /** The replay's message. The column keeps the name that existing databases and backups have. */
  readonly says: string;
  readonly trace_hash: string;
  readonly engine_version: string;
  /** The digest of the engine used for the latest replay. */
  readonly engine: string;
  readonly replayed_at: number;
}

export interface CounterexampleTables extends Tables {
  readonly counterexample: CounterexampleTable;
}

/** Returns the store's database, typed with the counterexample table. */
export const getCounterexampleDatabase = (store: Store): Kysely<CounterexampleTables> => store.db;

const counterexamples: Migration = {
  name: "0300-counterexamples",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("counterexample")
      .addColumn("thread_id", text, (column) => column.primaryKey().references("thread.id"))
      .addColumn("claim", text)
      .addColumn("system", text)
      .addColumn("reproduced", "integer", (column) => column.notNull())
      .addColumn("says", "text", (column) => column.notNull())
      .addColumn("trace_hash", "text", (column) => column.notNull())
      .addColumn("engine_version", "text", (column) => column.notNull())
      .addColumn("engine", text, (column) => column.notNull())
      .addColumn("replayed_at", "bigint", (column) => column.notNull())
      .execute();
  },
};

export const counterexampleMigrations: readonly Migration[] = [counterexamples];
