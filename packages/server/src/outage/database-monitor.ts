import { BackgroundJob } from "../background-job.ts";
import type { Store } from "../data/store.ts";
import type { Log } from "../operations/log.ts";

const checkIntervalMs = 2_000;

/** A frozen or partitioned PostgreSQL server returns no error, so a check that takes this long counts as an outage. */
const responseTimeoutMs = 2_000;

/** Checks the database every few seconds, so that requests don't each have to wait for it during an outage. */
export class DatabaseMonitor {
  readonly #job: BackgroundJob;
  readonly #outageListeners = new Set<() => void>();
  #isDown = false;

  /** @param probe Queries the database, and throws if that fails. */
  constructor({ kind }: Pick<Store, "kind">, probe: () => Promise<void>, log: Pick<Log, "print" | "error">) {
    let hasFailed = false;
    const check = async (): Promise<void> => {
      // SQLite has one connection, so a slow check only means that it's waiting for our own transaction.
      const timer = kind === "postgres" ? setTimeout(() => this.#startOutage(), responseTimeoutMs) : undefined;
      try {
        await probe();
        if (hasFailed) log.print("The database is available again.");
        this.#isDown = hasFailed = false;
      } catch (error) {
        if (!hasFailed) log.print(`The database is unavailable, so only the pages are being served. ${String(error)}`);
        hasFailed = true;
        this.#startOutage();
      } finally {
        clearTimeout(timer);
      }
    };
    this.#job = new BackgroundJob(check, log.error, checkIntervalMs);
  }

  /** Whether the latest check failed, or is overdue. */
  get isDown(): boolean {
    return this.#isDown;
  }

  /** Checks now, and from then on at intervals. Resolves once the check has ended or is overdue. */
  async check(): Promise<void> {
    const run = this.#job.run();
    await this.waitFor(() => run);
  }

  /** Runs a query unless the database is down, and stops waiting if it goes down. Returns whether the query finished. */
  async waitFor(query: () => Promise<unknown>): Promise<boolean> {
    if (this.#isDown) return false;
    const outage = Promise.withResolvers<boolean>();
    const listener = (): void => outage.resolve(false);
    this.#outageListeners.add(listener);
    try {
      return await Promise.race([query().then(() => true), outage.promise]);
    } finally {
      this.#outageListeners.delete(listener);
    }
  }

  stop(): Promise<void> {
    return this.#job.stop();
  }

  #startOutage(): void {
    this.#isDown = true;
    for (const listener of this.#outageListeners) listener();
  }
}
