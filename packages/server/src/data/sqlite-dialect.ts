import { CompiledQuery, SqliteAdapter, SqliteDialect, SqliteDriver } from "kysely";
import type { DatabaseConnection, Driver, SqliteDatabase } from "kysely";
import { open } from "node:fs/promises";
import type { FileHandle } from "node:fs/promises";
import type { DatabaseSync, SQLInputValue } from "node:sqlite";
import { setTimeout } from "node:timers/promises";
import { SharedSync } from "./shared-sync.ts";
import { isBusy } from "./sqlite-busy.ts";
import { StoreError } from "./store-error.ts";

/** How long a transaction waits for the write lock. */
const busyTimeoutMs = 5_000;
const maxCachedStatements = 200;
/** SQLite's busy handler blocks the event loop, so keep it short. Transactions don't use it. */
export const blockingTimeoutMs = 100;
const autocommitPragmas = `pragma synchronous = full; pragma busy_timeout = ${blockingTimeoutMs}`;
const transactionPragmas = "pragma synchronous = normal; pragma busy_timeout = 0";

/**
 * Adapts `node:sqlite` to the better-sqlite3 interface that Kysely expects. Statements are cached, because preparing
 * costs more than running.
 */
function adapt(database: DatabaseSync): SqliteDatabase {
  const cached = new Map<string, ReturnType<SqliteDatabase["prepare"]>>();
  return {
    close: () => {
      cached.clear();
      database.close();
    },
    prepare: (text) => {
      const existing = cached.get(text);
      if (existing !== undefined) return existing;
      const statement = database.prepare(text);
      const toSqlInputs = (parameters: readonly unknown[]): SQLInputValue[] => parameters as SQLInputValue[];
      const adapted = {
        reader: statement.columns().length > 0,
        all: (parameters: readonly unknown[]) => statement.all(...toSqlInputs(parameters)),
        run: (parameters: readonly unknown[]) => statement.run(...toSqlInputs(parameters)),
        iterate: (parameters: readonly unknown[]) => statement.iterate(...toSqlInputs(parameters)),
      };
      if (cached.size >= maxCachedStatements) cached.clear();
      cached.set(text, adapted);
      return adapted;
    },
  };
}

/** Disables Kysely's mutex, because our driver queues access to the single connection. */
class NoMutexAdapter extends SqliteAdapter {
  override get supportsMultipleConnections(): boolean {
    return true;
  }
}

/** A SQLite dialect whose transactions return once the WAL is durable. */
export class SyncingSqliteDialect extends SqliteDialect {
  readonly #database: DatabaseSync;
  readonly #walFile: string;

  /** @param logFile The path of the write-ahead log. */
  constructor(database: DatabaseSync, logFile: string) {
    super({ database: adapt(database) });
    this.#database = database;
    this.#walFile = logFile;
  }

  override createAdapter(): SqliteAdapter {
    return new NoMutexAdapter();
  }

  override createDriver(): Driver {
    return new SyncingSqliteDriver(this.#database, this.#walFile);
  }
}

/**
 * Syncs the WAL asynchronously after each transaction, because SQLite's own sync would block the event loop. The next
 * transaction can start immediately, and waiting transactions share a sync. SQLite still syncs writes made outside a
 * transaction.
 */
class SyncingSqliteDriver extends SqliteDriver {
  readonly #database: DatabaseSync;
  readonly #sync: SharedSync;
  #walHandle: Promise<FileHandle> | undefined;
  /** Resolves when the connection is free. */
  #released: Promise<void> = Promise.resolve();
  #release = (): void => {};
  #isInTransaction = false;
  #lastSync: Promise<void> | undefined;

  constructor(database: DatabaseSync, logFile: string) {
    super({ database: adapt(database) });
    this.#database = database;
    this.#sync = new SharedSync(async () => {
      try {
        // The file isn't replaced while our connection is open.
        this.#walHandle ??= open(logFile, "r+");
        await (await this.#walHandle).datasync();
      } catch (error) {
        crashProcess(logFile, error);
        throw error;
      }
    });
  }

  override async acquireConnection(): Promise<DatabaseConnection> {
    await this.#acquire();
    return super.acquireConnection();
  }

  async #acquire(): Promise<void> {
    const previous = this.#released;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#released = promise;
    await previous;
    this.#release = resolve;
  }

  override async releaseConnection(): Promise<void> {
    const wasInTransaction = this.#isInTransaction;
    this.#isInTransaction = false;
    try {
      if (wasInTransaction) this.#database.exec(autocommitPragmas);
    } finally {
      this.#release();
    }
    if (wasInTransaction) await (this.#lastSync = this.#sync.done());
  }

  /**
   * Takes the write lock up front. A read transaction that upgrades to a write fails immediately with
   * SQLITE_BUSY_SNAPSHOT if another process wrote in between (see SQLite's "Isolation"). The connection is released
   * between attempts, so readers don't wait.
   */
  override async beginTransaction(connection: DatabaseConnection): Promise<void> {
    const deadline = Date.now() + busyTimeoutMs;
    for (;;) {
      // Use `exec`, because a cached prepared statement would apply the pragma only once.
      this.#database.exec(transactionPragmas);
      try {
        await connection.executeQuery(CompiledQuery.raw("begin immediate"));
        this.#isInTransaction = true;
        return;
      } catch (error) {
        this.#database.exec(autocommitPragmas);
        if (!isBusy(error) || Date.now() > deadline) throw error;
      }
      this.#release();
      await setTimeout(2 + Math.random() * 8);
      await this.#acquire();
    }
  }

  /**
   * SQLite rolls back automatically after some errors, such as a full disk. A second rollback would fail and hide the
   * cause.
   */
  override async rollbackTransaction(connection: DatabaseConnection): Promise<void> {
    if (this.#database.isTransaction) await super.rollbackTransaction(connection);
  }

  override async destroy(): Promise<void> {
    // Kysely releases a rolled-back connection in the background. Don't close the WAL before its sync finishes.
    await this.#acquire();
    try {
      await Promise.allSettled([this.#lastSync]);
      await super.destroy();
      await (await this.#walHandle)?.close();
    } finally {
      this.#release();
    }
  }
}

/**
 * Crashes the process, because readers may have seen writes that aren't durable. The next process recovers from disk.
 */
function crashProcess(logFile: string, error: unknown): void {
  const reason = error instanceof Error ? error.message : String(error);
  setImmediate(() => {
    throw new StoreError(
      `Writing to ${logFile} failed (${reason}). None of those writes were acknowledged. Check that the disk works and has free space, then restart.`,
    );
  });
}
