// All the work of a run, done or not, in an order that doesn't depend on which runner does what.
//
// A request has batches, and listing a batch adds its cases. Case 2.3005 is the fifth case in block 3 of the second
// request. Blocks keep an ID stable when other batches grow, and let `--case` list only the batches that it needs.
import type { Finding, SearchPlan } from "../types.ts";
import { listBatches } from "./batches.ts";
import type { Batch } from "./batches.ts";
import { Budget, chooseClock } from "./budget.ts";
import { Findings } from "./findings.ts";
import type { RequestSummary, ListedCase, Listing, Outcome } from "./runner.ts";

const casesPerBlock = 1000;
/** Every request finishes one tier before any starts the next. */
const tiers = { likelyRace: 0, likelyFault: 1, other: 2 };

export interface RequestEntry {
  readonly index: number;
  readonly route: string;
  readonly budget: Budget;
  readonly batches: BatchTask[];
  readonly summaries: RequestSummary[];
}

interface BaseTask {
  readonly request: RequestEntry;
  /** Tasks are sorted by these numbers. */
  readonly rank: readonly number[];
  readonly isLikely: boolean;
  isStarted?: boolean;
}

/** The task of listing a batch. */
export interface BatchTask extends BaseTask, Omit<Batch, "list" | "isLikely"> {
  readonly index: number;
  listing?: Listing;
  cases: CaseTask[];
}

export interface CaseTask extends BaseTask, ListedCase {
  readonly batch: BatchTask;
  readonly position: number;
  readonly id: string;
  outcome?: Outcome;
}

export type Task = BatchTask | CaseTask;

export function compareRanks({ rank: one }: Pick<Task, "rank">, { rank: other }: Pick<Task, "rank">): number {
  const at = one.findIndex((value, index) => value !== other[index]);
  return at < 0 ? 0 : one[at]! - other[at]!;
}

export class TaskList {
  readonly plan: SearchPlan;
  readonly #hasVirtualTime: boolean;
  readonly requests: readonly RequestEntry[];

  constructor(plan: SearchPlan, hasVirtualTime: boolean) {
    this.plan = plan;
    this.#hasVirtualTime = hasVirtualTime;
    const { steps, only, budgetMs } = plan;
    this.requests = steps.flatMap(({ role, route }, index) => {
      if (role === "setup" || (only !== undefined && !only.startsWith(`${index + 1}.`))) return [];
      const budget = new Budget(only === undefined ? budgetMs : Infinity, chooseClock(hasVirtualTime));
      const request: RequestEntry = { index, route, budget, batches: [], summaries: [] };
      for (const [position, batch] of listBatches(steps, index).entries()) {
        const { isLikely = false } = batch;
        const rank = this.#rank(isLikely ? tiers.likelyRace : tiers.other, [index, batch.block, 0, position, -1]);
        request.batches.push({ ...batch, request, index: position, rank, isLikely, cases: [] });
      }
      return request;
    });
  }

  /** The simulator has to replay the file for each change of request, so it finishes one request at a time. */
  #rank(tier: number, rest: readonly number[]): number[] {
    return [this.#hasVirtualTime ? 0 : tier, ...rest];
  }

  addListing(batch: BatchTask, listing: Listing): void {
    const { request, block, index } = batch;
    const offset = this.#listPredecessors(batch).reduce((sum, other) => sum + other.listing!.cases.length, 0);
    batch.listing = listing;
    batch.cases = listing.cases
      .map((item, position) => {
        const id = `${request.index + 1}.${block * casesPerBlock + offset + position + 1}`;
        const tier = item.isLikely ? tiers[item.isRace ? "likelyRace" : "likelyFault"] : tiers.other;
        const rank = this.#rank(tier, [request.index, block, Number(!item.isWrite), index, position]);
        return { ...item, request, batch, position, id, rank };
      })
      .filter(({ id }) => id === (this.plan.only ?? id));
  }

  /** Returns the earlier request whose failure keeps this one from being tried. */
  findBlocker({ index }: RequestEntry): RequestEntry | undefined {
    return this.requests.find((other) => other.index < index && other.batches[0]!.listing?.wasAccepted === false);
  }

  /** Lists a request's cases in order. Once a server is seen to read one request at a time, overlaps use two instances. */
  listCases(request: RequestEntry): CaseTask[] {
    if (this.findBlocker(request)) return [];
    const cases = request.batches.flatMap((batch) => batch.cases).sort(compareRanks);
    const unread = cases.findIndex(({ outcome }) => outcome?.obstacle === "unread");
    return cases.filter(
      ({ alsoRunsAcrossInstances }, position) => !alsoRunsAcrossInstances || unread < 0 || position <= unread,
    );
  }

  /** Lists the batches that may have cases, but haven't been listed. A pair of requests only appears once. */
  listUnlisted(request: RequestEntry): BatchTask[] {
    return request.batches.filter((batch) => batch.listing === undefined && this.#isNeeded(batch));
  }

  /** Lists the tasks that can start now, in order. */
  listReady(): Task[] {
    const canList = (batch: BatchTask): boolean =>
      batch.index === 0 ||
      [batch.request.batches[0]!, ...this.#listPredecessors(batch)].every(({ listing }) => listing);
    return this.requests
      .filter(({ budget }) => budget.leftMs > 0)
      .flatMap((request) => [...this.listUnlisted(request).filter(canList), ...this.listCases(request)])
      .filter((task) => !task.isStarted && this.isPlanned(task))
      .sort(compareRanks);
  }

  isPlanned({ isLikely }: Task): boolean {
    return isLikely || !this.plan.isQuick;
  }

  /** Merges the findings of all cases, or of those that come before one. */
  listFindings(before?: CaseTask): Finding[] {
    const findings = new Findings();
    const needed = new Set(this.requests.flatMap((request) => this.listCases(request)));
    const tasks = this.requests.flatMap(({ batches }) => batches).flatMap(({ cases }) => cases);
    for (const task of tasks.sort(compareRanks)) {
      if (task === before) break;
      const { suspected, findings: confirmed = [] } = task.outcome ?? {};
      // A case that finished ahead of an earlier one counts as it would have after it.
      const found = suspected?.every((finding) => findings.has(finding)) ? suspected : confirmed;
      if (needed.has(task)) for (const finding of found) findings.merge(finding);
      // A confirmed bug is real, even if a single runner would have skipped the run that showed it.
      for (const finding of confirmed) if (!findings.has(finding)) findings.merge(finding);
    }
    return findings.list();
  }

  #listPredecessors({ request, block, index }: BatchTask): BatchTask[] {
    return request.batches.slice(0, index).filter((other) => other.block === block && this.#isNeeded(other));
  }

  #isNeeded({ request, index, block, needsWrite, rival }: BatchTask): boolean {
    const { listing, cases } = request.batches[0]!;
    const { only } = this.plan;
    if (this.findBlocker(request)) return false;
    if (index === 0) return true;
    if (listing !== undefined && (listing.baseline === undefined || (needsWrite && !listing.baseline.canRace)))
      return false;
    if (only !== undefined)
      return cases.length === 0 && Math.floor(Number(only.split(".")[1]) / casesPerBlock) === block;
    // A pair overlaps before its earlier request, or before the later one if that needs the state in between.
    const earlier = this.requests.find((other) => other.index === rival && other.index < request.index);
    const samePair = earlier?.batches.find((batch) => batch.rival === request.index);
    return samePair === undefined || !this.#isNeeded(samePair) || samePair.listing?.cases.length === 0;
  }
}
