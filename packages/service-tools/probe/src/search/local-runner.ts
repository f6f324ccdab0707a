// Lists and runs cases on this process's back end.
import type { Backend, Summary } from "../backend.ts";
import type { SearchPlan } from "../types.ts";
import { listBatches } from "./batches.ts";
import { chooseClock, OutOfBudget } from "./budget.ts";
import type { Case, Subject } from "./case.ts";
import { Findings } from "./findings.ts";
import type { BatchJob, CaseJob, RequestSummary, Runner, ListedCase, Listing, Outcome } from "./runner.ts";
import { Service } from "./service.ts";
import { createRemarks, record } from "./remarks.ts";
import { assertUnchanged, prepareSubject } from "./subject.ts";

interface Request {
  readonly service: Service;
  readonly batches: Map<number, readonly Case[]>;
  subject?: Subject;
  /** Whether cases have run since the service was last seen to behave as usual. */
  needsCheck?: boolean;
  /** Whether that check is no longer possible, because the budget ran out and the service was stopped. */
  isUnchecked?: boolean;
}

function describeCase({ when, trap, isLikely = false, isWrite, alsoRunsAcrossInstances = false }: Case): ListedCase {
  const call = trap !== undefined && "call" in trap ? `${trap.call.nth} ${trap.call.label}` : "";
  const isRace = trap?.action.startsWith("hold") === true;
  return { signature: `${when.replace(/".*"/s, "")} ${call}`, isLikely, isWrite, isRace, alsoRunsAcrossInstances };
}

export class LocalRunner implements Runner {
  readonly #plan: SearchPlan;
  readonly #backend: Backend;
  readonly #requests = new Map<number, Request>();

  constructor(plan: SearchPlan, backend: Backend) {
    this.#plan = plan;
    this.#backend = backend;
  }

  list(job: BatchJob): Promise<Listing | undefined> {
    const { steps } = this.#plan;
    const { request: index, batch } = job;
    return this.#withinBudget(job, async (request) => {
      const { service } = request;
      const remarks = createRemarks();
      const subject = request.subject ?? (await prepareSubject(service, steps[index]!, remarks));
      if ("wasAccepted" in subject) return { ...remarks, cases: [], wasAccepted: subject.wasAccepted };
      request.subject = subject;
      const cases = await listBatches(steps, index)[batch]!.list({ steps, index, subject, remarks });
      request.batches.set(batch, cases);
      const baseline = {
        tables: service.normalizer.listChangedTables(subject.once.effect),
        canRace: subject.twice !== undefined,
        hasCalls: service.listOwnCalls(subject.once).length > 0,
      };
      return { ...remarks, cases: cases.map(describeCase), wasAccepted: true, baseline };
    });
  }

  run(job: CaseJob): Promise<Outcome | undefined> {
    const { batch, position, id, known } = job;
    return this.#withinBudget(job, async (request) => {
      const item = request.batches.get(batch)![position]!;
      const { service = request.service } = item;
      const [findings, remarks] = [new Findings(known), createRemarks()];
      service.obstacle = undefined;
      request.needsCheck = !service.hasVirtualTime;
      await findings
        .tryCase(service, id, this.#plan.only === undefined ? item : { ...item, needsFreshStart: true })
        .catch(record(remarks, `case ${id}: `, item.isOptional));
      return {
        ...remarks,
        findings: findings.list(),
        suspected: findings.suspected,
        obstacle: service.obstacle,
      };
    });
  }

  async leave(index: number): Promise<RequestSummary> {
    const request = this.#open(index);
    const { service, subject } = request;
    const remarks = createRemarks();
    if (request.needsCheck) await assertUnchanged(subject!).catch(record(remarks, ""));
    request.needsCheck = false;
    await service.close();
    const { route } = this.#plan.steps[index]!;
    return {
      unknown: remarks.unknown,
      isUnchecked: request.isUnchecked,
      notes: service.needsRestarts
        ? [`Restarted for each case of ${route}, because the service remembers earlier requests.`]
        : [],
      maskedPaths: [...service.normalizer.maskedPaths],
      backgroundTables: service.background.listNames(),
    };
  }

  async summarize(): Promise<Summary> {
    return this.#backend.summarize();
  }

  #open(index: number): Request {
    if (!this.#requests.has(index)) {
      const scope = { plan: this.#plan, backend: this.#backend, deadlineMs: Infinity };
      this.#requests.set(index, {
        service: new Service(this.#plan.steps.slice(0, index), scope),
        batches: new Map(),
      });
    }
    return this.#requests.get(index)!;
  }

  async #withinBudget<Value>(job: BatchJob, work: (request: Request) => Promise<Value>): Promise<Value | undefined> {
    const request = this.#open(job.request);
    request.service.scope.deadlineMs = chooseClock(this.#backend.hasVirtualTime)() + job.leftMs;
    try {
      return await work(request);
    } catch (error) {
      await request.service.close();
      if (!(error instanceof OutOfBudget)) throw error;
      request.isUnchecked ||= request.needsCheck;
      request.needsCheck = false;
      return undefined;
    } finally {
      request.service.scope.deadlineMs = Infinity;
    }
  }
}
