import { closeSync, openSync, readSync } from "node:fs";

const isGone = (error: unknown): boolean => ["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code ?? "");

const buffer = Buffer.alloc(65_536);

/** Watches a PostgreSQL backend in `/proc`. The files stay open, because every message reads them several times. */
export class BackendMonitor {
  readonly #pid: number;
  readonly #files = new Map<string, number>();
  #isClosed = false;

  constructor(pid: number) {
    this.#pid = pid;
  }

  /**
   * Returns `undefined` while the backend is working. Once it's waiting in epoll, stopped, or gone, it returns a mark
   * that changes whenever the backend runs.
   */
  readIdleMark(): string | undefined {
    if (this.#isClosed) return "gone";
    try {
      const status = this.#read("status");
      const state = /^State:\t(.)/m.exec(status)?.[1];
      if (state === "Z") return "gone";
      if (state === "T") return "stopped";
      const isWaiting = state === "S" && /^(232|281) /.test(this.#read("syscall"));
      return isWaiting ? status.slice(status.indexOf("voluntary_ctxt_switches")) : undefined;
    } catch (error) {
      if (isGone(error)) return "gone";
      // An exiting process's files briefly belong to root.
      if ((error as NodeJS.ErrnoException).code === "EACCES") return undefined;
      throw error;
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const file of this.#files.values()) closeSync(file);
    this.#files.clear();
  }

  #read(name: string): string {
    if (!this.#files.has(name)) this.#files.set(name, openSync(`/proc/${this.#pid}/${name}`, "r"));
    return buffer.toString("latin1", 0, readSync(this.#files.get(name)!, buffer, 0, buffer.length, 0));
  }
}

export function signalBackend(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if (!isGone(error)) throw error;
  }
}
