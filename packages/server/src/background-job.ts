const firstRetryMs = 1_000;
const maxRetryMs = 5 * 60_000;

/**
 * Runs an idempotent task outside any request, one run at a time. A failure, such as a database outage, is reported and
 * retried with backoff.
 */
export class BackgroundJob {
  readonly #task: () => Promise<unknown>;
  readonly #onError: (error: unknown) => void;
  readonly #intervalMs: number | undefined;
  #running = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;
  #failures = 0;
  #isStopped = false;

  /** @param intervalMs The time from a successful run to the next. Default: it isn't repeated. */
  constructor(task: () => Promise<unknown>, onError: (error: unknown) => void, intervalMs?: number) {
    this.#task = task;
    this.#onError = onError;
    this.#intervalMs = intervalMs;
  }

  /** Runs the task once any current run has ended. Resolves after that attempt, even if it failed. */
  run(): Promise<void> {
    return (this.#running = this.#running.then(() => this.#attempt()));
  }

  /** Cancels the next run, and waits for the current one. */
  stop(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    return this.#running;
  }

  async #attempt(): Promise<void> {
    clearTimeout(this.#timer);
    let delayMs = this.#intervalMs;
    try {
      await this.#task();
      this.#failures = 0;
    } catch (error) {
      this.#onError(error);
      delayMs = Math.min(firstRetryMs * 2 ** this.#failures, maxRetryMs);
      this.#failures += 1;
    }
    if (delayMs !== undefined && !this.#isStopped) this.#timer = setTimeout(() => void this.run(), delayMs).unref();
  }
}

/** Starts a `BackgroundJob` now. Returns a function that stops it. */
export function startJob(...args: ConstructorParameters<typeof BackgroundJob>): () => Promise<void> {
  const job = new BackgroundJob(...args);
  void job.run();
  return () => job.stop();
}
