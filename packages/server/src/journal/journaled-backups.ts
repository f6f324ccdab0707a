import { basename, dirname, join } from "node:path";
import type { Transaction } from "kysely";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { AccountTables } from "../accounts/account-tables.ts";
import { dataRestored, recordAuditEvent, serverCommandActor } from "../accounts/audit-log.ts";
import * as files from "../data/backup.ts";
import type { BackupStamp } from "../data/backup-stamp.ts";
import type { Tables } from "../data/schema.ts";
import type { Store, StoreSettings } from "../data/store.ts";
import { StoreError } from "../data/store-error.ts";
import { asUntypedDatabase } from "../personal-data/personal-rows.ts";
import { purgeRemoved } from "../personal-data/purge.ts";
import { earlierFiles, findEarlierFilesTime } from "./earlier-files.ts";
import type { Journal } from "./journal.ts";
import { journalFile, readJournal } from "./journal-file.ts";
import { assertWorthOverwriting } from "./keep-good-backup.ts";
import { readTeamKey } from "./read-access.ts";
import { reapplyAccess } from "./reapply-access.ts";
import type { ReappliedAccess } from "./reapply-access.ts";
import { reapplyErasures } from "./reapply-erasures.ts";
import type { ReappliedErasures } from "./reapply-erasures.ts";
import { recordChanges } from "./record-changes.ts";
import { revokeSecrets } from "./revoke-secrets.ts";

/**
 * Writes a consistent online backup, and updates the journal next to it. Both are durable when this returns.
 *
 * @throws StoreError if the data or the journal is damaged.
 */
export async function backUp(store: Store, file: string): Promise<void> {
  if ([journalFile, ...earlierFiles].includes(basename(file).toLowerCase())) {
    throw new StoreError(`${file} is reserved for the journal. Choose another name for the backup.`);
  }
  const stamp = { team: await readTeamKey(getAccountDatabase(store)), takenAt: store.now() };
  await assertWorthOverwriting(store, file, stamp.team);
  let failure: { readonly error: unknown } | undefined;
  // The journal is written after the snapshot and before the backup appears, so it's never the older one. A damaged
  // journal fails the command, but isn't a reason to go without a backup.
  const beforeRename = (): Promise<void> =>
    recordChanges(store, dirname(file), stamp).catch((error: unknown) => void (failure = { error }));
  await files.backUp(store, file, { stamp, beforeRename });
  if (failure === undefined) return;
  const reason = failure.error instanceof Error ? failure.error.message : String(failure.error);
  throw new StoreError(`${file} was written, but its journal wasn't. ${reason}`, { cause: failure.error });
}

export interface RestoreOptions {
  /** Restores a backup even if its journal is missing or older. Whatever the journal does have is still applied. */
  readonly withoutJournal?: boolean;
}

/** The differences between a backup and the restored data. */
interface Adjustments extends ReappliedAccess {
  /** When this team's journal was last updated, as Unix time in milliseconds. */
  readonly journalTime?: number;
  readonly erasures: ReappliedErasures;
  readonly revokedTokens: number;
  /** The number of users whose consent to store numbers was cleared. */
  readonly clearedConsents: number;
  /** The number of track shares that were ended. */
  readonly endedShares: number;
  /** The email addresses of the owners who aren't blocked. */
  readonly owners: readonly string[];
}

export interface RestoreReport extends Adjustments {
  /** The backup's row counts, by table. */
  readonly counts: ReadonlyMap<string, number>;
  /** When `erasures.txt` and `blocked.txt` next to the backup were last modified. */
  readonly earlierFilesTime?: number;
  /** False if erased data is still readable in the SQLite files. See `purgeRemoved`. */
  readonly isPurged: boolean;
}

function assertJournalCovers(file: string, stamp: BackupStamp | undefined, journal: Journal): void {
  // A backup without a stamp may never have had a journal.
  if (stamp === undefined) return;
  const updatedAt = journal.teams[stamp.team]?.updatedAt;
  if (updatedAt !== undefined && updatedAt >= stamp.takenAt) return;
  const problem = updatedAt === undefined ? "is missing, or is another team's" : "is older than the backup";
  throw new StoreError(
    `Nothing was restored, because ${join(dirname(file), journalFile)} ${problem}. Without it, a restore brings back erased data, blocked users, old roles, and old passwords. Copy the latest journal there, or take a backup of the current data into that directory. If this backup is all you have, add --without-journal.`,
  );
}

async function adjust(store: Store, tx: Transaction<Tables>, journal: Journal): Promise<Adjustments> {
  const accounts = tx as unknown as Transaction<AccountTables>;
  const team = await readTeamKey(accounts);
  if ((await accounts.selectFrom("user").select("id").limit(1).executeTakeFirst()) !== undefined) {
    // This comes first, so that it precedes every entry that the original log doesn't have.
    await recordAuditEvent(store, accounts, { actorId: serverCommandActor, action: dataRestored, subject: "backup" });
  }
  const revokedTokens = await revokeSecrets(accounts);
  const erasures = await reapplyErasures(store, tx, journal, team);
  const access = await reapplyAccess(store, accounts, journal, team);
  const consents = await asUntypedDatabase(tx).deleteFrom("numbers_consent").executeTakeFirstOrThrow();
  const shares = await asUntypedDatabase(tx).deleteFrom("track_share").executeTakeFirstOrThrow();
  const owners = accounts.selectFrom("user").select(["email", "shutOut"]).where("role", "=", "owner").orderBy("email");
  return {
    ...access,
    journalTime: journal.teams[team]?.updatedAt,
    erasures,
    revokedTokens,
    clearedConsents: Number(consents.numDeletedRows),
    endedShares: Number(shares.numDeletedRows),
    owners: (await owners.execute()).filter(({ shutOut }) => !shutOut).map(({ email }) => email),
  };
}

/**
 * Restores a backup into an empty store, revokes its secrets, and reapplies the journal next to it. All of that is one
 * transaction, so a crash leaves the store empty.
 *
 * @throws StoreError if the backup or the journal is damaged, the journal is missing, or the store isn't empty.
 */
export async function restore(
  file: string,
  settings: StoreSettings,
  open: files.StoreOpener,
  { withoutJournal = false }: RestoreOptions = {},
): Promise<RestoreReport> {
  const stamp = await files.readStamp(file);
  const journal = readJournal(dirname(file));
  if (!withoutJournal) assertJournalCovers(file, stamp, journal);
  let adjustments!: Adjustments;
  const counts = await files.restore(file, settings, open, async (store, tx) => {
    adjustments = await adjust(store, tx, journal);
  });
  const store = await open(settings);
  try {
    const isPurged = await purgeRemoved(store);
    return { ...adjustments, counts, earlierFilesTime: findEarlierFilesTime(dirname(file)), isPurged };
  } finally {
    await store.close();
  }
}
