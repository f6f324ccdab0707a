import { getAccountDatabase } from "../accounts/account-tables.ts";
import { pruneFailedSignIns } from "../accounts/failed-sign-ins.ts";
import { defaultSessionLimits, isExpired } from "../accounts/session-limits.ts";
import type { SessionLimits } from "../accounts/session-limits.ts";
import { startJob } from "../background-job.ts";
import type { Store } from "../data/store.ts";
import { idempotencyTtlMs } from "../threads/idempotency.ts";
import { purgeDelayed, purgeRemoved, truncateLog } from "./purge.ts";

const intervalMs = 60 * 60_000;

/** Deletes personal data that's past the retention period in docs/hosting/personal-data.md. */
export async function sweep(store: Store, limits: SessionLimits = defaultSessionLimits): Promise<void> {
  const db = getAccountDatabase(store);
  const now = store.now();
  for (const table of ["session", "verification"] as const) {
    await db.deleteFrom(table).where("expiresAt", "<=", new Date(now).toISOString()).execute();
  }
  for (const session of await db.selectFrom("session").select(["id", "userId", "createdAt"]).execute()) {
    if (await isExpired(store, limits, session)) await db.deleteFrom("session").where("id", "=", session.id).execute();
  }
  await db.deleteFrom("invitation").where("used_at", "is", null).where("expires_at", "<=", now).execute();
  await db.deleteFrom("sso_approval").where("expires_at", "<=", now).execute();
  await store.db
    .deleteFrom("sending")
    .where("at", "<=", now - idempotencyTtlMs)
    .execute();
  await pruneFailedSignIns(store);
  // If the WAL is in use, the next sweep truncates it.
  if (store.kind === "sqlite") await truncateLog(store);
}

/** Sweeps immediately, then every hour. Returns a function that stops it. */
export function startSweeping(
  store: Store,
  limits: SessionLimits | undefined,
  onError: (error: unknown) => void,
): () => Promise<void> {
  const run = async (): Promise<void> => {
    await sweep(store, limits);
    if (!(await purgeRemoved(store))) onError(purgeDelayed);
  };
  return startJob(run, onError, intervalMs);
}
