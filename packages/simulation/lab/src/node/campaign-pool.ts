import { availableParallelism } from "node:os";
import type { SystemSettings } from "@fieldbook/engine";
import type { Tally } from "../campaign.ts";
import { chunkSeeds, chunksOf, mergeTallies } from "../campaign.ts";
import type { AnyValues } from "../parameters.ts";
import type { SystemTally } from "../systems/system-campaign.ts";
import { createEmptyTally, mergeSystemTallies } from "../systems/system-campaign.ts";
import { CampaignError, HungRunError, WorkerDiedError } from "./campaign-error.ts";
import { Findings } from "./campaign-findings.ts";
import { runSkippingHungRuns } from "./skip-hung-runs.ts";
import type { CampaignThread } from "./campaign-thread.ts";
import { startThread } from "./campaign-thread.ts";
import type { SystemChunkRequest } from "./chunk-request.ts";
import { noRun, watchForHungRun, explainHang } from "./hung-run.ts";

/** A worker request: a range of seeds for one experiment or system. */
export type ChunkRequest = ExperimentChunk | SystemChunkRequest;

export interface ExperimentChunk {
  readonly kind: "experiment";
  readonly experiment: string;
  readonly values: AnyValues;
  readonly wanted: readonly string[];
  readonly firstSeed: number;
  readonly count: number;
}

export type ChunkReply =
  | { readonly tally: Tally | SystemTally }
  | { readonly error: string; readonly stack: string; readonly isUserError: boolean };

export interface SystemCampaignRequest {
  /** A built-in system's ID, or the path of a file that exports a system. See `loadSystem`. */
  readonly system: string;
  readonly settings: SystemSettings;
  /** The number of seeds. */
  readonly seeds: number;
  /** The first seed. Default: 1. */
  readonly from?: number;
  /** The tally of an earlier campaign to resume from. */
  readonly done?: SystemTally;
  /** The last seed whose run checks handlers for nondeterminism. */
  readonly checked: number;
}

export interface CampaignRequest {
  /** A built-in experiment's ID. */
  readonly experiment: string;
  readonly values: AnyValues;
  readonly wanted: readonly string[];
  readonly seeds: number;
}

/**
 * A pool of worker threads for campaigns. Chunks have fixed boundaries and merge in order, so results don't depend on
 * the thread count.
 */
export class CampaignPool {
  /** Started lazily, because each worker loads every protocol and a short campaign only needs one. */
  readonly #threads: CampaignThread[] = [];
  readonly #idle: CampaignThread[] = [];
  readonly #maxThreads: number;
  readonly #waiting: ((thread: CampaignThread) => void)[] = [];
  readonly #timeout: number;
  #closed = false;

  /**
   * @param threads Default: one per core.
   * @param timeout The timeout for each system run, in ms.
   */
  constructor(threads: number = availableParallelism(), timeout = 30_000) {
    this.#maxThreads = threads;
    this.#timeout = timeout;
  }

  /**
   * @param onProgress Called after each chunk with the number of completed runs.
   * @throws CampaignError if a run is rejected or a worker dies. Internal errors are rethrown.
   */
  async run(request: CampaignRequest, onProgress: (runs: number) => void = () => {}): Promise<Tally> {
    const { seeds, ...rest } = request;
    const runOneChunk = (chunk: Chunk): Promise<Tally> =>
      this.#runChunk<Tally>({ kind: "experiment", ...rest, ...chunk });
    return (await this.#runChunks(seeds, runOneChunk, onProgress)).reduce(mergeTallies);
  }

  /**
   * Runs a system campaign. A hung run counts as a violation. The campaign stops early after `maxHungRuns` hung runs in
   * a row.
   *
   * @param onProgress Called after each chunk with the number of completed runs and their results.
   * @throws CampaignError if a run is rejected or a worker dies. Internal errors are rethrown.
   */
  async runSystem(
    request: SystemCampaignRequest,
    onProgress: (runs: number, findings: Findings) => void = () => {},
  ): Promise<SystemTally> {
    const { seeds, from = 1, done = createEmptyTally(from), ...rest } = request;
    const end = from + seeds;
    const findings = new Findings(mergeSystemTallies(createEmptyTally(from), done));
    let next = from + done.runs;
    const takeChunks = async (): Promise<void> => {
      while (next < end) {
        const chunk = { firstSeed: next, count: Math.min(chunkSeeds, end - next) };
        next += chunk.count;
        const tally = await runSkippingHungRuns<SystemChunkRequest>({ kind: "system", ...rest, ...chunk }, (part) =>
          this.#runChunk<SystemTally>(part),
        );
        if (tally.runs < chunk.count) next = end;
        findings.add(tally);
        onProgress(findings.runs, findings);
      }
    };
    try {
      await Promise.all(Array.from({ length: this.#maxThreads }, takeChunks));
    } catch (error) {
      next = end;
      throw error;
    }
    return findings.joined;
  }

  /** Returns undefined if the pool is full. */
  #startThread(): CampaignThread | undefined {
    if (this.#threads.length === this.#maxThreads) return undefined;
    const thread = startThread();
    this.#threads.push(thread);
    return thread;
  }

  #assertOpen(): void {
    if (this.#closed) throw new CampaignError("The worker threads were closed before the campaign ended.");
  }

  #replace(dead: CampaignThread): CampaignThread {
    const thread = startThread();
    this.#threads[this.#threads.indexOf(dead)] = thread;
    return thread;
  }

  /** Terminates all threads and prevents new ones from starting. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all(this.#threads.map(({ worker }) => worker.terminate()));
  }

  /** Hands chunks to idle threads, and stops at the first error. */
  async #runChunks(
    seeds: number,
    runOneChunk: (chunk: Chunk) => Promise<Tally>,
    onProgress: (runs: number) => void,
  ): Promise<Tally[]> {
    const chunks = chunksOf(seeds);
    const tallies: Tally[] = [];
    let nextChunk = 0;
    let runs = 0;
    const takeChunks = async (): Promise<void> => {
      while (nextChunk < chunks.length) {
        const index = nextChunk;
        nextChunk += 1;
        const tally = await runOneChunk(chunks[index]!);
        tallies[index] = tally;
        runs += tally.runs;
        onProgress(runs);
      }
    };
    try {
      await Promise.all(Array.from({ length: this.#maxThreads }, takeChunks));
    } catch (error) {
      nextChunk = chunks.length;
      throw error;
    }
    return tallies;
  }

  async #runChunk<Result extends Tally | SystemTally>(request: ChunkRequest): Promise<Result> {
    this.#assertOpen();
    const thread =
      this.#idle.pop() ??
      this.#startThread() ??
      (await new Promise<CampaignThread>((resolve) => this.#waiting.push(resolve)));
    let released = thread;
    try {
      this.#assertOpen();
      // The tally's type matches the request's: experiment or system.
      return (await sendToThread(thread, request, this.#timeout)) as Result;
    } catch (error) {
      // A worker survives a rejected run, but a dead worker must be replaced.
      if (error instanceof WorkerDiedError && !this.#closed) released = this.#replace(thread);
      throw error;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#idle.push(released);
      else next(released);
    }
  }
}

interface Chunk {
  readonly firstSeed: number;
  readonly count: number;
}

function sendToThread(
  { worker, run }: CampaignThread,
  request: ChunkRequest,
  timeout: number,
): Promise<Tally | SystemTally> {
  return new Promise((resolve, reject) => {
    Atomics.store(run, 0, noRun);
    const unwatch =
      request.kind === "experiment"
        ? undefined
        : watchForHungRun(run, timeout, (seed) => {
            stop();
            void worker.terminate();
            void explainHang(request, seed, timeout).then((message) => reject(new HungRunError(seed, message)));
          });
    const stop = (): void => {
      unwatch?.();
      worker.off("message", onMessage);
      worker.off("error", onError);
      worker.off("exit", onExit);
    };
    const onMessage = (reply: ChunkReply): void => {
      stop();
      if ("tally" in reply) resolve(reply.tally);
      else if (reply.isUserError) reject(new CampaignError(reply.error));
      else reject(Object.assign(new Error(reply.error), { stack: reply.stack }));
    };
    const onError = (error: unknown): void => {
      stop();
      reject(new WorkerDiedError(`A worker thread died: ${error instanceof Error ? error.message : String(error)}`));
    };
    worker.on("message", onMessage);
    const onExit = (code: number): void => {
      stop();
      reject(new WorkerDiedError(`A worker thread exited with code ${code}.`));
    };
    worker.on("error", onError);
    worker.on("exit", onExit);
    worker.postMessage(request);
  });
}
