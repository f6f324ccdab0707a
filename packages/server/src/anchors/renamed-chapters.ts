import type { Kysely } from "kysely";
import { sql } from "kysely";
import type { AnchorTables } from "./anchor-tables.ts";

/** Maps each removed chapter to the chapter that now holds most of its threads. */
async function findSuccessors(
  db: Kysely<AnchorTables>,
  revision: string,
  chapters: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const kept = chapters.filter((id) => !id.startsWith("pages/"));
  const rows = await db
    .selectFrom("anchor_place as earlier")
    .innerJoin("anchor_place as today", "today.thread_id", "earlier.thread_id")
    .select(["earlier.chapter as from", "today.chapter as to"])
    .select(sql<number>`count(distinct today.thread_id)`.as("threads"))
    .where("today.revision", "=", revision)
    .where("earlier.revision", "!=", revision)
    .$if(kept.length > 0, (query) => query.where("earlier.chapter", "not in", kept))
    // An edition's pages only move on the evidence in moved-pages.ts.
    .where("earlier.chapter", "not like", "pages/%")
    .groupBy(["earlier.chapter", "today.chapter"])
    .execute();
  const result = new Map<string, string>();
  for (const [from, destinations] of Map.groupBy(rows, (row) => row.from)) {
    const total = destinations.reduce((sum, { threads }) => sum + threads, 0);
    const majority = destinations.find(({ to, threads }) => chapters.includes(to) && threads * 2 > total);
    if (majority !== undefined) result.set(from, majority.to);
  }
  return result;
}

/**
 * Moves the remaining threads of renamed chapters: those whose text wasn't found, and those about the whole chapter. A
 * chapter counts as renamed if it's gone and most of its anchored sentences are in one other chapter.
 *
 * @param chapters The chapter IDs in the current revision.
 */
export async function followRenamedChapters(
  db: Kysely<AnchorTables>,
  revision: string,
  chapters: readonly string[],
): Promise<void> {
  if (chapters.length === 0) return;
  await db.transaction().execute(async (tx) => {
    for (const [from, to] of await findSuccessors(tx, revision, chapters)) {
      await tx.updateTable("thread").set({ chapter: to }).where("chapter", "=", from).execute();
      await tx
        .updateTable("anchor_place")
        .set({ chapter: to })
        .where("revision", "=", revision)
        .where("chapter", "=", from)
        .execute();
    }
  });
}
