/** Keeps a server without accounts away from a team's data, where every local user would be an owner. */
import { join } from "node:path";
import { createSettingReader, readSettings, SettingsError } from "./settings.ts";
import type { Environment, Settings } from "./settings.ts";
import { findStore, hasSqliteFile, isUnrecordedTeam, isUsedByServe } from "./team-store.ts";

export const useSqliteIn = (dir: string, environment: Environment): Environment => ({
  ...environment,
  FIELDBOOK_DATA: dir,
  FIELDBOOK_DATABASE_URL: undefined,
  FIELDBOOK_DATABASE_URL_FILE: undefined,
});

/** Explains why a server without accounts won't show this database, and the ways to continue. */
export function describeTeamData({ dataDir, databaseUrl }: Settings): string {
  const location = databaseUrl === undefined ? `The database in ${dataDir}` : "The database at FIELDBOOK_DATABASE_URL";
  const withoutSignIn = isUsedByServe(dataDir)
    ? "run fieldbook serve with FIELDBOOK_ACCOUNTS=off"
    : "set FIELDBOOK_ACCOUNTS=off";
  return [
    `${location} has a team's accounts, so its threads are private, but this server has no sign-in.`,
    "  To require sign-in, run fieldbook serve, or set FIELDBOOK_ACCOUNTS=on.",
    `  To keep your own comments separately, ${databaseUrl === undefined ? "" : "unset FIELDBOOK_DATABASE_URL and "}set FIELDBOOK_DATA=${join(dataDir, "personal")}.`,
    `  If the team has stopped using accounts, ${withoutSignIn}. Anyone on this machine can then read and change its threads.`,
  ].join("\n");
}

/**
 * Returns the settings for a server that may have no accounts. This doesn't migrate any data.
 *
 * `fieldbook serve` and `fieldbook open` share the default directory, so `open` keeps its comments in `personal` there.
 * A `personal` database that already has content stays in use too. Otherwise, a second database would look as if the
 * team's threads were lost, so this stops.
 *
 * @param write Receives a notice if there are two databases.
 * @throws SettingsError if the server would show a team's threads without sign-in.
 */
export async function chooseLocalData(environment: Environment, write: (line: string) => void): Promise<Environment> {
  const readSetting = createSettingReader(environment);
  const accounts = readSetting("FIELDBOOK_ACCOUNTS");
  if (accounts === "on") return environment;
  const settings = readSettings(environment);
  const { dataDir, databaseUrl } = settings;
  const personalDir = join(dataDir, "personal");
  const hasPersonalContent = (await findStore({ dataDir: personalDir }))?.hasContent === true;
  const usePersonal = (): Environment => {
    write(`Using your own comments in ${personalDir}. The team's comments only appear under fieldbook serve.\n`);
    return useSqliteIn(personalDir, environment);
  };
  const isDefaultDir = readSetting("FIELDBOOK_DATA") === undefined;
  // After an upgrade, a team without a SQLite file may have lost its setting, which the caller's check reports.
  const isTeamFound = !isUnrecordedTeam(dataDir) || hasSqliteFile(dataDir);
  const prefersPersonal = (isDefaultDir && isTeamFound) || hasPersonalContent;
  // This comes first, so that the database of a running team server isn't even opened.
  if (databaseUrl === undefined && isUsedByServe(dataDir) && prefersPersonal) return usePersonal();
  // `off` is also the default, so it doesn't show that a team gave up the accounts that `serve` turns on.
  const hasDroppedAccounts = accounts === "off" && !isUsedByServe(dataDir);
  const hasTeam = !hasDroppedAccounts && (await findStore(settings))?.hasAccounts === true;
  if (databaseUrl === undefined && hasTeam && hasPersonalContent) return usePersonal();
  const notice = `Comments that you made earlier are in ${personalDir}. To open them, set FIELDBOOK_DATA to that directory, without FIELDBOOK_DATABASE_URL.`;
  if (hasTeam) throw new SettingsError(describeTeamData(settings) + (hasPersonalContent ? `\n${notice}` : ""));
  if (hasPersonalContent) write(`${notice}\n`);
  return hasDroppedAccounts ? environment : { ...environment, FIELDBOOK_ACCOUNTS: undefined };
}
