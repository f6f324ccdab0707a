/** Records which store has a team's data, so that a wrong setting or a lost database can't start the team empty. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { withoutPassword } from "./data/database-url.ts";
import type { StoreContents } from "./data/inspect-store.ts";
import { SettingsError } from "./settings.ts";
import type { Settings } from "./settings.ts";
import { locateStateFile, readStateFile, writeStateFile } from "./state-files.ts";

export type StoreLocation = Pick<Settings, "dataDir" | "databaseUrl">;

/** The `serve/store` file, which is "ID sqlite" or "ID postgres HOST/NAME". */
interface StoreRecord {
  readonly id: string;
  /** The PostgreSQL database's last address. It's only for messages, because a hostname can change. */
  readonly postgres: string | undefined;
}

const locateSqlite = (dataDir: string): string => join(dataDir, "fieldbook.sqlite");

export const hasSqliteFile = (dataDir: string): boolean => existsSync(locateSqlite(dataDir));

/** `fieldbook serve` writes this file once it has started. */
export const isUsedByServe = (dataDir: string): boolean => existsSync(locateStateFile(dataDir, "url"));

export const hasStoreRecord = (dataDir: string): boolean => existsSync(locateStateFile(dataDir, "store"));

/** Whether `fieldbook serve` has only run here with a release that didn't record its store. */
export const isUnrecordedTeam = (dataDir: string): boolean => isUsedByServe(dataDir) && !hasStoreRecord(dataDir);

/** @throws SettingsError if the file is damaged. */
export function readStoreRecord(dataDir: string): StoreRecord | undefined {
  if (!hasStoreRecord(dataDir)) return undefined;
  const match = /^(\S+) (?:sqlite|postgres (.+))$/.exec(readStateFile(dataDir, "store") ?? "");
  if (match !== null) return { id: match[1]!, postgres: match[2] };
  const file = locateStateFile(dataDir, "store");
  throw new SettingsError(`${file} is damaged. Check FIELDBOOK_DATABASE_URL, and then delete that file.`);
}

/** @throws SettingsError if the file can't be written. */
export function writeStoreRecord({ dataDir, databaseUrl }: StoreLocation, id: string): void {
  const location = databaseUrl === undefined ? "sqlite" : `postgres ${withoutPassword(databaseUrl)}`;
  writeStateFile(dataDir, "store", `${id} ${location}`);
}

/** The database code is slow to load, so a first start skips it. */
export async function findStore(location: StoreLocation): Promise<StoreContents | undefined> {
  if (location.databaseUrl === undefined && !hasSqliteFile(location.dataDir)) return undefined;
  return (await import("./data/inspect-store.ts")).inspectStore(location);
}

export const describeStore = ({ dataDir, databaseUrl }: StoreLocation): string =>
  databaseUrl === undefined
    ? locateSqlite(dataDir)
    : `the database in FIELDBOOK_DATABASE_URL (${withoutPassword(databaseUrl)})`;

const restoreFix = "If the data is lost, run fieldbook data restore with the latest backup.";

const sqliteFixes = [
  "To keep using SQLite, unset FIELDBOOK_DATABASE_URL.",
  "To take the data to PostgreSQL, run fieldbook data move --to URL.",
];

/** Lists the fixes for a mismatch, and then the ways to start without the team's data on purpose. */
function reject(location: StoreLocation, problem: string, fixes: readonly string[]): never {
  const { dataDir } = location;
  const markers = (["store", "url"] as const).map((entry) => locateStateFile(dataDir, entry)).filter(existsSync);
  // Without the markers, the accounts in a SQLite file would still stop a server with another database.
  const deleteMarkers =
    location.databaseUrl !== undefined && hasSqliteFile(dataDir) ? "" : `, or delete ${markers.join(" and ")}`;
  const startOver = `To go on without this team's data, set FIELDBOOK_DATA to a new directory${deleteMarkers}.`;
  throw new SettingsError([problem, ...fixes, startOver].join("\n  "));
}

async function assertRecordedStore(location: StoreLocation, { id, postgres }: StoreRecord): Promise<void> {
  const { dataDir, databaseUrl } = location;
  const teamData = `This team's data is in ${postgres === undefined ? locateSqlite(dataDir) : `PostgreSQL (${postgres})`}`;
  // The SQLite file that `move` leaves behind has the right ID, but it's out of date.
  if (postgres !== undefined && databaseUrl === undefined) {
    reject(location, `${teamData}, but FIELDBOOK_DATABASE_URL isn't set.`, [
      "Set FIELDBOOK_DATABASE_URL to that database. That setting used to be DATABASE_URL.",
      hasSqliteFile(dataDir)
        ? `To go back to the older data in ${locateSqlite(dataDir)}, delete ${locateStateFile(dataDir, "store")}.`
        : restoreFix,
    ]);
  }
  const store = await findStore(location);
  // Every server gives its store an ID, so data without one was just restored from a backup that has none.
  const isOldBackup = store?.supportsId === true && store.id === undefined && (store.hasAccounts || store.hasContent);
  if (store?.id === id || isOldBackup) return;
  const contents = store?.hasAccounts === true || store?.hasContent === true ? "other data" : "no data";
  if (databaseUrl === undefined) {
    const state = hasSqliteFile(dataDir) ? `now has ${contents}` : "is missing";
    reject(location, `${teamData}, but that file ${state}.`, ["If you moved it, put it back.", restoreFix]);
  }
  const fixes =
    postgres === undefined ? sqliteFixes : ["Set FIELDBOOK_DATABASE_URL to the team's database.", restoreFix];
  reject(location, `${teamData}, but ${describeStore(location)} has ${contents}.`, fixes);
}

/** Without a record of the store, this looks for signs of a team that the configured store doesn't have. */
async function assertUnrecordedStore(location: StoreLocation, hasAccounts: boolean): Promise<void> {
  const { dataDir, databaseUrl } = location;
  if (databaseUrl !== undefined && (await findStore({ dataDir }))?.hasAccounts === true) {
    if ((await findStore(location))?.hasAccounts === true) return;
    reject(
      location,
      `This team's data is in ${locateSqlite(dataDir)}, and ${describeStore(location)} has no accounts.`,
      sqliteFixes,
    );
  }
  if (!isUsedByServe(dataDir)) return;
  const store = await findStore(location);
  if (store !== undefined && (store.hasHostedTeam || !hasAccounts)) return;
  reject(location, `A team has used ${dataDir}, but its data isn't in ${describeStore(location)}.`, [
    "If it's in PostgreSQL, set FIELDBOOK_DATABASE_URL to that database. That setting used to be DATABASE_URL.",
    restoreFix,
  ]);
}

/**
 * Checks that the settings select the store that the data directory's team uses, if it has a team. This only reads.
 *
 * @param hasAccounts Whether a server with accounts is about to start.
 * @throws SettingsError that names the fix, or StoreError if the store can't be read.
 */
export async function assertTeamStore(location: StoreLocation, hasAccounts = false): Promise<void> {
  const record = readStoreRecord(location.dataDir);
  await (record === undefined ? assertUnrecordedStore(location, hasAccounts) : assertRecordedStore(location, record));
}
