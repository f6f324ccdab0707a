import { sql } from "kysely";
import type { QueryExecutorProvider } from "kysely";
import type { StoreKind } from "./dialects.ts";

/**
 * The tables that the migrations create. The database may have others, such as a monitoring agent's, which are never read
 * or changed. A test fails if a new table is missing here.
 */
export const ownTables: ReadonlySet<string> = new Set([
  "account",
  "anchor_base",
  "anchor_page",
  "anchor_place",
  "anchor_revision",
  "answer_notice",
  "api_token",
  "audit_entry",
  "blocked_identity",
  "build_notice",
  "chapter_follower",
  "confirmed_address",
  "counterexample",
  "ending_mail",
  "failed_sign_in",
  "invitation",
  "mail_choice",
  "mention",
  "notification",
  "numbers_consent",
  "person",
  "post",
  "post_version",
  "published_page",
  "removed_person",
  "saved_work",
  "sending",
  "service_follower",
  "service_review",
  "session",
  "signed_review",
  "sso_approval",
  "store_id",
  "subscription",
  "thread",
  "thread_event",
  "track_share",
  "user",
  "verification",
]);

export interface TableColumn {
  readonly name: string;
  /** The database's type name, such as "text", "int8", or "timestamptz". */
  readonly type: string;
}

/** Lists our tables and their columns, with referenced tables first. An older schema has fewer tables. */
export async function listTables(
  db: QueryExecutorProvider,
  kind: StoreKind,
): Promise<ReadonlyMap<string, readonly TableColumn[]>> {
  const columns = Map.groupBy(await listColumns(db, kind), ({ table }) => table);
  const references = await listForeignKeys(db, kind);
  const ordered = new Map<string, readonly TableColumn[]>();
  const visiting = new Set<string>();
  const visit = (table: string): void => {
    if (visiting.has(table)) return;
    visiting.add(table);
    for (const { from, to } of references) if (from === table) visit(to);
    const existing = columns.get(table);
    if (existing !== undefined) ordered.set(table, existing);
  };
  for (const table of ownTables) visit(table);
  return ordered;
}

// Another schema can have a table with one of our names. The visible one is the one that our queries use.
async function listColumns(db: QueryExecutorProvider, kind: StoreKind) {
  type Column = TableColumn & { readonly table: string };
  const names = sql.join([...ownTables]);
  const query =
    kind === "sqlite"
      ? sql<Column>`select m.name as "table", c.name, c.type from sqlite_master m, pragma_table_info(m.name) c
          where m.type = 'table' and m.name in (${names})`
      : sql<Column>`select c.relname as "table", a.attname as name, t.typname as type from pg_class c
          join pg_attribute a on a.attrelid = c.oid join pg_type t on t.oid = a.atttypid
          where c.relname in (${names}) and pg_table_is_visible(c.oid) and a.attnum > 0 and not a.attisdropped`;
  return (await query.execute(db)).rows;
}

async function listForeignKeys(db: QueryExecutorProvider, kind: StoreKind) {
  type Reference = { readonly from: string; readonly to: string };
  const query =
    kind === "sqlite"
      ? sql<Reference>`select m.name as "from", f."table" as "to"
          from sqlite_master m, pragma_foreign_key_list(m.name) f where m.type = 'table'`
      : sql<Reference>`select c.relname as "from", r.relname as "to" from pg_constraint k
          join pg_class c on c.oid = k.conrelid join pg_class r on r.oid = k.confrelid
          where k.contype = 'f' and pg_table_is_visible(c.oid)`;
  return (await query.execute(db)).rows;
}
