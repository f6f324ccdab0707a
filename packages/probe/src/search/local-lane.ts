// Lists and runs cases on this process's back end.
import type { Backend } from "../backend.ts";
import type { SearchPlan } from "../types.ts";
import { listBatches } from "./batches.ts";
import { chooseClock, OutOfBudget } from "./budget.ts";
import type { Case, Subject } from "./case.ts";
import { Findings } from "./findings.ts";
import type { BatchOrder, CaseOrder, Debrief, Lane, ListedCase, Listing, Outcome } from "./lane.ts";
import { References } from "./references.ts";
import { createRemarks, record } from "./remarks.ts";
import { assertUnchanged, listChangedTables, prepareSubject } from "./subject.ts";

interface Request {
  readonly references: References;
  readonly batches: Map<number, readonly Case[]>;
  subject?: Subject;
  /** Whether cases have run since the service was last seen to behave as usual. */
  needsCheck?: boolean;
  /** Whether that check is no longer possible, because the budget ran out and the service was stopped. */
  isUnchecked?: boolean;
}

function describeCase({ when, trap, isLikely = false, isWrite, hasTwin = false }: Case): ListedCase {
  const call = trap !== undefined && "call" in trap ? `${trap.call.nth} ${trap.call.label}` : "";
  const isRace = trap?.action.startsWith("hold") === true;
  return { signature: `${when.replace(/".*"/s, "")} ${call}`, isLikely, isWrite, isRace, hasTwin };
}

export class LocalLane implements Lane {
  readonly #plan: SearchPlan;
  readonly #backend: Backend;
  readonly #requests = new Map<number, Request>();

  constructor(plan: SearchPlan, backend: Backend) {
    this.#plan = plan;
    this.#backend = backend;
  }

  list(order: BatchOrder): Promise<Listing | undefined> {
    const { steps } = this.#plan;
    const { request: index, batch } = order;
    return this.#withinBudget(order, async (request) => {
      const { references } = request;
      const remarks = createRemarks();
      const subject = request.subject ?? (await prepareSubject(references, steps[index]!, remarks));
      if ("wasAccepted" in subject) return { ...remarks, cases: [], wasAccepted: subject.wasAccepted };
      request.subject = subject;
      const cases = await listBatches(steps, index)[batch]!.list({ steps, index, subject, remarks });
      request.batches.set(batch, cases);
      const baseline = {
        tables: listChangedTables(references, subject.once),
        canRace: subject.twice !== undefined,
        hasCalls: references.listOwnCalls(subject.once).length > 0,
      };
      return { ...remarks, cases: cases.map(describeCase), wasAccepted: true, baseline };
    });
  }

  run(order: CaseOrder): Promise<Outcome | undefined> {
    const { batch, position, id, known } = order;
    return this.#withinBudget(order, async (request) => {
      const item = request.batches.get(batch)![position]!;
      const { references = request.references } = item;
      const [findings, remarks] = [new Findings(known), createRemarks()];
      references.obstacle = undefined;
      request.needsCheck = !references.hasVirtualTime;
      await findings
        .tryCase(references, id, this.#plan.only === undefined ? item : { ...item, needsFreshStart: true })
        .catch(record(remarks, `case ${id}: `, item.isOptional));
      return { ...remarks, findings: findings.list(), suspected: findings.suspected, obstacle: references.obstacle };
    });
  }

  async leave(index: number): Promise<Debrief> {
    const request = this.#open(index);
    const { references, subject } = request;
    const remarks = createRemarks();
    if (request.needsCheck) await assertUnchanged(subject!).catch(record(remarks, ""));
    request.needsCheck = false;
    await references.close();
    const { route } = this.#plan.steps[index]!;
    return {
      unknown: remarks.unknown,
      isUnchecked: request.isUnchecked,
      notes: references.needsRestarts
        ? [`Restarted for each case of ${route}, because the service remembers earlier requests.`]
        : [],
      maskedPaths: [...references.normalizer.maskedPaths],
      backgroundTables: references.background.listNames(),
    };
  }

  async summarize(): ReturnType<Lane["summarize"]> {
    return this.#backend.summarize();
  }

  #open(index: number): Request {
    if (!this.#requests.has(index)) {
      const scope = { plan: this.#plan, backend: this.#backend, deadlineMs: Infinity };
      this.#requests.set(index, {
        references: new References(this.#plan.steps.slice(0, index), scope),
        batches: new Map(),
      });
    }
    return this.#requests.get(index)!;
  }

  async #withinBudget<Value>(
    order: BatchOrder,
    work: (request: Request) => Promise<Value>,
  ): Promise<Value | undefined> {
    const request = this.#open(order.request);
    request.references.scope.deadlineMs = chooseClock(this.#backend.hasVirtualTime)() + order.leftMs;
    try {
      return await work(request);
    } catch (error) {
      await request.references.close();
      if (!(error instanceof OutOfBudget)) throw error;
      request.isUnchecked ||= request.needsCheck;
      request.needsCheck = false;
      return undefined;
    } finally {
      request.references.scope.deadlineMs = Infinity;
    }
  }
}
