import type { ThreadKind } from "@fieldbook/content/discussion";
import type { ColumnDataType, Transaction } from "kysely";
import { sql } from "kysely";
import type { AccountTables } from "../accounts/account-tables.ts";
import { isAtLeast } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Migration } from "../data/migrations.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { upsertPerson } from "./people.ts";
import { findOwners } from "../edition/page-owners.ts";

/** A user's notification level for a chapter: every new thread, only threads for editors to settle, or none. */
export type NotificationLevel = "all" | "to-settle" | "none";

const chapterFollowers: Migration = {
  name: "0330-chapter-followers",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("chapter_follower")
      .addColumn("person_id", text, (column) => column.notNull().references("person.id"))
      .addColumn("chapter", text, (column) => column.notNull())
      .addColumn("active", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("chapter_follower_key", ["chapter", "person_id"])
      .execute();
  },
};

export const chapterMigrations: readonly Migration[] = [chapterFollowers];

/** The kinds of thread that need an editor's attention. */
const kindsToSettle: readonly ThreadKind[] = ["correction", "counterexample", "decision"];

/** Returns the user's notification level. By default, editors are notified of corrections, counterexamples, and decisions. */
export async function readNotificationLevel(
  store: Store,
  actor: Actor,
  chapter: string,
  owner?: string,
): Promise<NotificationLevel> {
  const preferences = store.db.selectFrom("chapter_follower").select("active").where("person_id", "=", actor.id);
  const row = await preferences.where("chapter", "=", chapter).executeTakeFirst();
  if (row !== undefined) return row.active === 1 ? "all" : "none";
  const owners = owner === undefined ? [] : await findOwners(store.db, owner);
  if (owners.some(({ id }) => id === actor.id)) return "all";
  return isAtLeast(actor, "editor") ? "to-settle" : "none";
}

/** Follows or unfollows a chapter. Editors who unfollow it also lose their default notifications. */
export async function followChapter(store: Store, actor: Actor, chapter: string, active: boolean): Promise<void> {
  const row = { person_id: actor.id, chapter, active: active ? 1 : 0 };
  await store.db.transaction().execute(async (tx) => {
    await upsertPerson(tx, actor);
    await tx
      .insertInto("chapter_follower")
      .values(row)
      .onConflict((conflict) => conflict.columns(["person_id", "chapter"]).doUpdateSet({ active: row.active }))
      .execute();
  });
}

/** Returns the IDs of the users to notify about a new thread in a chapter, excluding its author. */
export async function listChapterRecipients(
  tx: Transaction<Tables>,
  {
    chapter,
    kind,
    owner,
  }: { readonly chapter: string; readonly kind: ThreadKind; readonly owner?: string | undefined },
  authorId: string,
): Promise<readonly string[]> {
  const preferences = await tx
    .selectFrom("chapter_follower")
    .select(["person_id", "active"])
    .where("chapter", "=", chapter)
    .execute();
  const recipients = new Set(preferences.filter(({ active }) => active === 1).map(({ person_id }) => person_id));
  const unfollowed = new Set(preferences.filter(({ active }) => active === 0).map(({ person_id }) => person_id));
  const owners = owner === undefined ? [] : await findOwners(tx, owner);
  for (const person of owners.filter(({ id }) => !unfollowed.has(id))) {
    await upsertPerson(tx, person);
    recipients.add(person.id);
  }
  // If there's no owner, or it's a team or has left, someone still has to hear the question.
  if (kindsToSettle.includes(kind) || (kind === "question" && owners.length === 0)) {
    const editors = await (tx as unknown as Transaction<AccountTables>)
      .selectFrom("user")
      .select(["id", "name", "shutOut"])
      .where("role", "in", ["editor", "owner"])
      .execute();
    for (const { id, name, shutOut } of editors) {
      if (shutOut || unfollowed.has(id)) continue;
      await upsertPerson(tx, { id, name });
      recipients.add(id);
    }
  }
  recipients.delete(authorId);
  return [...recipients];
}
