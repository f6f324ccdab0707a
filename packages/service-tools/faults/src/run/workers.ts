import { listSockets } from "@fieldbook/processes";
import type { CallRecord } from "../records.ts";

/** Notices a worker that's killed while its call hangs. Gunicorn's sends a 500 as it dies, which looks like a timeout. */
export class WorkerWatch {
  /** Whether processes also exited without a fault, so that an exit proves nothing. */
  readonly isRecycling: boolean;
  readonly #listPids: () => readonly number[];
  /** The processes that ran before the fault. One that's started for a single call is meant to exit. */
  readonly #workers: readonly number[];
  readonly #callers = new Set<number>();

  /** @param beforeControl The service's processes before the fault-free requests. */
  constructor(listPids: () => readonly number[], beforeControl: readonly number[]) {
    this.#listPids = listPids;
    this.#workers = listPids();
    this.isRecycling = beforeControl.some((pid) => !this.#workers.includes(pid));
  }

  /** Records the process that made a call. If the platform can't tell, every process is watched. */
  watch({ clientPort }: CallRecord): void {
    if (this.#workers.length < 2 && !this.isRecycling) return;
    const candidates = this.isRecycling ? this.#listPids() : this.#workers;
    const sockets = listSockets(candidates)?.filter(({ local }) => local.port === clientPort);
    for (const pid of sockets?.map((socket) => socket.pid) ?? candidates) this.#callers.add(pid);
  }

  get isWatching(): boolean {
    return this.#callers.size > 0;
  }

  hasExited(): boolean {
    const running = this.isWatching ? this.#listPids() : [];
    return [...this.#callers].some((pid) => !running.includes(pid));
  }
}
