import { sql } from "kysely";
import { setTimeout } from "node:timers/promises";
import { isDiskFull } from "../data/dialects.ts";
import { isBusy } from "../data/sqlite-busy.ts";
import type { Store } from "../data/store.ts";
import { toRemovalDatabase } from "./removal-tables.ts";

const maxAttempts = 25;
const retryMs = 100;

/** Empties SQLite's write-ahead log, which holds old versions of pages. Returns false if another connection is using it. */
export async function truncateLog(store: Store): Promise<boolean> {
  const { rows } = await sql<{ busy: number }>`pragma wal_checkpoint(truncate)`.execute(store.db);
  return rows[0]?.busy === 0;
}

/**
 * Rewrites the SQLite files if anyone was removed since the last purge. `secure_delete` isn't enough: it doesn't cover the
 * log, or space that was freed while it was off. PostgreSQL reclaims dead rows on its own schedule.
 *
 * @returns False if the database was locked or the disk was full. The hourly sweep tries again.
 */
export async function purgeRemoved(store: Store): Promise<boolean> {
  if (store.kind !== "sqlite") return true;
  const db = toRemovalDatabase(store.db);
  const pending = await db.selectFrom("removed_person").select("person_id").where("purged_at", "is", null).execute();
  if (pending.length === 0) return true;
  let isVacuumed = false;
  for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
    try {
      if (!isVacuumed) await sql`vacuum`.execute(db);
      isVacuumed = true;
      if (await truncateLog(store)) {
        const ids = pending.map(({ person_id }) => person_id);
        await db.updateTable("removed_person").set({ purged_at: store.now() }).where("person_id", "in", ids).execute();
        return true;
      }
    } catch (error) {
      if (isDiskFull(error)) return false;
      if (!isBusy(error)) throw error;
    }
    await setTimeout(retryMs);
  }
  return false;
}

export const purgeDelayed =
  "A removed user's data is still readable in the SQLite files, because they're locked or the disk is too full to rewrite them. The server retries every hour.";
