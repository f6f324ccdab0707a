import type { AnchorState } from "@fieldbook/content/anchors";
import type { ColumnDataType, Kysely } from "kysely";
import { sql } from "kysely";
import { createHash } from "node:crypto";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Migration } from "../data/migrations.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";

/** A published revision of the book, retained while any anchor refers to it. */
interface RevisionTable {
  readonly id: string;
  readonly published_at: number;
  /** The hashes of its pages, as a JSON array. */
  readonly chapters: string;
}

/** One version of a chapter or page, retained while any revision has it. */
interface PageTable {
  readonly hash: string;
  /** JSON. */
  readonly chapter: string;
}

export const hashPage = (json: string): string => createHash("sha256").update(json).digest("hex").slice(0, 20);

/**
 * The anchor used to locate a thread. It's refreshed when its text is found in a new revision, or when the author
 * confirms an edited sentence.
 */
interface BaseTable {
  readonly thread_id: string;
  /** The revision the anchor was created in, if known. */
  readonly revision: string | null;
  /** A W3C Web Annotation target, as JSON. */
  readonly anchor: string;
  /** 1 if the author rejected the suggested match. */
  readonly refused: number;
}

/** An anchor, and the chapter that its thread is listed under. */
export interface BaseAnchor extends BaseTable {
  readonly chapter: string;
}

/** A thread's location in one revision. */
interface LocationTable {
  readonly thread_id: string;
  readonly revision: string;
  readonly state: AnchorState;
  /** The chapter containing the match. If there's no match, the chapter the thread is listed under. */
  readonly chapter: string;
  readonly block: string | null;
  readonly span_start: number | null;
  readonly span_end: number | null;
  readonly confirmed: number;
  /** The old text, the diff, and any changed numbers or negations, as JSON. Null if the text is unchanged. */
  readonly change: string | null;
}

export interface AnchorTables extends Tables {
  readonly anchor_revision: RevisionTable;
  readonly anchor_page: PageTable;
  readonly anchor_base: BaseTable;
  readonly anchor_place: LocationTable;
}

/** Returns the store's database, typed with the anchor tables. */
export const getAnchorDatabase = (store: Store): Kysely<AnchorTables> => store.db;

const anchors: Migration = {
  name: "0200-anchors",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("anchor_revision")
      .addColumn("id", text, (column) => column.primaryKey())
      .addColumn("published_at", "bigint", (column) => column.notNull())
      .addColumn("chapters", "text", (column) => column.notNull())
      .execute();
    await db.schema
      .createTable("anchor_base")
      .addColumn("thread_id", text, (column) => column.primaryKey().references("thread.id"))
      .addColumn("revision", text)
      .addColumn("anchor", "text", (column) => column.notNull())
      .addColumn("refused", "integer", (column) => column.notNull())
      .execute();
    await db.schema
      .createTable("anchor_place")
      .addColumn("thread_id", text, (column) => column.notNull().references("thread.id"))
      .addColumn("revision", text, (column) => column.notNull())
      .addColumn("state", text, (column) => column.notNull())
      .addColumn("chapter", text, (column) => column.notNull())
      .addColumn("block", "text")
      .addColumn("span_start", "integer")
      .addColumn("span_end", "integer")
      .addColumn("confirmed", "integer", (column) => column.notNull())
      .addColumn("change", "text")
      .addPrimaryKeyConstraint("anchor_place_key", ["revision", "thread_id"])
      .execute();
    await db.schema
      .createIndex("anchor_place_by_chapter")
      .on("anchor_place")
      .columns(["revision", "chapter"])
      .execute();
  },
};

/** Converts the revisions that hold a copy of every page, as they did up to 0.10.0. Any other stays as it is. */
export async function shareRevisionPages<Schema>(untyped: Kysely<Schema>): Promise<void> {
  const db = untyped as unknown as Kysely<AnchorTables>;
  const stored = new Set((await db.selectFrom("anchor_page").select("hash").execute()).map(({ hash }) => hash));
  const revisions = await db.selectFrom("anchor_revision").select("id").where("chapters", "like", "[{%").execute();
  // One at a time, because a revision can take many megabytes.
  for (const { id } of revisions) {
    const row = await db
      .selectFrom("anchor_revision")
      .select("chapters")
      .where("id", "=", id)
      .executeTakeFirstOrThrow();
    const pages = (JSON.parse(row.chapters) as unknown[])
      .map((chapter) => JSON.stringify(chapter))
      .map((chapter) => ({ hash: hashPage(chapter), chapter }));
    for (const page of pages) {
      if (!stored.has(page.hash)) await db.insertInto("anchor_page").values(page).execute();
      stored.add(page.hash);
    }
    const chapters = JSON.stringify(pages.map(({ hash }) => hash));
    await db.updateTable("anchor_revision").set({ chapters }).where("id", "=", id).execute();
  }
}

const sharedPages: Migration = {
  name: "1170-shared-pages",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("anchor_page")
      .addColumn("hash", text, (column) => column.primaryKey())
      .addColumn("chapter", "text", (column) => column.notNull())
      .execute();
    await shareRevisionPages(db);
  },
};

export const anchorMigrations: readonly Migration[] = [anchors, sharedPages];
