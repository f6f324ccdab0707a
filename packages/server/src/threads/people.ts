import type { Person } from "@fieldbook/content/discussion";
import { randomBytes } from "node:crypto";
import type { Transaction } from "kysely";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { reminderAuthor, suggestionsAuthor } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { toHandle } from "./mentions.ts";
import { sanitizeName } from "./sanitize-name.ts";

type Tx = Transaction<Tables>;

/** Creates or renames a user's profile. The handle never changes, so old mentions stay valid. */
export async function upsertPerson(tx: Tx, { id, name }: Pick<Actor, "id" | "name">): Promise<void> {
  const current = await tx.selectFrom("person").select("name").where("id", "=", id).executeTakeFirst();
  if (current?.name === name) return;
  if (current !== undefined) {
    await tx.updateTable("person").set({ name }).where("id", "=", id).execute();
    return;
  }
  const base = toHandle(name);
  for (let attempt = 1; ; attempt += 1) {
    const handle =
      attempt === 1 ? base : attempt < 10 ? `${base}-${attempt}` : `${base}-${randomBytes(3).toString("hex")}`;
    // This is a no-op if the handle is taken or another process just inserted this user.
    const row = { id, name, handle };
    await tx
      .insertInto("person")
      .values(row)
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    const existing = await tx.selectFrom("person").select("id").where("id", "=", id).executeTakeFirst();
    if (existing !== undefined) return;
  }
}

/** Lists everyone by name, except the current user and blocked users. */
export async function listNames(store: Store, viewerId: string): Promise<readonly Person[]> {
  const people = await store.db.selectFrom("person").select(["id", "name", "handle"]).orderBy("name").execute();
  const users = await getAccountDatabase(store).selectFrom("user").select(["id", "shutOut"]).execute();
  const excluded = new Set([
    viewerId,
    reminderAuthor.id,
    suggestionsAuthor.id,
    ...users.filter(({ shutOut }) => Boolean(shutOut)).map(({ id }) => id),
  ]);
  return people.filter(({ id }) => !excluded.has(id)).map((person) => ({ ...person, name: sanitizeName(person.name) }));
}

/**
 * Resolves mentions to user IDs. A mention is a full handle, or an unambiguous prefix ending at a hyphen, such as
 * "@ada" for Ada Lovelace.
 */
export async function findMentioned(tx: Tx, handles: readonly string[]): Promise<readonly string[]> {
  if (handles.length === 0) return [];
  const people = await tx
    .selectFrom("person")
    .select(["id", "handle"])
    // Handles contain only letters, digits, and hyphens, so they have no LIKE wildcards.
    .where(({ or, eb }) => or(handles.flatMap((name) => [eb("handle", "=", name), eb("handle", "like", `${name}-%`)])))
    .execute();
  const matches = handles.flatMap((name) => {
    const exact = people.filter(({ handle }) => handle === name);
    const prefixed = people.filter(({ handle }) => handle.startsWith(`${name}-`));
    return exact.length > 0 ? exact : prefixed.length === 1 ? prefixed : [];
  });
  return [...new Set(matches.map(({ id }) => id))];
}

/** Subscribes a user to a thread, unless they've unsubscribed before. */
export async function subscribe(tx: Tx, threadId: string, personId: string): Promise<void> {
  await tx
    .insertInto("subscription")
    .values({ thread_id: threadId, person_id: personId, active: 1, token: generateToken() })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

/** Generates an unguessable 128-bit token. */
export const generateToken = (): string => randomBytes(16).toString("base64url");
