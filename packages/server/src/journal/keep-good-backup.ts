/** Keeps a script that runs with the wrong settings from replacing a team's backup with other data. */
import { existsSync, statSync } from "node:fs";
import { readFirstAuditHash } from "../data/backup.ts";
import { tableHasRows } from "../data/store.ts";
import type { Store } from "../data/store.ts";
import { StoreError } from "../data/store-error.ts";

async function findReasonToKeep({ db }: Store, file: string, team: string): Promise<string | undefined> {
  if (!(await tableHasRows(db, "person")) && !(await tableHasRows(db, "user")))
    return "The data has no threads or accounts";
  const backedUpTeam = await readFirstAuditHash(file);
  return backedUpTeam === undefined || backedUpTeam === team ? undefined : "The backup is of another team's data";
}

/**
 * @param team The store's team key.
 * @throws StoreError if the file has anything in it and the store is empty, or if the file is another team's backup.
 */
export async function assertWorthOverwriting(store: Store, file: string, team: string): Promise<void> {
  if (!existsSync(file) || statSync(file).size === 0) return;
  const reason = await findReasonToKeep(store, file, team);
  if (reason === undefined) return;
  throw new StoreError(
    `${reason}, so ${file} wasn't replaced. Check FIELDBOOK_DATA and FIELDBOOK_DATABASE_URL. If they're right, choose another name.`,
  );
}
