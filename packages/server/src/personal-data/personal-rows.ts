import type { Kysely } from "kysely";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { Store } from "../data/store.ts";
import { parsePublicAnchor } from "../threads/read-threads.ts";
import { findInvitations } from "./personal-invitations.ts";
import { foldAddress } from "../accounts/email-address.ts";

type AnyTables = Record<string, Record<string, unknown>>;

/** Returns an untyped view of the database, for code that spans modules. */
export const asUntypedDatabase = (db: unknown): Kysely<AnyTables> => db as Kysely<AnyTables>;

/** A table that contains personal data. */
export interface PersonalTable {
  readonly table: string;
  /** The column with the user's ID. */
  readonly column: string;
  /** Columns omitted from exports: secrets and search text. */
  readonly omittedColumns?: readonly string[];
  /** Whether the rows are hidden from owners. Only the user and the server's CLI can export them. */
  readonly isPrivate?: true;
  /** The action taken when the user is removed. `kept` rows belong to the discussion and are anonymized. */
  readonly removal: "deleted" | "kept";
}

/** Every table with personal data, in deletion order. Keep docs/hosting/personal-data.md in sync. */
export const personalTables: readonly PersonalTable[] = [
  { table: "session", column: "userId", omittedColumns: ["token"], removal: "deleted" },
  {
    table: "account",
    column: "userId",
    omittedColumns: ["password", "accessToken", "refreshToken", "idToken"],
    removal: "deleted",
  },
  { table: "blocked_identity", column: "user_id", removal: "kept" },
  { table: "sso_approval", column: "user_id", removal: "deleted" },
  { table: "api_token", column: "user_id", omittedColumns: ["secret_hash"], removal: "deleted" },
  { table: "saved_work", column: "user_id", isPrivate: true, removal: "deleted" },
  { table: "numbers_consent", column: "user_id", removal: "deleted" },
  // Removing a lead deletes the shares with them too, through the table's foreign key.
  { table: "track_share", column: "user_id", isPrivate: true, removal: "deleted" },
  { table: "confirmed_address", column: "user_id", removal: "deleted" },
  { table: "failed_sign_in", column: "user_id", removal: "deleted" },
  { table: "notification", column: "person_id", removal: "deleted" },
  { table: "build_notice", column: "person_id", removal: "deleted" },
  { table: "subscription", column: "person_id", omittedColumns: ["token"], removal: "deleted" },
  { table: "chapter_follower", column: "person_id", removal: "deleted" },
  { table: "mail_choice", column: "person_id", removal: "deleted" },
  { table: "sending", column: "person_id", omittedColumns: ["key", "digest"], removal: "deleted" },
  { table: "service_follower", column: "person_id", removal: "deleted" },
  { table: "ending_mail", column: "person_id", omittedColumns: ["token"], removal: "deleted" },
  { table: "mention", column: "person_id", removal: "deleted" },
  { table: "thread", column: "author_id", omittedColumns: ["search_text"], removal: "kept" },
  { table: "post", column: "author_id", omittedColumns: ["search_text"], removal: "kept" },
  { table: "post_version", column: "replaced_by", removal: "kept" },
  { table: "thread_event", column: "person_id", removal: "kept" },
  { table: "signed_review", column: "person_id", removal: "kept" },
  { table: "service_review", column: "person_id", removal: "kept" },
  { table: "audit_entry", column: "subject", removal: "kept" },
  { table: "person", column: "id", removal: "kept" },
  { table: "user", column: "id", removal: "deleted" },
];

type Rows = readonly Readonly<Record<string, unknown>>[];

/** The text around a thread's quote belongs to the page, and an edit may have removed it. */
const withPublicAnchor = (row: Rows[number]): Rows[number] =>
  typeof row["anchor"] === "string" ? { ...row, anchor: JSON.stringify(parsePublicAnchor(row["anchor"])) } : row;

/** Returns a user's data, grouped by table. */
export async function exportPerson(store: Store, personId: string): Promise<Readonly<Record<string, Rows>>> {
  const tables: [string, Rows][] = [];
  for (const { table, column, omittedColumns = [] } of personalTables) {
    const rows = await asUntypedDatabase(store.db).selectFrom(table).selectAll().where(column, "=", personId).execute();
    const exported = rows.map((row) =>
      Object.fromEntries(Object.entries(withPublicAnchor(row)).filter(([name]) => !omittedColumns.includes(name))),
    );
    if (exported.length > 0) tables.push([table, exported]);
  }
  const invitations = await findInvitations(getAccountDatabase(store), personId);
  if (invitations.length > 0) tables.push(["invitation", invitations]);
  return Object.fromEntries(tables);
}

/** Returns a user's data for an owner, who can't read their private work. */
export async function exportPersonForOwner(store: Store, personId: string): Promise<Readonly<Record<string, Rows>>> {
  const hidden = new Set(personalTables.filter(({ isPrivate }) => isPrivate).map(({ table }) => table));
  return Object.fromEntries(
    Object.entries(await exportPerson(store, personId)).filter(([table]) => !hidden.has(table)),
  );
}

/** Returns the ID of the user with this email address, if any. */
export async function findByEmail(store: Store, address: string): Promise<string | undefined> {
  const email = foldAddress(address);
  const user = asUntypedDatabase(store.db).selectFrom("user").select("id").where("email", "=", email);
  return (await user.executeTakeFirst())?.["id"] as string | undefined;
}
