// Hands tasks to runners. Whenever a runner is idle, it picks a task, and takes the first of these steps that applies:
//
// 1. If the task is for another request, or there is none, it leaves its request. That checks the service's state.
// 2. If it hasn't listed the task's batch, it does. A case is a closure, so each runner has to build its own.
// 3. It claims the task and runs it. Until then, another runner may take the task.
//
// The search is over once no task is ready, and every runner that claimed one has left its request.
import assert from "node:assert";
import { isDeepStrictEqual } from "node:util";
import type { Backend } from "../backend.ts";
import type { ProgressListener, Result, SearchPlan } from "../types.ts";
import { TaskList, compareRanks } from "./task-list.ts";
import type { BatchTask, CaseTask, RequestEntry, Task } from "./task-list.ts";
import type { Runner, Listing } from "./runner.ts";
import { LocalRunner } from "./local-runner.ts";
import { buildPartialResult, buildResult } from "./result.ts";

/** Getting a runner ready for a request takes about as long as this many cases. */
const casesPerRunner = 10;
/** A guess for a batch that hasn't been listed. Most are empty. */
const casesPerBatch = 3;

/** A second runner always helps. A third needs more than 10 cases left, and a fourth more than 20. */
const isWorthJoining = (backlog: number, runners: number): boolean => backlog > (runners - 1) * casesPerRunner;

/** A runner, and what it's ready for. */
interface RunnerState {
  readonly runner: Runner;
  readonly listings: Map<BatchTask, Listing | undefined>;
  request?: RequestEntry;
  /** Whether it has done a task since it last left a request. */
  hasWorked?: boolean;
  isBusy?: boolean;
}

/** Lists the batches that a runner has to have listed before it takes a task. */
function listPrerequisites(task: Task): BatchTask[] {
  const first = task.request.batches[0]!;
  return task === first ? [] : [...new Set([first, "batch" in task ? task.batch : first])];
}

/** A runner may only run a batch's cases if it came to the same list as the runner that numbered them. */
function listDisagreements({ listings }: RunnerState): BatchTask[] {
  const agrees = (one: Listing | undefined, other: Listing | undefined): boolean =>
    isDeepStrictEqual(
      [one?.cases, one?.baseline, one?.unknown.length],
      [other?.cases, other?.baseline, other?.unknown.length],
    );
  return [...listings.keys()].filter((batch) => !agrees(listings.get(batch), batch.listing));
}

export class Scheduler {
  readonly taskList: TaskList;
  readonly #onProgress: ProgressListener;
  readonly #states: RunnerState[] = [];
  readonly #done = Promise.withResolvers<{ error: unknown } | undefined>();
  #isOver = false;

  constructor(taskList: TaskList, onProgress: ProgressListener) {
    this.taskList = taskList;
    this.#onProgress = onProgress;
  }

  /** Waits until the runners have done all the work, or one of them has failed. */
  async finish(): Promise<Result> {
    const failure = await this.#done.promise;
    if (failure !== undefined) throw failure.error;
    return buildResult(this.taskList, await Promise.all(this.#states.map(({ runner }) => runner.summarize())));
  }

  /** A runner can join at any time. */
  add(runner: Runner): void {
    this.#states.push({ runner, listings: new Map() });
    this.#report("running the cases");
    this.#dispatch();
  }

  #dispatch(): void {
    if (this.#isOver) return;
    for (const state of this.#states) {
      const work = state.isBusy ? undefined : this.#findWork(state);
      if (work !== undefined) void this.#track(state, work);
    }
    // A runner that's only getting ready to help isn't worth waiting for.
    if (this.#states.some(({ hasWorked }) => hasWorked) || this.taskList.listReady().length > 0) return;
    this.#isOver = true;
    this.#done.resolve(undefined);
  }

  async #track(state: RunnerState, work: Promise<void>): Promise<void> {
    state.isBusy = true;
    try {
      await work;
      state.isBusy = false;
      this.#dispatch();
    } catch (error) {
      this.#isOver = true;
      this.#done.resolve({ error });
    }
  }

  #findWork(state: RunnerState): Promise<void> | undefined {
    const task = this.#choose(state);
    if (state.hasWorked && task?.request !== state.request) return this.#leave(state);
    state.request = task?.request;
    if (task === undefined) return undefined;
    const missing = listPrerequisites(task).find((batch) => !state.listings.has(batch));
    if (missing !== undefined) return this.#list(state, missing);
    assert(!task.isStarted, "A task can only be claimed once.");
    task.isStarted = true;
    state.hasWorked = true;
    return "batch" in task ? this.#run(state, task) : this.#list(state, task);
  }

  /** Switching costs restarts, so it prefers likely cases, then its current request, then the longest backlog. */
  #choose(state: RunnerState): Task | undefined {
    const disagreements = listDisagreements(state);
    const ready = this.taskList
      .listReady()
      .filter((task) => !listPrerequisites(task).some((batch) => disagreements.includes(batch)));
    if (this.#states.length === 1) return ready[0];
    const choices = [...Map.groupBy(ready, ({ request }) => request)].flatMap(([request, tasks]) => {
      const isCurrent = request === state.request;
      const others = this.#states.filter((other) => other !== state && other.request === request).length;
      const backlog = tasks.reduce((sum, task) => sum + ("batch" in task ? 1 : casesPerBatch), 0);
      if (!isCurrent && !isWorthJoining(backlog, others)) return [];
      const backlogEach = others === 0 ? Number.MAX_SAFE_INTEGER : backlog / others;
      return tasks.map((task) => {
        const isUrgent = task.isLikely && (isCurrent || others === 0);
        const batchesToList = listPrerequisites(task).filter((batch) => !state.listings.has(batch)).length;
        return { task, rank: [Number(!isUrgent), Number(!isCurrent), -backlogEach, batchesToList] };
      });
    });
    return choices.sort(compareRanks)[0]?.task;
  }

  async #list(state: RunnerState, batch: BatchTask): Promise<void> {
    const { request, index, name } = batch;
    const isFirst = batch.listing === undefined;
    if (isFirst) this.#report(`${request.route}: ${index === 0 ? "running without faults" : `preparing ${name}`}`);
    const listing = await request.budget.spend((leftMs) =>
      state.runner.list({ request: request.index, batch: index, leftMs }),
    );
    state.listings.set(batch, listing);
    if (isFirst && listing !== undefined) this.taskList.addListing(batch, listing);
  }

  async #run({ runner }: RunnerState, task: CaseTask): Promise<void> {
    const { request, batch, position, id } = task;
    // If a later case's finding counted, the order of completion would decide which case confirms it.
    const job = { request: request.index, batch: batch.index, position, id, known: this.taskList.listFindings(task) };
    this.#reportCases(request);
    task.outcome = await request.budget.spend((leftMs) => runner.run({ ...job, leftMs }));
    this.#reportCases(request);
  }

  async #leave(state: RunnerState): Promise<void> {
    const request = state.request!;
    request.summaries.push(await state.runner.leave(request.index));
    state.hasWorked = false;
  }

  #reportCases(request: RequestEntry): void {
    const cases = this.taskList.listCases(request).filter((task) => this.taskList.isPlanned(task));
    this.#report(`${request.route}: case ${cases.filter(({ isStarted }) => isStarted).length} of ${cases.length}`);
  }

  #report(text: string): void {
    this.#onProgress(text, buildPartialResult(this.taskList));
  }
}

/** Runs the whole search in one runner. */
export function explore(plan: SearchPlan, backend: Backend, onProgress: ProgressListener): Promise<Result> {
  const scheduler = new Scheduler(new TaskList(plan, backend.hasVirtualTime), onProgress);
  scheduler.add(new LocalRunner(plan, backend));
  return scheduler.finish();
}
