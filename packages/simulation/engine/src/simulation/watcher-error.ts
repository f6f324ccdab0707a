/** Wraps an exception from a watcher, which is a bug in the watcher rather than a violation. */
export class WatcherError extends Error {
  override readonly name = "WatcherError";
  /** The watcher's index. */
  readonly watcher: number;

  constructor(watcher: number, cause: unknown) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
    this.watcher = watcher;
  }
}
