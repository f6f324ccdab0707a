import type { Store, StoreSettings } from "@fieldbook/server";
import type { Environment } from "../../command-line.ts";
import { assertServerNode } from "../../requirements.ts";
import { formatTable } from "../../table.ts";
import type { Terminal } from "../../terminal.ts";
import { isUserError, UserError } from "../../terminal.ts";

/* Helpers shared by the `fieldbook data` commands. */

/** Loaded lazily, so that other commands start faster. */
export async function loadServer() {
  assertServerNode("Reading server data");
  return import("@fieldbook/server");
}

/** File modes for exports, which contain private threads. */
export const ownerOnly = { file: 0o600, dir: 0o700 };

/** Converts file system and SQLite errors into one-line user errors. */
export async function withUserErrors<Value>(work: () => Promise<Value>): Promise<Value> {
  try {
    return await work();
  } catch (error) {
    if (isUserError(error)) throw error;
    const { code, path } = error as NodeJS.ErrnoException;
    if (code !== undefined && path !== undefined) throw new UserError(`Can't read or write ${path} (${code}).`);
    if (code === "ERR_SQLITE_ERROR") {
      const reason = (error as Error).message;
      throw new UserError(
        `SQLite can't read the data (${reason}). Restore the latest good backup into an empty directory.`,
      );
    }
    if (code === "EISDIR") throw new UserError("Expected a file, but this is a directory.");
    throw error;
  }
}

/** Reads the server's settings, with migrations disabled because an older server may be running. */
export async function loadStoreSettings(environment: Environment): Promise<StoreSettings> {
  const { readSettings } = await loadServer();
  return { ...readSettings(environment), upgrades: false };
}

/** The same, for a command that sets up a database. It can share one with other tables, after a warning. */
export const loadTargetSettings = async (environment: Environment, terminal: Terminal): Promise<StoreSettings> => ({
  ...(await loadStoreSettings(environment)),
  onWarning: (text) => terminal.err(`${text}\n`),
});

/** Opening a store creates its tables, which a command that only needs existing data must not do to someone else's. */
async function rejectOtherDatabase({ databaseUrl }: StoreSettings): Promise<void> {
  if (databaseUrl === undefined) return;
  const { inspectDatabase, withoutPassword } = await import("@fieldbook/server/internal");
  if ((await inspectDatabase(databaseUrl)).owner !== "another application") return;
  throw new UserError(
    `The database in FIELDBOOK_DATABASE_URL (${withoutPassword(databaseUrl)}) has another application's tables, and no Fieldbook data. Set it to Fieldbook's database, or unset it to use SQLite.`,
  );
}

/**
 * Opens a store for the duration of `use`.
 * @throws UserError
 */
export async function withStoreAt<Value>(
  settings: StoreSettings,
  use: (store: Store) => Promise<Value>,
): Promise<Value> {
  return withUserErrors(async () => {
    const { openFieldbookStore, refuseWithoutData } = await loadServer();
    refuseWithoutData(settings);
    const store = await openFieldbookStore(settings);
    try {
      return await use(store);
    } finally {
      await store.close();
    }
  });
}

/**
 * Opens the configured store for the duration of `use`, unless the database is another application's.
 * @throws UserError
 */
export async function withStore<Value>(
  environment: Environment,
  use: (store: Store) => Promise<Value>,
): Promise<Value> {
  const settings = await loadStoreSettings(environment);
  await rejectOtherDatabase(settings);
  return withStoreAt(settings, use);
}

export const formatCounts = (counts: ReadonlyMap<string, number>): string => {
  const rows = [...counts].map(([name, count]) => [name, String(count)]);
  return `${formatTable(["Table", "Rows"], rows).join("\n")}\n`;
};
