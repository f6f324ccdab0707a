// A clock that only runs while the service has nothing to do, so that a slow machine can't change a verdict.
import { setImmediate, setTimeout } from "node:timers/promises";
import { NoVerdict } from "../backend.ts";
import type { Link } from "./proxy/link.ts";
import type { Wire } from "./proxy/wire.ts";
import type { LockWait, Store } from "./sandbox.ts";
import { Threads } from "./threads.ts";

/** Idle time since a wait began. */
interface Elapsed {
  idleMs: number;
  /** The part of it since the last call or reply that wasn't background work. */
  quietMs: number;
}

interface Waiter extends Elapsed {
  check(elapsed: Elapsed): boolean;
  resolve(): void;
}

interface Sources {
  readonly wire: Pick<Wire, "links" | "activity">;
  readonly stores: readonly Pick<Store, "listLockWaits">[];
  /** Returns `undefined` while a process is starting or dying. */
  listPids(): readonly number[] | undefined;
  onFailure(error: unknown): void;
}

const [minTickMs, maxTickMs] = [5, 50];
/** Runtimes wake up for their own timers, so a tick may have this much CPU time per millisecond. */
const maxIdleLoad = 0.2;
const maxBusyMs = 180_000;

export class IdleClock {
  /** The sessions that were waiting for a lock at the last tick. Their database has nothing to do either. */
  lockWaits: readonly LockWait[] = [];
  readonly #sources: Sources;
  readonly #threads = new Threads();
  readonly #waiters = new Set<Waiter>();
  #isRunning = false;
  #idleTicks = 0;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /** Resolves once `check` holds. It's called after each tick. */
  until(check: Waiter["check"]): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#waiters.add({ check, resolve, idleMs: 0, quietMs: 0 });
    this.#idleTicks = 0;
    if (!this.#isRunning) this.#run().catch(this.#sources.onFailure);
    return promise;
  }

  /** Waits until the service has reacted to everything that it was sent. */
  untilStill(): Promise<void> {
    return this.until(({ quietMs }) => quietMs >= 2 * minTickMs);
  }

  /** Drops every wait. Their promises never settle, which stops the script that made them. */
  clear(): void {
    this.#waiters.clear();
  }

  async #run(): Promise<void> {
    const { wire } = this.#sources;
    let [wasAsleep, busyMs] = [false, 0];
    this.#isRunning = true;
    try {
      while (this.#waiters.size > 0) {
        const [waiters, { activity }] = [[...this.#waiters], wire];
        // Ticks grow while nothing changes, to save CPU.
        const tickMs = Math.min(
          maxTickMs,
          minTickMs * (1 + Math.floor((this.#idleTicks + 2) / 4) + Math.floor(busyMs / 100)),
        );
        await setTimeout(tickMs);
        const isAsleep = await this.#isAsleep(tickMs, activity);
        // A tick counts for its nominal length, so a stall in the probe adds nothing.
        const idleMs = isAsleep && wasAsleep && activity === wire.activity ? tickMs : 0;
        wasAsleep = isAsleep;
        this.#idleTicks = idleMs > 0 ? this.#idleTicks + 1 : 0;
        busyMs = idleMs > 0 ? 0 : busyMs + tickMs;
        if (busyMs > maxBusyMs)
          throw new NoVerdict(`the service was never idle for ${maxBusyMs / 1000} s. Look for a loop, or a busy job.`);
        for (const waiter of waiters) {
          waiter.idleMs += idleMs;
          waiter.quietMs = activity === wire.activity ? waiter.quietMs + idleMs : 0;
          if (this.#waiters.has(waiter) && waiter.check(waiter) && this.#waiters.delete(waiter)) waiter.resolve();
        }
      }
    } finally {
      this.#isRunning = false;
    }
  }

  async #isAsleep(tickMs: number, activity: number): Promise<boolean> {
    const { wire, stores, listPids } = this.#sources;
    const isOwed = ({ state, session }: Link): boolean =>
      state === "waiting" && !this.lockWaits.some((wait) => wait.session === session);
    this.lockWaits = [];
    if (activity === wire.activity && wire.links.values().some((link) => isOwed(link) && link.pending))
      this.lockWaits = (await Promise.all(stores.map((store) => store.listLockWaits()))).flat();
    const pids = wire.links.values().some(isOwed) ? undefined : listPids();
    if (pids === undefined) return false;
    if (this.#threads.measureMs(pids) > tickMs * maxIdleLoad) return false;
    // Reads whatever the service sent before it went to sleep.
    await setImmediate();
    return !wire.links.values().some(isOwed);
  }
}
