import type { ColumnDataType, Kysely } from "kysely";
import { sql } from "kysely";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Actor } from "../accounts/actor.ts";
import { upsertPerson } from "../threads/people.ts";
import type { Migration } from "../data/migrations.ts";
import type { SubscriptionTable, Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";

/** Email preferences for followed threads. */
export const mailChoices = ["everything", "mentions", "nothing"] as const;
export type MailChoice = (typeof mailChoices)[number];

interface MailChoiceTable {
  readonly person_id: string;
  readonly choice: MailChoice;
}

interface MailedSubscriptionTable extends SubscriptionTable {
  /** New posts are batched until this time. */
  readonly mail_after: number;
}

interface MailTables extends Omit<Tables, "subscription"> {
  /** Users without a row get all email. */
  readonly mail_choice: MailChoiceTable;
  readonly subscription: MailedSubscriptionTable;
}

/** Returns the store's database, typed with the email tables. */
export const getMailDatabase = (store: Pick<Store, "db">): Kysely<MailTables> => store.db;

const batching: Migration = {
  name: "0400-mail-together",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .alterTable("subscription")
      .addColumn("mail_after", "bigint", (column) => column.notNull().defaultTo(0))
      .execute();
    await db.schema
      .createTable("mail_choice")
      .addColumn("person_id", text, (column) => column.primaryKey().references("person.id"))
      .addColumn("choice", text, (column) => column.notNull())
      .execute();
  },
};

export const mailMigrations: readonly Migration[] = [batching];

/**
 * Cancels notifications that were queued without a mail server before the batching migration, so that enabling email
 * doesn't send a backlog. If any were attempted, email was already enabled and nothing is canceled.
 */
export async function cancelUnsentBacklog(store: Store): Promise<void> {
  await sql`update notification set mail_state = 'not-wanted' where mail_state = 'wanted'
    and created_at < (select applied_at from fieldbook_migration where name = ${batching.name})
    and not exists (select 1 from notification as tried where tried.mail_attempts > 0)`.execute(store.db);
}

export async function readMailChoice(store: Pick<Store, "db">, personId: string): Promise<MailChoice> {
  const query = getMailDatabase(store).selectFrom("mail_choice").select("choice").where("person_id", "=", personId);
  return (await query.executeTakeFirst())?.choice ?? "everything";
}

export async function setMailChoice(store: Store, actor: Actor, choice: MailChoice): Promise<void> {
  await store.db.transaction().execute(async (tx) => {
    await upsertPerson(tx, actor);
    await getMailDatabase({ db: tx })
      .insertInto("mail_choice")
      .values({ person_id: actor.id, choice })
      .onConflict((conflict) => conflict.column("person_id").doUpdateSet({ choice }))
      .execute();
  });
}
