// Starts and stops the runners of one run.
import type { ProgressListener, Result } from "../types.ts";
import type { Runner } from "./runner.ts";

export interface Failure {
  readonly failure: Result;
}

export interface FirstPassSummary {
  /** The tables that each request changed, up to the first that failed. */
  readonly tables: readonly (readonly string[])[];
  /** Whether the service did nothing during any of the first pass's waits. */
  readonly isQuiet: boolean;
}

/** A runner that has yet to be set up. */
export interface PooledRunner extends Runner {
  /** Starts the servers and the service. */
  start(): Promise<Failure | undefined>;
  /** A brief first pass skips the waits for late and background work, so it's only valid for a quiet service. */
  runFirstPass(isBrief: boolean): Promise<Failure | FirstPassSummary>;
  /** Its pending calls never settle. */
  close(): Promise<void>;
}

export class RunnerPool {
  readonly #create: (onProgress?: ProgressListener) => PooledRunner;
  readonly #runners: PooledRunner[] = [];
  /** The starts that are waiting for a free slot. */
  readonly #queue: (() => void)[] = [];
  #freeSlots: number;
  #isClosed = false;

  /** @param maxStarting How many may be starting at once. Startup is CPU-bound, so more would only delay the first case. */
  constructor(create: (onProgress?: ProgressListener) => PooledRunner, maxStarting: number) {
    this.#create = create;
    this.#freeSlots = maxStarting;
  }

  /** Starts a runner once there's a free slot. After `close`, it never settles. */
  start(onProgress?: ProgressListener): Promise<[PooledRunner, Failure | undefined]> {
    return new Promise((resolve) => {
      this.#queue.push(() => resolve(this.#startNow(onProgress)));
      this.#startQueued();
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#runners.map((runner) => runner.close()));
  }

  #startQueued(): void {
    while (this.#queue.length > 0 && this.#freeSlots > 0 && !this.#isClosed) this.#queue.shift()!();
  }

  async #startNow(onProgress?: ProgressListener): Promise<[PooledRunner, Failure | undefined]> {
    const runner = this.#create(onProgress);
    this.#runners.push(runner);
    this.#freeSlots--;
    const failure = await runner.start();
    this.#freeSlots++;
    // After a failure, the next start would probably fail too.
    if (failure === undefined) this.#startQueued();
    return [runner, failure];
  }
}
