import type { Dispute } from "@fieldbook/content/discussion";
import type { EngineIdentity } from "@fieldbook/lab";
import type { Kysely, Transaction } from "kysely";
import * as v from "valibot";
import type { Store } from "../data/store.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { getCounterexampleDatabase } from "./counterexample-tables.ts";
import type { CounterexampleTables } from "./counterexample-tables.ts";
import { ReplayerBusyError } from "./replayer.ts";
import { submittedRunSchema, InvalidRunError } from "./submitted-run.ts";
import type { SubmittedRun, ReplayedRun } from "./submitted-run.ts";

/** Replays runs, either in a server worker thread or in the CLI's process. */
export interface RunReplayer {
  /** @throws InvalidRunError or ReplayerBusyError. */
  replay(run: SubmittedRun): Promise<ReplayedRun>;
}

/** Manages submitted counterexamples. Each is replayed on submission and whenever the handbook is republished. */
export class Counterexamples {
  readonly #store: Store;
  readonly #db: Kysely<CounterexampleTables>;
  readonly #replayer: RunReplayer;

  constructor(store: Store, replayer: RunReplayer) {
    this.#store = store;
    this.#db = getCounterexampleDatabase(store);
    this.#replayer = replayer;
  }

  /**
   * Replays a newly submitted run.
   *
   * @throws ThreadError if the run is missing, can't be replayed, or contradicts nothing.
   */
  async validate(run: unknown): Promise<ReplayedRun> {
    if (run === undefined || run === null) {
      const hint = "Post it from the run's results, or post a correction or question instead.";
      throw new ThreadError("invalid", `A counterexample needs a run that others can reproduce. ${hint}`, "run");
    }
    const parsed = v.safeParse(submittedRunSchema, run);
    if (!parsed.success) {
      const [issue] = parsed.issues;
      const path = v.getDotPath(issue);
      throw new ThreadError("invalid", issue.message, path === null ? "run" : `run.${path}`);
    }
    try {
      const replayed = await this.#replayer.replay(parsed.output);
      if (replayed.contradicts) return replayed;
      throw new ThreadError("invalid", `The replayed run doesn't contradict anything. ${replayed.message}`, "run");
    } catch (error) {
      if (error instanceof InvalidRunError) throw new ThreadError("invalid", error.message, "run");
      if (error instanceof ReplayerBusyError) throw new ThreadError("busy", error.message);
      throw error;
    }
  }

  /** Stores a replay result, in the transaction that creates the thread. */
  async add(tx: Kysely<unknown>, threadId: string, replayed: ReplayedRun): Promise<void> {
    const { claim, system } = replayed;
    await (tx as unknown as Transaction<CounterexampleTables>)
      .insertInto("counterexample")
      .values({ thread_id: threadId, claim, system, ...this.#toColumns(replayed) })
      .execute();
  }

  #toColumns({ contradicts, message, traceHash, engine }: ReplayedRun) {
    return {
      reproduced: contradicts ? 1 : 0,
      says: message,
      trace_hash: traceHash,
      engine_version: engine.version,
      engine: engine.digest,
      replayed_at: this.#store.now(),
    };
  }

  /** Returns a thread's dispute, even if it's settled. */
  async findDispute(threadId: string): Promise<Dispute | undefined> {
    return (await this.#read(threadId))[0];
  }

  /** Lists open disputes, oldest first. */
  async disputes(): Promise<readonly Dispute[]> {
    return this.#read();
  }

  /** @param threadId Selects one thread in any state. Default: all open threads. */
  async #read(threadId?: string): Promise<readonly Dispute[]> {
    const rows = await this.#db
      .selectFrom("counterexample")
      .innerJoin("thread", "thread.id", "counterexample.thread_id")
      .select(["claim", "system", "thread_id", "thread.created_at", "says as message", "reproduced", "engine"])
      .where((where) =>
        threadId === undefined ? where("thread.state", "=", "open") : where("thread_id", "=", threadId),
      )
      .orderBy("thread.created_at")
      .orderBy("thread.id")
      .execute();
    return rows.map((row) => ({
      claim: row.claim,
      system: row.system,
      threadId: row.thread_id,
      since: row.created_at,
      message: row.message,
      reproduced: row.reproduced === 1,
      engine: row.engine,
    }));
  }

  /**
   * Replays open disputes.
   *
   * @param claims The claims to cover. Default: all.
   * @returns The number replayed, and the number that no longer reproduce.
   */
  async replayAll(
    claims?: readonly string[],
  ): Promise<{ readonly replayed: number; readonly noLongerReproduced: number }> {
    const rows = await this.#db
      .selectFrom("counterexample")
      .innerJoin("thread", "thread.id", "counterexample.thread_id")
      .select(["thread_id", "thread.run"])
      .where("thread.state", "=", "open")
      .$if(claims !== undefined, (query) => query.where("claim", "in", claims!))
      .execute();
    let noLongerReproduced = 0;
    for (const { thread_id, run } of rows) {
      const columns = await this.#replayStored(JSON.parse(run ?? "null"));
      if (columns.reproduced === 0) noLongerReproduced += 1;
      await this.#db.updateTable("counterexample").set(columns).where("thread_id", "=", thread_id).execute();
    }
    return { replayed: rows.length, noLongerReproduced };
  }

  async #replayStored(run: unknown) {
    try {
      const replayed = await this.#replayer.replay(v.parse(submittedRunSchema, run));
      // The claim may have been renamed since the run was posted.
      return { ...this.#toColumns(replayed), claim: replayed.claim };
    } catch (error) {
      if (!(error instanceof InvalidRunError)) throw error;
      // The claim, a parameter, or the system no longer exists.
      const message = `It can no longer be replayed: ${error.message}`;
      return { reproduced: 0, says: message, replayed_at: this.#store.now() };
    }
  }
}

/** Replays the disputes of `claims` in the current thread, using `engine`. */
export async function replayDisputed(
  store: Store,
  engine: EngineIdentity,
  claims: readonly string[],
): Promise<readonly Dispute[]> {
  // Imported lazily because it loads every experiment and system.
  const { replayRun } = await import("./replay-run.ts");
  const counterexamples = new Counterexamples(store, { replay: async (run) => replayRun(run, engine) });
  await counterexamples.replayAll(claims);
  return (await counterexamples.disputes()).filter(({ claim }) => claim !== null && claims.includes(claim));
}
