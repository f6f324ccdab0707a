/** Stores each published revision as a list of its pages' hashes, so that an edit only adds the pages that it changed. */
import type { AnchorChapter } from "@fieldbook/content/anchors";
import type { Kysely } from "kysely";
import { sql } from "kysely";
import type { Store } from "../data/store.ts";
import { getAnchorDatabase, hashPage } from "./anchor-tables.ts";
import type { AnchorTables } from "./anchor-tables.ts";
import { readChapter } from "./published-text.ts";
import type { PublishedText } from "./published-text.ts";
import type { Chapters } from "./text-changes.ts";

type Database = Kysely<AnchorTables>;

/** The number of recent revisions to retain even without anchors, so that rollbacks can reuse them. */
const retainedRevisions = 3;

/** Consecutive revisions share the objects of their unchanged pages. */
const hashes = new WeakMap<AnchorChapter, string>();

function getHash(chapter: AnchorChapter): string {
  if (!hashes.has(chapter)) hashes.set(chapter, hashPage(JSON.stringify(chapter)));
  return hashes.get(chapter)!;
}

const parseHashes = (json: string): readonly string[] => JSON.parse(json) as string[];

/** One process must not delete a page while another adds a revision that has it. SQLite has only one writer anyway. */
const withRevisionLock = (store: Store, action: (tx: Database) => Promise<void>): Promise<void> =>
  getAnchorDatabase(store)
    .transaction()
    .execute(async (tx) => {
      if (store.kind === "postgres") await sql`lock table anchor_page in exclusive mode`.execute(tx);
      await action(tx);
    });

/** Writes nothing if the revision is already stored, which lets the server restart on a full disk. */
export const saveRevision = (store: Store, { revision: id, chapters }: PublishedText): Promise<void> =>
  withRevisionLock(store, async (tx) => {
    if ((await tx.selectFrom("anchor_revision").select("id").where("id", "=", id).executeTakeFirst()) !== undefined)
      return;
    const stored = new Set((await tx.selectFrom("anchor_page").select("hash").execute()).map(({ hash }) => hash));
    for (const chapter of chapters.filter((page) => !stored.has(getHash(page))))
      await tx
        .insertInto("anchor_page")
        .values({ hash: getHash(chapter), chapter: JSON.stringify(chapter) })
        .execute();
    const row = { id, published_at: store.now(), chapters: JSON.stringify(chapters.map(getHash)) };
    await tx.insertInto("anchor_revision").values(row).execute();
  });

/**
 * Returns `undefined` if the revision has been pruned.
 *
 * @param current The pages that are in memory, which aren't read again.
 */
export async function loadRevision(db: Database, id: string, current: Chapters): Promise<Chapters | undefined> {
  const row = await db.selectFrom("anchor_revision").select("chapters").where("id", "=", id).executeTakeFirst();
  if (row === undefined) return undefined;
  const pages = new Map(current.map((chapter) => [getHash(chapter), chapter]));
  const wanted = parseHashes(row.chapters);
  for (const hash of wanted.filter((other) => !pages.has(other))) {
    const page = await db.selectFrom("anchor_page").select("chapter").where("hash", "=", hash).executeTakeFirst();
    if (page === undefined) return undefined;
    pages.set(hash, readChapter(page.chapter));
  }
  return wanted.map((hash) => pages.get(hash)!);
}

const selectNewestRevisions = (db: Database) =>
  db.selectFrom("anchor_revision").select("id").orderBy("published_at", "desc").orderBy("id");

export const findNewestOtherRevision = async (db: Database, current: string): Promise<string | undefined> =>
  (await selectNewestRevisions(db).where("id", "!=", current).limit(1).executeTakeFirst())?.id;

/** Deletes the old revisions that no anchor refers to, and the pages that only they had. Locations can be recomputed. */
export const pruneRevisions = (store: Store, { revision, chapters }: PublishedText): Promise<void> =>
  withRevisionLock(store, async (tx) => {
    const newest = await selectNewestRevisions(tx).limit(retainedRevisions).execute();
    const retainedIds = [...newest.map(({ id }) => id), revision];
    await tx.deleteFrom("anchor_place").where("revision", "not in", retainedIds).execute();
    const anchored = tx.selectFrom("anchor_base").select("revision").where("revision", "is not", null);
    const deleted = await tx
      .deleteFrom("anchor_revision")
      .where("id", "not in", retainedIds)
      .where("id", "not in", anchored)
      .returning("chapters")
      .execute();
    const current = new Set(chapters.map(getHash));
    const unused = new Set(deleted.flatMap((row) => parseHashes(row.chapters)).filter((hash) => !current.has(hash)));
    if (unused.size === 0) return;
    const kept = await tx.selectFrom("anchor_revision").select("chapters").execute();
    for (const hash of unused)
      if (!kept.some((row) => row.chapters.includes(hash)))
        await tx.deleteFrom("anchor_page").where("hash", "=", hash).execute();
  });
