// Runs one search on several runners. A full first pass is mostly waiting, so the extra runners speculate:
//
// 1. The main runner makes the full first pass, which watches for late and background work.
// 2. Meanwhile, each extra runner makes a brief one, assumes that there's no such work, and starts on the cases.
//    Nothing that they find is reported yet.
// 3. If the full pass agrees with theirs, their results count. Otherwise, the results are discarded, and new runners
//    replace them.
// 4. The main runner joins the search, and the clock starts on the sum of the requests' budgets.
import { isDeepStrictEqual } from "node:util";
import type { ProgressListener, Result, SearchPlan } from "../types.ts";
import { TaskList } from "./task-list.ts";
import type { Failure, FirstPassSummary, PooledRunner, RunnerPool } from "./runner-pool.ts";
import { buildOverdueResult } from "./result.ts";
import { Scheduler } from "./scheduler.ts";

/** A longer timer would fire at once. */
const maxTimerMs = 2 ** 31 - 1;
/** The time that steps 1 to 3 get on top of the budgets, so that a stuck service can't hang the run. */
const startupAllowanceMs = 3_600_000;

export class ParallelSearch {
  readonly #plan: SearchPlan;
  readonly #pool: RunnerPool;
  readonly #onProgress: ProgressListener;
  /** The runners from step 2, each with its brief pass once that's done. */
  readonly #speculating = new Map<PooledRunner, FirstPassSummary | undefined>();
  readonly #extraRunnerError = Promise.withResolvers<never>();
  readonly #speculationOver = Promise.withResolvers<void>();
  readonly #notes = new Set<string>();
  #scheduler: Scheduler;
  #fullPass: FirstPassSummary | undefined;

  /** Close the pool after the run, or at any time to stop it. */
  constructor(plan: SearchPlan, pool: RunnerPool, onProgress: ProgressListener) {
    this.#plan = plan;
    this.#pool = pool;
    this.#onProgress = onProgress;
    this.#scheduler = this.#createScheduler();
  }

  async run(jobs: number): Promise<Result> {
    const budgetMs = this.#plan.budgetMs * Math.max(1, this.#scheduler.taskList.requests.length);
    const startupMs = budgetMs + startupAllowanceMs;
    const starting = this.#startMainRunner();
    this.#startExtraRunners(jobs - 1);
    const main = await this.#within(startupMs, starting);
    if (main === "timeout") {
      const reason = `startup and the first pass through the requests didn't finish in ${startupMs / 1000} s.`;
      return buildOverdueResult(new TaskList(this.#plan, false), reason);
    }
    if ("failure" in main) return main.failure;
    this.#scheduler.add(main);
    this.#speculationOver.resolve();
    const result = await this.#within(budgetMs, this.#scheduler.finish());
    if (result !== "timeout") return { ...result, notes: [...result.notes, ...this.#notes] };
    const reason = `the budget ran out for the whole run after ${budgetMs / 1000} s.`;
    return buildOverdueResult(this.#scheduler.taskList, reason);
  }

  /** With `--case`, there's no time limit. */
  #within<Value>(ms: number, work: Promise<Value>): Promise<Value | "timeout"> {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<"timeout">((resolve) => {
      if (this.#plan.only === undefined) timer = setTimeout(resolve, Math.min(ms, maxTimerMs), "timeout").unref();
    });
    return Promise.race([work, timeout, this.#extraRunnerError.promise]).finally(() => clearTimeout(timer));
  }

  #createScheduler(): Scheduler {
    const scheduler: Scheduler = new Scheduler(new TaskList(this.#plan, false), (text, partial) => {
      const isConfirmed = this.#fullPass !== undefined && this.#scheduler === scheduler;
      if (isConfirmed) this.#onProgress(text, partial);
    });
    return scheduler;
  }

  #contradictsFullPass(brief: FirstPassSummary | undefined): boolean {
    return (
      brief !== undefined && this.#fullPass !== undefined && !isDeepStrictEqual(brief.tables, this.#fullPass.tables)
    );
  }

  /** Steps 1 and 3. */
  async #startMainRunner(): Promise<PooledRunner | Failure> {
    const [runner, failure] = await this.#pool.start(this.#onProgress);
    const pass = failure ?? (await runner.runFirstPass(false));
    if ("failure" in pass) return pass;
    this.#fullPass = pass;
    if (!pass.isQuiet || this.#speculating.values().some((brief) => this.#contradictsFullPass(brief))) {
      this.#scheduler = this.#createScheduler();
      await Promise.all(this.#speculating.keys().map((other) => other.close()));
      this.#startExtraRunners(this.#speculating.size);
    }
    return runner;
  }

  #startExtraRunners(count: number): void {
    for (let left = count; left > 0; left--) this.#startExtraRunner().catch(this.#extraRunnerError.reject);
  }

  /** Step 2. If the service is known to have background work, the runner makes a full pass and waits for step 4. */
  async #startExtraRunner(): Promise<void> {
    const [runner, failure] = await this.#pool.start();
    const isBrief = this.#fullPass?.isQuiet ?? this.#plan.workers.length === 0;
    if (isBrief) this.#speculating.set(runner, undefined);
    const pass = failure ?? (await runner.runFirstPass(isBrief));
    if ("failure" in pass || (isBrief && this.#contradictsFullPass(pass))) {
      const reason = "failure" in pass ? pass.failure.unknown[0]!.split("\n")[0] : "its requests changed other tables.";
      this.#notes.add(`Ran with fewer --jobs, because a copy of the service didn't work: ${reason}`);
      return runner.close();
    }
    if (isBrief) this.#speculating.set(runner, pass);
    else await this.#speculationOver.promise;
    this.#scheduler.add(runner);
  }
}
