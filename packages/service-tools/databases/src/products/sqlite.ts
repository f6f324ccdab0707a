import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { setImmediate as yieldToOthers } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { Session, Setting } from "../isolation/sql.ts";
import type { Product } from "../product.ts";
import { getErrorMessage, Rejected } from "../recorder.ts";
import { slugify } from "../report/report.ts";

const sharedCache = "shared cache, read_uncommitted";
const wal = ["pragma journal_mode = wal"];
const settings: readonly Setting[] = [
  { name: sharedCache, setup: ["pragma read_uncommitted = on"], begin: ["begin"] },
  { name: "rollback journal", isDefault: true, begin: ["begin"] },
  { name: "WAL", setup: wal, begin: ["begin"] },
  { name: "WAL, begin immediate", setup: wal, begin: ["begin immediate"] },
];

/** SQLITE_BUSY and SQLITE_LOCKED, including their extended codes. */
const isBusy = (error: unknown): boolean => [5, 6].includes(((error as { errcode?: number }).errcode ?? 0) & 0xff);

/**
 * SQLite's busy timeout would block the thread that all sessions share. Instead, a session that SQLite reports as busy
 * retries whenever another session finishes a statement.
 */
function openSession(database: DatabaseSync, progress: EventEmitter, setting: Setting): Session {
  let isBlocked = false;
  let isInTransaction = false;
  let hasRead = false;
  let isClosed = false;
  const unblock = (): void => void (isBlocked = false);
  progress.on("statement", unblock);
  return {
    async query(sql) {
      for (await yieldToOthers(); ; await once(progress, "statement")) {
        try {
          const rows = database.prepare(sql).all();
          isInTransaction = sql.startsWith("begin") || (isInTransaction && !["commit", "rollback"].includes(sql));
          hasRead = isInTransaction && (hasRead || sql.startsWith("select"));
          progress.emit("statement");
          return rows;
        } catch (error) {
          if (!isBusy(error)) throw error;
          // SQLite doesn't let a reader wait to become a writer either, because that could deadlock.
          if (hasRead && sql !== "commit" && setting.name !== sharedCache) throw new Rejected(getErrorMessage(error));
          isBlocked = true;
        }
      }
    },
    isBlocked: () => Promise.resolve(isBlocked),
    close() {
      if (!isClosed) database.close();
      isClosed = true;
      progress.off("statement", unblock).emit("statement");
    },
  };
}

export const sqlite: Product = {
  id: "sqlite",
  title: "SQLite",
  client: "node:sqlite",
  async isolation(sandbox) {
    const { DatabaseSync: Database } = await import("node:sqlite");
    const progress = new EventEmitter().setMaxListeners(0);
    const directory = sandbox.directory;
    return {
      version: process.versions["sqlite"]!,
      settings,
      connect(setting) {
        const file = pathToFileURL(join(directory, slugify(setting.name))).href;
        const database = new Database(setting.name === sharedCache ? `${file}?cache=shared` : file);
        for (const statement of ["pragma synchronous = off", ...(setting.setup ?? [])]) database.exec(statement);
        return Promise.resolve(openSession(database, progress, setting));
      },
    };
  },
};
