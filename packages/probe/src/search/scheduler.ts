// Hands tasks to lanes. Whenever a lane is idle, it picks a task, and takes the first of these steps that applies:
//
// 1. If the task is for another request, or there is none, it leaves its request. That checks the service's state.
// 2. If it hasn't listed the task's batch, it does. A case is a closure, so each lane has to build its own.
// 3. It claims the task and runs it. Until then, another lane may take the task.
//
// The search is over once no task is ready, and every lane that claimed one has left its request.
import assert from "node:assert";
import { isDeepStrictEqual } from "node:util";
import type { Backend } from "../backend.ts";
import type { ProgressListener, Result, SearchPlan } from "../types.ts";
import { Agenda, compareRanks } from "./agenda.ts";
import type { BatchTask, CaseTask, RequestEntry, Task } from "./agenda.ts";
import type { Lane, Listing } from "./lane.ts";
import { LocalLane } from "./local-lane.ts";
import { buildPartialResult, buildResult } from "./result.ts";

/** Getting a lane ready for a request takes about as long as this many cases. */
const casesPerLane = 10;
/** A guess for a batch that hasn't been listed. Most are empty. */
const casesPerBatch = 3;

/** A second lane always helps. A third needs more than 10 cases left, and a fourth more than 20. */
const isWorthJoining = (backlog: number, lanes: number): boolean => backlog > (lanes - 1) * casesPerLane;

/** A lane, and what it's ready for. */
interface Seat {
  readonly lane: Lane;
  readonly listings: Map<BatchTask, Listing | undefined>;
  request?: RequestEntry;
  /** Whether it has done a task since it last left a request. */
  hasWorked?: boolean;
  isBusy?: boolean;
}

/** Lists the batches that a lane has to have listed before it takes a task. */
function listPrerequisites(task: Task): BatchTask[] {
  const first = task.request.batches[0]!;
  return task === first ? [] : [...new Set([first, "batch" in task ? task.batch : first])];
}

/** A lane may only run a batch's cases if it came to the same list as the lane that numbered them. */
function listDisagreements({ listings }: Seat): BatchTask[] {
  const agrees = (one: Listing | undefined, other: Listing | undefined): boolean =>
    isDeepStrictEqual(
      [one?.cases, one?.baseline, one?.unknown.length],
      [other?.cases, other?.baseline, other?.unknown.length],
    );
  return [...listings.keys()].filter((batch) => !agrees(listings.get(batch), batch.listing));
}

export class Scheduler {
  readonly agenda: Agenda;
  readonly #onProgress: ProgressListener;
  readonly #seats: Seat[] = [];
  readonly #done = Promise.withResolvers<{ error: unknown } | undefined>();
  #isOver = false;

  constructor(agenda: Agenda, onProgress: ProgressListener) {
    this.agenda = agenda;
    this.#onProgress = onProgress;
  }

  /** Waits until the lanes have done all the work, or one of them has failed. */
  async finish(): Promise<Result> {
    const failure = await this.#done.promise;
    if (failure !== undefined) throw failure.error;
    return buildResult(this.agenda, await Promise.all(this.#seats.map(({ lane }) => lane.summarize())));
  }

  /** A lane can join at any time. */
  add(lane: Lane): void {
    this.#seats.push({ lane, listings: new Map() });
    this.#report("running the cases");
    this.#dispatch();
  }

  #dispatch(): void {
    if (this.#isOver) return;
    for (const seat of this.#seats) {
      const work = seat.isBusy ? undefined : this.#findWork(seat);
      if (work !== undefined) void this.#track(seat, work);
    }
    // A lane that's only getting ready to help isn't worth waiting for.
    if (this.#seats.some(({ hasWorked }) => hasWorked) || this.agenda.listReady().length > 0) return;
    this.#isOver = true;
    this.#done.resolve(undefined);
  }

  async #track(seat: Seat, work: Promise<void>): Promise<void> {
    seat.isBusy = true;
    try {
      await work;
      seat.isBusy = false;
      this.#dispatch();
    } catch (error) {
      this.#isOver = true;
      this.#done.resolve({ error });
    }
  }

  #findWork(seat: Seat): Promise<void> | undefined {
    const task = this.#choose(seat);
    if (seat.hasWorked && task?.request !== seat.request) return this.#leave(seat);
    seat.request = task?.request;
    if (task === undefined) return undefined;
    const missing = listPrerequisites(task).find((batch) => !seat.listings.has(batch));
    if (missing !== undefined) return this.#list(seat, missing);
    assert(!task.isStarted, "A task can only be claimed once.");
    task.isStarted = true;
    seat.hasWorked = true;
    return "batch" in task ? this.#run(seat, task) : this.#list(seat, task);
  }

  /** Switching costs restarts, so it prefers likely cases, then its current request, then the longest backlog. */
  #choose(seat: Seat): Task | undefined {
    const disagreements = listDisagreements(seat);
    const ready = this.agenda
      .listReady()
      .filter((task) => !listPrerequisites(task).some((batch) => disagreements.includes(batch)));
    if (this.#seats.length === 1) return ready[0];
    const choices = [...Map.groupBy(ready, ({ request }) => request)].flatMap(([request, tasks]) => {
      const isCurrent = request === seat.request;
      const others = this.#seats.filter((other) => other !== seat && other.request === request).length;
      const backlog = tasks.reduce((sum, task) => sum + ("batch" in task ? 1 : casesPerBatch), 0);
      if (!isCurrent && !isWorthJoining(backlog, others)) return [];
      const backlogEach = others === 0 ? Number.MAX_SAFE_INTEGER : backlog / others;
      return tasks.map((task) => {
        const isUrgent = task.isLikely && (isCurrent || others === 0);
        const batchesToList = listPrerequisites(task).filter((batch) => !seat.listings.has(batch)).length;
        return { task, rank: [Number(!isUrgent), Number(!isCurrent), -backlogEach, batchesToList] };
      });
    });
    return choices.sort(compareRanks)[0]?.task;
  }

  async #list(seat: Seat, batch: BatchTask): Promise<void> {
    const { request, index, name } = batch;
    const isFirst = batch.listing === undefined;
    if (isFirst) this.#report(`${request.route}: ${index === 0 ? "running without faults" : `preparing ${name}`}`);
    const listing = await request.budget.spend((leftMs) =>
      seat.lane.list({ request: request.index, batch: index, leftMs }),
    );
    seat.listings.set(batch, listing);
    if (isFirst && listing !== undefined) this.agenda.addListing(batch, listing);
  }

  async #run({ lane }: Seat, task: CaseTask): Promise<void> {
    const { request, batch, position, id } = task;
    // If a later case's finding counted, the order of completion would decide which case confirms it.
    const order = { request: request.index, batch: batch.index, position, id, known: this.agenda.listFindings(task) };
    this.#reportCases(request);
    task.outcome = await request.budget.spend((leftMs) => lane.run({ ...order, leftMs }));
    this.#reportCases(request);
  }

  async #leave(seat: Seat): Promise<void> {
    const request = seat.request!;
    request.debriefs.push(await seat.lane.leave(request.index));
    seat.hasWorked = false;
  }

  #reportCases(request: RequestEntry): void {
    const cases = this.agenda.listCases(request).filter((task) => this.agenda.isPlanned(task));
    this.#report(`${request.route}: case ${cases.filter(({ isStarted }) => isStarted).length} of ${cases.length}`);
  }

  #report(text: string): void {
    this.#onProgress(text, buildPartialResult(this.agenda));
  }
}

/** Runs the whole search in one lane. */
export function explore(plan: SearchPlan, backend: Backend, onProgress: ProgressListener): Promise<Result> {
  const scheduler = new Scheduler(new Agenda(plan, backend.hasVirtualTime), onProgress);
  scheduler.add(new LocalLane(plan, backend));
  return scheduler.finish();
}
