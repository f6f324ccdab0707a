// Starts and stops the lanes of one run.
import type { ProgressListener, Result } from "../types.ts";
import type { Lane } from "./lane.ts";

export interface Failure {
  readonly failure: Result;
}

export interface SurveySummary {
  /** The tables that each request changed, up to the first that failed. */
  readonly tables: readonly (readonly string[])[];
  /** Whether the service did nothing during any of the survey's waits. */
  readonly isQuiet: boolean;
}

/** A lane that has yet to be set up. */
export interface Recruit extends Lane {
  /** Starts the servers and the service. */
  start(): Promise<Failure | undefined>;
  /** A brief survey skips the waits for late and background work, so it's only valid for a quiet service. */
  survey(isBrief: boolean): Promise<Failure | SurveySummary>;
  /** Its pending calls never settle. */
  close(): Promise<void>;
}

export class LanePool {
  readonly #create: (onProgress?: ProgressListener) => Recruit;
  readonly #lanes: Recruit[] = [];
  /** The starts that are waiting for a free slot. */
  readonly #queue: (() => void)[] = [];
  #freeSlots: number;
  #isClosed = false;

  /** @param maxStarting How many may be starting at once. Startup is CPU-bound, so more would only delay the first case. */
  constructor(create: (onProgress?: ProgressListener) => Recruit, maxStarting: number) {
    this.#create = create;
    this.#freeSlots = maxStarting;
  }

  /** Starts a lane once there's a free slot. After `close`, it never settles. */
  start(onProgress?: ProgressListener): Promise<[Recruit, Failure | undefined]> {
    return new Promise((resolve) => {
      this.#queue.push(() => resolve(this.#startNow(onProgress)));
      this.#startQueued();
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#lanes.map((lane) => lane.close()));
  }

  #startQueued(): void {
    while (this.#queue.length > 0 && this.#freeSlots > 0 && !this.#isClosed) this.#queue.shift()!();
  }

  async #startNow(onProgress?: ProgressListener): Promise<[Recruit, Failure | undefined]> {
    const lane = this.#create(onProgress);
    this.#lanes.push(lane);
    this.#freeSlots--;
    const failure = await lane.start();
    this.#freeSlots++;
    // After a failure, the next start would probably fail too.
    if (failure === undefined) this.#startQueued();
    return [lane, failure];
  }
}
