import { existsSync, statSync } from "node:fs";
import { tableHasRows } from "./store.ts";
import type { Store } from "./store.ts";
import { StoreError } from "./store-error.ts";

/**
 * Keeps a script that runs with the wrong settings from replacing a backup with an empty one.
 *
 * @throws StoreError if the file has anything in it, and the store has no content or accounts.
 */
export async function assertWorthOverwriting({ db }: Store, file: string): Promise<void> {
  if (!existsSync(file) || statSync(file).size === 0) return;
  if ((await tableHasRows(db, "person")) || (await tableHasRows(db, "user"))) return;
  throw new StoreError(
    `The data has no threads or accounts, so ${file} wasn't replaced. Check FIELDBOOK_DATA and FIELDBOOK_DATABASE_URL. If they're right, choose another name.`,
  );
}
