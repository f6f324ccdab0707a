// Tries each request with faults and with rivals. docs/contributing/architecture.md has an overview.
import { NoVerdict } from "../backend.ts";
import type { Backend } from "../backend.ts";
import { writesTo } from "../calls.ts";
import type { CleanRun } from "../checks/runs.ts";
import { listTables } from "../data/effects.ts";
import { isAcknowledged } from "../responses.ts";
import type { Coverage, ProgressListener, SearchPlan, Result, Step } from "../types.ts";
import { listCacheCases } from "./cache-cases.ts";
import { lazy } from "./lazy.ts";
import type { Case, Subject } from "./case.ts";
import { findCounters } from "./counters.ts";
import { listFaultCases } from "./fault-cases.ts";
import { Findings } from "./findings.ts";
import { listLimitCases } from "./limit-cases.ts";
import { listRaceCases, obstacles } from "./race-cases.ts";
import type { Rival } from "./race-cases.ts";
import { References } from "./references.ts";
import { describeCopy, findChangedCopies, findRival } from "./rivals.ts";

/** The case numbers for each rival from the file start at a multiple of this, so that they don't depend on the others. */
const casesPerRival = 1000;
const maxListed = 12;

const readCpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

function formatList(label: string, given: Iterable<string>): string[] {
  const names = [...given];
  const more = names.length > maxListed ? `, and ${names.length - maxListed} more` : "";
  return names.length > 0 ? [`${label}: ${names.slice(0, maxListed).join(", ")}${more}`] : [];
}

/** One request's turn. */
interface Turn {
  readonly index: number;
  readonly subject: Subject;
  readonly counts: Coverage;
  readonly deadlineMs: number;
}

class Explorer {
  readonly #plan: SearchPlan;
  readonly #backend: Backend;
  readonly #onProgress: ProgressListener;
  readonly #findings = new Findings();
  readonly #coverage: Coverage[] = [];
  readonly #backgroundTables = new Set<string>();
  readonly #maskedPaths = new Set<string>();
  /** Each optional part that had no verdict, with the reason. */
  readonly #skipped: string[] = [];
  /** The positions of the requests that have overlapped, as in "0 2". */
  readonly #pairs = new Set<string>();
  readonly #notes = new Set<string>();
  #hasCalls = false;

  constructor(plan: SearchPlan, backend: Backend, onProgress: ProgressListener) {
    this.#plan = plan;
    this.#backend = backend;
    this.#onProgress = onProgress;
  }

  async run(): Promise<Result> {
    const { steps, only, workers, ignore } = this.#plan;
    const coverage = this.#coverage;
    let blocker: string | undefined;
    for (const [index, { role, route }] of steps.entries()) {
      if (role === "setup" || (only !== undefined && !only.startsWith(`${index + 1}.`))) continue;
      const counts: Coverage = { route, tables: [], rivals: [], tried: 0, total: 0, unknown: [] };
      coverage.push(counts);
      if (blocker !== undefined) counts.unknown.push(`not tried, because ${blocker} didn't run.`);
      else if (!(await this.#explore(index, counts))) blocker = route;
    }
    const summary = this.#backend.summarize();
    const unknown = [...summary.unknown];
    const hasRun = only === undefined ? this.#hasCalls : coverage.some(({ tried }) => tried > 0);
    if (!hasRun && coverage.every((counts) => counts.unknown.length === 0))
      unknown.push(
        only === undefined
          ? "no request called a database or another service, so no fault was injected."
          : (this.#skipped[0] ?? `there's no case ${only}. Run without --case for the current IDs.`),
      );
    const mayLackWorker = workers.length === 0 && coverage.some(({ tables }) => tables.join() === "redis:bull");
    const notes = [
      ...(mayLackWorker ? ["A request only queued a job. If another process runs it, add --worker FILE."] : []),
      ...summary.notes,
      ...this.#notes,
      ...formatList("Not compared", ignore),
      ...formatList("Not compared, because they change with no request", this.#backgroundTables),
      ...formatList("Masked, because they vary between clean runs", this.#maskedPaths),
      ...this.#skipped.map((reason) => `Skipped ${reason}`),
    ];
    return { findings: this.#findings.list(), coverage, unknown, notes };
  }

  /** A real service works in other processes, so the probe's CPU time wouldn't limit the run. */
  #readClockMs(): number {
    return this.#backend.hasVirtualTime ? readCpuMs() : performance.now();
  }

  #reportProgress(text: string): void {
    const unknown = ["the run was interrupted, so the remaining cases weren't tried."];
    this.#onProgress(text, { findings: this.#findings.list(), coverage: this.#coverage, unknown, notes: [] });
  }

  /** Returns whether the request works without faults, which the later requests rely on. */
  async #explore(index: number, counts: Coverage): Promise<boolean> {
    const { steps, budgetMs } = this.#plan;
    const [step, deadlineMs] = [steps[index]!, this.#readClockMs() + budgetMs];
    const references = new References(this.#backend.open(steps.slice(0, index)), this.#plan, this.#backend);
    try {
      this.#reportProgress(`${step.route}: running without faults`);
      const once = await references.begin(step).catch(this.#record(counts, ""));
      if (once === undefined) return references.wasAccepted;
      this.#checkEffect(step, references, once, counts);
      const runTwice = async () => references.repeat([step, step], await references.run([step, step]));
      // A write to data that isn't compared, such as a one-time code with a short TTL, can still succeed twice.
      const canRace =
        counts.tables.length > 0 ||
        (step.role === "write" && references.listOwnCalls(once).some(({ isWrite }) => isWrite));
      const twice = canRace ? await runTwice().catch(this.#record(counts, "races: ")) : undefined;
      const baseline = { step, once, twice };
      const subject = {
        ...baseline,
        references,
        findCounters: lazy(() => findCounters(references, baseline)),
      };
      const turn = { index, subject, counts, deadlineMs };
      const copyCases = twice === undefined ? [] : await this.#listCopyCases(turn);
      await this.#runCases(turn, [...listFaultCases(subject), ...copyCases], 0);
      if (twice !== undefined) await this.#raceOthers(turn);
      await this.#raceLimitsAndCaches(turn);
      if (!references.hasVirtualTime) await this.#finishRealRuns(turn);
      for (const path of references.normalizer.maskedPaths) this.#maskedPaths.add(path);
      return true;
    } finally {
      await references.close();
    }
  }

  async #finishRealRuns({ subject: { references, step, once }, counts }: Turn): Promise<void> {
    await references.assertUnchanged(step, once).catch(this.#record(counts, ""));
    if (references.obstacle !== undefined)
      this.#notes.add(`Some requests only overlapped across instances, because ${obstacles[references.obstacle]}.`);
    if (references.needsRestarts)
      this.#notes.add(`Restarted for each case of ${step.route}, because the service remembers earlier requests.`);
  }

  /** Returns an error handler that records a missing verdict. Any other error is thrown again. */
  #record({ route, unknown }: Coverage, prefix: string, isOptional = false): (error: unknown) => undefined {
    return (error) => {
      if (!(error instanceof NoVerdict)) throw error;
      if (isOptional) this.#skipped.push(`for ${route}: ${prefix}${error.message.split("\n")[0]}`);
      else unknown.push(prefix + error.message);
      return undefined;
    };
  }

  #checkEffect(step: Step, references: References, once: CleanRun, counts: Coverage): void {
    counts.tables = listTables(references.normalizer.apply(once.effect));
    if (step.role === "write" && counts.tables.length === 0)
      counts.unknown.push(
        'it changed nothing that can be compared. If that\'s expected, put "# @read" or "# @setup" above it.',
      );
    const calls = references.listOwnCalls(once);
    this.#hasCalls ||= calls.length > 0;
    for (const table of references.backgroundTables) {
      this.#backgroundTables.add(table);
      if (calls.some((call) => writesTo(call, table)))
        counts.unknown.push(
          `it writes to ${table}, which also changes with no request. Disable that job, or add --ignore ${table}.COLUMN for each column it updates. Ignoring the whole table hides its bugs too.`,
        );
    }
  }

  async #listCases({ subject, counts }: Turn, rival: Rival | undefined): Promise<Case[]> {
    if (rival === undefined) return [];
    const record = this.#record(counts, rival.isOptional ? `races with ${rival.name}: ` : "races: ", rival.isOptional);
    return (await listRaceCases(subject, rival).catch(record)) ?? [];
  }

  /** Lists the overlaps on both real instances. Many servers take one request at a time, so the second isn't optional. */
  async #listTwinCases(turn: Turn, rival: Rival | undefined): Promise<Case[]> {
    const { references } = turn.subject;
    if (rival === undefined || references.hasVirtualTime || references.instances === 1)
      return this.#listCases(turn, rival);
    const target = { ...rival.target, instance: 1 };
    const alone = await references.run([target]).catch(this.#record(turn.counts, "on the second instance: "));
    const works = alone !== undefined && isAcknowledged(alone.responses[0]!, rival.alone.responses[0]!);
    if (alone !== undefined && !works && rival.target === turn.subject.step)
      turn.counts.unknown.push(
        `it gets ${alone.responses[0]!.status} from the second instance. If the service keeps sessions in memory, add --instances 1.`,
      );
    const name = `${rival.name}, on another instance,`;
    const twins = works ? await this.#listCases(turn, { ...rival, target, alone, name }) : [];
    return [...(await this.#listCases(turn, { ...rival, hasTwin: twins.length > 0 })), ...twins];
  }

  /** Lists the overlaps with one request, on the same worker and on another. */
  async #listCasesWith(turn: Turn, other: Step): Promise<Case[]> {
    const { index, subject, counts } = turn;
    const { steps } = this.#plan;
    const cases: Case[] = [];
    const { instances, hasVirtualTime } = subject.references;
    for (const instance of hasVirtualTime && instances > 1 ? [0, 1] : [0]) {
      const isNext = instance === 0 && other === steps[index + 1];
      const record = this.#record(counts, isNext ? "races: " : `races with ${other.route}: `, !isNext);
      const rival =
        instance === 0 && other === subject.step
          ? describeCopy(subject)
          : await findRival(subject, { ...other, instance }, steps.slice(0, index), isNext).catch(record);
      if (rival === undefined && instance > 0 && cases.length > 0)
        this.#skipped.push(`for ${counts.route}: ${other.route} doesn't work on the second worker.`);
      cases.push(...(await this.#listTwinCases(turn, rival)));
    }
    return cases;
  }

  async #listCopyCases(turn: Turn): Promise<Case[]> {
    const cases = await this.#listCasesWith(turn, turn.subject.step);
    for (const rival of await findChangedCopies(turn.subject, this.#plan.steps.slice(0, turn.index)))
      cases.push(...(await this.#listTwinCases(turn, rival)));
    return cases;
  }

  /** Overlaps each pair of writes before the earlier one, or before the later one if that needs the state in between. */
  async #raceOthers(turn: Turn): Promise<void> {
    const { index, subject, counts, deadlineMs } = turn;
    const { steps, only } = this.#plan;
    for (const [position, other] of steps.entries()) {
      const pair = `${Math.min(index, position)} ${Math.max(index, position)}`;
      if (other.role !== "write" || position === index || this.#pairs.has(pair)) continue;
      if (only !== undefined && Math.floor(Number(only.split(".")[1]) / casesPerRival) !== position + 1) continue;
      if (only === undefined && this.#readClockMs() > deadlineMs)
        return void counts.unknown.push(`the budget ran out before it overlapped with ${other.route}. Raise --budget.`);
      const cases = await this.#listCasesWith(turn, other);
      if (cases.length > 0) {
        this.#pairs.add(pair);
        counts.rivals.push(other.route);
        await this.#runCases(turn, cases, (position + 1) * casesPerRival);
      } else if (position < index && only === undefined && subject.step.role === "write")
        this.#skipped.push(
          `for ${counts.route}: no overlap with ${other.route}, because they never both work from one state.`,
        );
    }
  }

  async #raceLimitsAndCaches(turn: Turn): Promise<void> {
    const { subject, counts, deadlineMs } = turn;
    const { steps, only } = this.#plan;
    const offset = (steps.length + 1) * casesPerRival;
    const isOutOfBudget = this.#readClockMs() > deadlineMs && counts.unknown.length > 0;
    if (only === undefined ? isOutOfBudget : Number(only.split(".")[1]) < offset) return;
    const limits = await listLimitCases(subject).catch(this.#record(counts, "races at a limit: ", true));
    const caches = await listCacheCases(subject, steps).catch(this.#record(counts, "races with a cache: ", true));
    await this.#runCases(turn, [...(limits ?? []), ...(caches ?? [])], offset);
  }

  async #runCases({ index, subject, counts, deadlineMs }: Turn, cases: readonly Case[], offset: number): Promise<void> {
    const { only } = this.#plan;
    const queue = cases
      .map((item, position) => ({ item, id: `${index + 1}.${offset + position + 1}` }))
      .filter(({ id }) => only === undefined || id === only)
      .sort((a, b) => Number(b.item.isWrite) - Number(a.item.isWrite));
    counts.total += queue.length;
    for (const [position, { item, id }] of queue.entries()) {
      if (item.isRedundant?.() === true) {
        counts.total--;
        continue;
      }
      if (only === undefined && this.#readClockMs() > deadlineMs)
        return void counts.unknown.push(
          `the budget ran out with ${queue.length - position} cases left. Raise --budget.`,
        );
      this.#reportProgress(`${counts.route}: case ${counts.tried + 1} of ${counts.total}`);
      await this.#findings
        .tryCase(subject.references, id, only === undefined ? item : { ...item, needsFreshStart: true })
        .then(() => counts.tried++, this.#record(counts, `case ${id}: `, item.isOptional));
    }
  }
}

export const explore = (plan: SearchPlan, backend: Backend, onProgress: ProgressListener): Promise<Result> =>
  new Explorer(plan, backend, onProgress).run();
