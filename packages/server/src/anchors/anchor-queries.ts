/** The queries that a publish needs to move threads to its revision. */
import { readAnchor } from "@fieldbook/content/anchors";
import { sql } from "kysely";
import type { Kysely } from "kysely";
import type { AnchorTables } from "./anchor-tables.ts";
import type { PlacedThread } from "./reuse-locations.ts";

type Database = Kysely<AnchorTables>;

/** Lists the anchors that have no location in a revision yet. */
export const listUnlocatedAnchors = (db: Database, revision: string) =>
  db
    .selectFrom("anchor_base")
    .innerJoin("thread", "thread.id", "anchor_base.thread_id")
    .leftJoin("anchor_place", (join) =>
      join.onRef("anchor_place.thread_id", "=", "anchor_base.thread_id").on("anchor_place.revision", "=", revision),
    )
    .where("anchor_place.thread_id", "is", null)
    .select(["anchor_base.thread_id", "anchor_base.revision", "anchor_base.anchor", "anchor_base.refused"])
    .select(["thread.chapter", "thread.state"])
    .execute();

/** Lists the threads that only have a location in the previous revision, unless their page has since moved. */
export async function listPlacedThreads(
  db: Database,
  previous: string,
  current: string,
): Promise<readonly PlacedThread[]> {
  const bases = await listUnlocatedAnchors(db, current);
  const located = db.selectFrom("anchor_place").select("thread_id").where("revision", "=", current);
  const rows = await db
    .selectFrom("anchor_place")
    .selectAll()
    .where("revision", "=", previous)
    .where("thread_id", "not in", located)
    .execute();
  const locations = new Map(rows.map((row) => [row.thread_id, row]));
  return bases.flatMap(({ state, ...base }) => {
    const location = locations.get(base.thread_id);
    return location?.chapter === base.chapter
      ? { base, isOpen: state === "open", anchor: readAnchor(JSON.parse(base.anchor)), location }
      : [];
  });
}

/** A revert brings back a revision and its stored locations. A thread that has since moved needs a new one. */
export async function deleteOutdatedPlaces(db: Database, revision: string): Promise<void> {
  await db
    .deleteFrom("anchor_place")
    .where("revision", "=", revision)
    .where("chapter", "!=", ({ selectFrom }) =>
      selectFrom("thread").select("thread.chapter").whereRef("thread.id", "=", "anchor_place.thread_id"),
    )
    .execute();
}

/** Stores a location, unless another process already has. */
export async function insertPlace(db: Database, location: AnchorTables["anchor_place"]): Promise<void> {
  await db
    .insertInto("anchor_place")
    .values(location)
    .onConflict((conflict) => conflict.columns(["revision", "thread_id"]).doNothing())
    .execute();
}

/**
 * Moves the threads on unchanged pages to a new revision in two statements, without reading them. That only covers a
 * thread whose anchor is from the previous revision, and was found there as it is.
 *
 * @param changedPages The pages that were edited or removed.
 */
export async function carryOverThreads(
  db: Database,
  previous: string,
  current: string,
  changedPages: readonly string[],
): Promise<void> {
  await db.transaction().execute(async (tx) => {
    const unmoved = tx
      .selectFrom("anchor_place as place")
      .innerJoin("anchor_base as base", "base.thread_id", "place.thread_id")
      .innerJoin("thread", "thread.id", "place.thread_id")
      .leftJoin("anchor_place as located", (join) =>
        join.onRef("located.thread_id", "=", "place.thread_id").on("located.revision", "=", current),
      )
      .where("place.revision", "=", previous)
      .where("base.revision", "=", previous)
      .where("place.state", "=", "exact")
      .whereRef("place.chapter", "=", "thread.chapter")
      .where("located.thread_id", "is", null)
      .$if(changedPages.length > 0, (query) => query.where("place.chapter", "not in", changedPages));
    const copied = ["thread_id", "state", "chapter", "block", "span_start", "span_end", "confirmed", "change"] as const;
    await tx
      .insertInto("anchor_place")
      .columns(["revision", ...copied])
      .expression(
        unmoved.select(sql.val(current).as("revision")).select(copied.map((name) => `place.${name}` as const)),
      )
      .onConflict((conflict) => conflict.columns(["revision", "thread_id"]).doNothing())
      .execute();
    const carried = tx
      .selectFrom("anchor_place")
      .select("thread_id")
      .where("revision", "=", current)
      .where("state", "=", "exact")
      .$if(changedPages.length > 0, (query) => query.where("chapter", "not in", changedPages));
    await tx
      .updateTable("anchor_base")
      .set({ revision: current, refused: 0 })
      .where("revision", "=", previous)
      .where("thread_id", "in", carried)
      .execute();
  });
}
