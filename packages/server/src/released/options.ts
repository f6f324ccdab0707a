/** Entry point functions that also accept and return their settings' released names. */
import * as backup from "../data/backup.ts";
import type { Store, StoreSettings as CurrentStoreSettings } from "../data/store.ts";
import { openFieldbookStore as openCurrent } from "../open-fieldbook-store.ts";
import { readSettings as readCurrent } from "../settings.ts";
import type { Environment, Settings as CurrentSettings } from "../settings.ts";

interface ReleasedNames {
  /** @deprecated Use `dataDir`. */
  readonly dataFolder: string;
  /** @deprecated Use `queryTimeoutMs`. */
  readonly answersWithinMs?: number;
}

export type StoreSettings =
  | (CurrentStoreSettings & Partial<ReleasedNames>)
  | (Omit<CurrentStoreSettings, "dataDir"> & ReleasedNames);

export interface Settings extends CurrentSettings, Partial<ReleasedNames> {
  /** @deprecated Use `readinessDir`. */
  readonly readinessFolder?: string;
}

type StoreOpener = (settings: CurrentStoreSettings & ReleasedNames) => Promise<Store>;

function toCurrent({ dataFolder, answersWithinMs, ...rest }: StoreSettings): CurrentStoreSettings {
  const settings = rest as CurrentStoreSettings;
  return {
    ...settings,
    dataDir: dataFolder ?? settings.dataDir,
    queryTimeoutMs: answersWithinMs ?? settings.queryTimeoutMs,
  };
}

/** The added names aren't enumerable, so `{ ...settings, dataDir }` can't carry a stale `dataFolder` along. */
const addReleasedNames = <Current extends CurrentStoreSettings & { readonly readinessDir?: string }>(
  settings: Current,
): Current & ReleasedNames =>
  Object.defineProperties(
    { ...settings },
    {
      dataFolder: { value: settings.dataDir },
      answersWithinMs: { value: settings.queryTimeoutMs },
      readinessFolder: { value: settings.readinessDir },
    },
  ) as Current & ReleasedNames;

/**
 * Reads the settings from the environment. Empty values count as unset.
 *
 * @throws SettingsError for the first invalid setting.
 */
export const readSettings = (environment: Environment): Settings & ReleasedNames =>
  addReleasedNames(readCurrent(environment));

/** Opens the store and migrates it. */
export const openFieldbookStore = (settings: StoreSettings): Promise<Store> => openCurrent(toCurrent(settings));

/** Whether a database exists. Opening a missing one would create it. */
export const hasData = (settings: StoreSettings): boolean => backup.hasData(toCurrent(settings));

/** @throws StoreError if the data directory has no database. */
export const refuseWithoutData = (settings: StoreSettings): void => backup.refuseWithoutData(toCurrent(settings));

/** Copies all data into an empty store, and returns row counts by table. */
export const move = (from: StoreSettings, to: StoreSettings, open: StoreOpener): Promise<ReadonlyMap<string, number>> =>
  backup.move(toCurrent(from), toCurrent(to), (current) => open(addReleasedNames(current)));
