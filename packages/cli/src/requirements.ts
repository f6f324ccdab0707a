import { isPackaged } from "@fieldbook/installation";
import { UserError } from "./terminal.ts";

/**
 * Stops a command that edits Fieldbook's own book from writing into the installed package.
 *
 * @param alternative How to do the same for an edition.
 */
export function assertClone(command: string, alternative: string): void {
  if (!isPackaged) return;
  throw new UserError(
    `\`${command}\` changes Fieldbook's own book, so it needs a clone of the repository. For an edition, ${alternative}.`,
  );
}

/** Call this before opening the server's storage, which needs a recent `node:sqlite`. */
export function assertServerNode(feature: string): void {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) < 24)
    throw new UserError(`${feature} needs Node 24 or later, but this is Node ${node}.`);
}

const isOlder = (version: string, minimum: string): boolean =>
  version.localeCompare(minimum, "en", { numeric: true }) < 0;

/**
 * Returns an explanation if SQLite can corrupt a database that two processes have open: https://sqlite.org/wal.html#the_wal_reset_bug
 * A distribution's Node can use an older SQLite than the official build, so this checks both versions.
 */
export function findSqliteBug(
  { node, sqlite = "" }: { readonly node: string; readonly sqlite?: string | undefined } = process.versions,
): string | undefined {
  // `assertServerNode` reports a Node that's too old to open the data at all.
  if (isOlder(node, "24") || !(isOlder(node, "24.15.0") || isOlder(sqlite, "3.51.3"))) return undefined;
  return `Node ${node} has SQLite ${sqlite}, which can corrupt data that two processes have open. Upgrade to an official build of Node 24.15 or later.`;
}
