import { watchSources } from "@fieldbook/site/builder";
import { statSync } from "node:fs";
import { setTimeout as wait } from "node:timers/promises";
import { listEditionDirs } from "../../edition-dirs.ts";

/** Tracks the changes to an edition and its bases. */
export class EditionWatcher {
  readonly #edition: string | undefined;
  readonly #quietMs: number;
  #hasChanged = false;
  #watched = "";
  #stopWatching = (): void => {};

  /** @param quietMs A pull changes many files, so wait until none has changed for this long. */
  constructor(edition: string | undefined, quietMs = 1_000) {
    this.#edition = edition;
    this.#quietMs = quietMs;
    this.#followDirs();
  }

  /**
   * Waits for changes since the last call, and then for them to end. Returns false if the signal aborts first.
   *
   * @param timeoutMs How long to wait before returning true without a change.
   */
  async waitForChange(signal: AbortSignal, timeoutMs = Infinity): Promise<boolean> {
    const deadline = performance.now() + timeoutMs;
    let isPending = false;
    while (!signal.aborted) {
      const isChanging = this.#followDirs() || this.#hasChanged;
      this.#hasChanged = false;
      if ((isPending || performance.now() >= deadline) && !isChanging) return true;
      isPending = isChanging;
      await wait(this.#quietMs);
    }
    return false;
  }

  /** Whether anything has changed since `waitForChange` last returned. */
  get hasChanged(): boolean {
    return this.#hasChanged;
  }

  close(): void {
    this.#stopWatching();
  }

  /** A deploy can replace the whole directory, and an edit can name another base. Returns whether either happened. */
  #followDirs(): boolean {
    const dirs = listEditionDirs(this.#edition);
    const identify = (dir: string): string => {
      const stats = statSync(dir, { throwIfNoEntry: false });
      return `${stats?.ino} ${stats?.birthtimeMs}`;
    };
    const watched = dirs.map(identify).join();
    if (watched === this.#watched) return false;
    this.#watched = watched;
    this.#stopWatching();
    this.#stopWatching = watchSources(dirs, () => (this.#hasChanged = true));
    return true;
  }
}
