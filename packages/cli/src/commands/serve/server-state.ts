/** The files that `fieldbook serve` keeps in the `serve` directory next to the database. */
import {
  createSettingReader,
  locateStateFile,
  readSettings,
  readStateFile,
  writeStateFile,
} from "@fieldbook/server/run";
import type { StateEntry } from "@fieldbook/server/run";
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, realpathSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import type { Environment } from "../../command-line.ts";
import { addLines } from "../../files.ts";
import { UserError } from "../../terminal.ts";

export const locateState = (environment: Environment, entry: StateEntry): string =>
  locateStateFile(readSettings(environment).dataDir, entry);

export const readState = (environment: Environment, entry: StateEntry): string | undefined =>
  readStateFile(readSettings(environment).dataDir, entry);

export const writeState = (environment: Environment, entry: StateEntry, value: string): void =>
  writeStateFile(readSettings(environment).dataDir, entry, value);

/** Follows symlinks in the part of a path that exists. */
const toRealPath = (path: string): string =>
  existsSync(path) ? realpathSync(path) : join(toRealPath(dirname(path)), basename(path));

function assertPrivate(dataDir: string, publishedDirs: readonly string[]): void {
  const path = toRealPath(resolve(dataDir));
  const published = publishedDirs.find((dir) => relative(realpathSync(dir), path).split(sep)[0] !== "..");
  const reject = (problem: string): never => {
    throw new UserError(`${dataDir} is inside ${problem}. Set FIELDBOOK_DATA to a directory outside it.`);
  };
  if (published !== undefined) reject(`${published}, so the server's data could be published`);
  if (path.split(sep).includes("node_modules")) reject("node_modules, so an install could delete the server's data");
}

/**
 * Creates the data directory, readable only by this user and ignored by Git.
 *
 * @param publishedDirs The directories that the site's files come from.
 * @throws UserError if the data wouldn't be safe there.
 */
export function createStateDir(environment: Environment, publishedDirs: readonly string[]): void {
  const { dataDir } = readSettings(environment);
  assertPrivate(dataDir, publishedDirs);
  mkdirSync(join(dataDir, "serve"), { recursive: true, mode: 0o700 });
  // The directory may hold other files too, so only ours are listed.
  const file = join(dataDir, ".gitignore");
  if (!existsSync(file)) writeFileSync(file, "/.gitignore\n");
  addLines(file, ["/fieldbook.sqlite*", "/personal/", "/serve/"]);
}

/** Whether two paths name one edition, even through a symlink or in other letter case. The handbook has no path. */
export function isSameEdition(previous: string | undefined, edition: string | undefined): boolean {
  if (previous === undefined || edition === undefined) return previous === edition;
  if (previous === resolve(edition)) return true;
  if (!existsSync(previous) || !existsSync(edition)) return false;
  const [before, now] = [statSync(previous, { bigint: true }), statSync(edition, { bigint: true })];
  return before.dev === now.dev && before.ino === now.ino;
}

/** @throws UserError if two editions would share accounts and comments only because both use the default directory. */
export function assertSameEdition(environment: Environment, edition: string | undefined): void {
  const previous = readState(environment, "edition");
  const isChosen = createSettingReader(environment)("FIELDBOOK_DATA") !== undefined;
  if (isChosen || previous === undefined || isSameEdition(previous, edition)) return;
  const { dataDir } = readSettings(environment);
  throw new UserError(
    `${dataDir} has the accounts and comments of ${previous}. Set FIELDBOOK_DATA to a new directory, or to that one to keep using them.`,
  );
}

/** Fills in the settings that a team server needs. The secret is generated once. */
export function addTeamDefaults(environment: Environment, loopbackUrl: string): Environment {
  const get = createSettingReader(environment);
  const createSecret = (): string => {
    const secret = randomBytes(32).toString("base64");
    writeState(environment, "secret", secret);
    return secret;
  };
  return {
    ...environment,
    FIELDBOOK_ACCOUNTS: get("FIELDBOOK_ACCOUNTS") ?? "on",
    // A line per request would bury the owner's link in a terminal.
    ...(get("FIELDBOOK_URL") === undefined && {
      FIELDBOOK_URL: loopbackUrl,
      FIELDBOOK_LOG: get("FIELDBOOK_LOG") ?? "off",
    }),
    ...(get("FIELDBOOK_SECRET") === undefined && {
      FIELDBOOK_SECRET: readState(environment, "secret") ?? createSecret(),
    }),
  };
}

const sqliteBusy = 5;

/**
 * Keeps a second server from replacing this one's site. Unlike a PID file, SQLite's lock ends with its process.
 *
 * @returns A function that releases the lock.
 */
export function lockState(environment: Environment): () => void {
  const lock = new (process.getBuiltinModule("node:sqlite").DatabaseSync)(locateState(environment, "lock"));
  try {
    lock.exec("pragma journal_mode = memory; begin exclusive");
  } catch (error) {
    lock.close();
    if ((error as { errcode?: number }).errcode !== sqliteBusy) throw error;
    const { dataDir } = readSettings(environment);
    throw new UserError(`Another server is using ${dataDir}. Stop it, or set FIELDBOOK_DATA to a new directory.`);
  }
  return () => lock.close();
}
