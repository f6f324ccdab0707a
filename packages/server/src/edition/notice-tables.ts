import type { ColumnDataType, Kysely } from "kysely";
import { sql } from "kysely";
import type { AccountTables } from "../accounts/account-tables.ts";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Migration } from "../data/migrations.ts";
import type { NotificationTable } from "../data/schema.ts";

/** A user's notification that builds are failing. It has no thread, because everyone can read threads. */
type BuildNoticeTable = Omit<NotificationTable, "thread_id" | "post_id" | "reason">;

interface NoticeTables extends AccountTables {
  readonly build_notice: BuildNoticeTable;
  /** The changes to replaced answers that have been announced. A row outlasts its thread. */
  readonly answer_notice: { readonly file: string; readonly base_hash: string };
}

type NoticeDatabase = Kysely<NoticeTables>;

export const toNoticeDatabase = (db: unknown): NoticeDatabase => db as NoticeDatabase;

export const noticeMigration: Migration = {
  name: "0702-edition-notices",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("build_notice")
      .addColumn("id", text, (column) => column.primaryKey())
      .addColumn("person_id", text, (column) => column.notNull().unique().references("user.id"))
      .addColumn("created_at", "bigint", (column) => column.notNull())
      .addColumn("read_at", "bigint")
      .addColumn("mail_state", text, (column) => column.notNull())
      .addColumn("mail_attempts", "integer", (column) => column.notNull())
      .addColumn("mail_after", "bigint", (column) => column.notNull())
      .execute();
    await db.schema
      .createTable("answer_notice")
      .addColumn("file", text, (column) => column.notNull())
      .addColumn("base_hash", text, (column) => column.notNull())
      .addPrimaryKeyConstraint("answer_notice_key", ["file", "base_hash"])
      .execute();
  },
};
