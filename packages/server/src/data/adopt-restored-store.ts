import { readStoreRecord, writeStoreRecord } from "../team-store.ts";
import { withoutPassword } from "./database-url.ts";
import { ensureStoreId } from "./store-id.ts";
import type { Store, StoreSettings } from "./store.ts";

/**
 * Makes restored data the team's, if it went into the team's directory or database. A restore into any other database
 * may be a drill, so it changes nothing here. The server still accepts that database if it has the team's ID.
 */
export async function adoptRestoredStore(store: Store, settings: StoreSettings): Promise<void> {
  const { dataDir, databaseUrl } = settings;
  const record = readStoreRecord(dataDir);
  if (record === undefined || (databaseUrl !== undefined && withoutPassword(databaseUrl) !== record.postgres)) return;
  writeStoreRecord(settings, await ensureStoreId(store, record.id));
}
