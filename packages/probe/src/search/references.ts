// Clean runs, which every other run is compared with.
import { NoVerdict } from "../backend.ts";
import type { Attempt, Backend, Script, Session, Target, Tools } from "../backend.ts";
import type { Call } from "../calls.ts";
import { mayReach } from "../catalog.ts";
import type { CleanRun } from "../checks/runs.ts";
import { describeChanges } from "../data/describe-changes.ts";
import { differ, listTables, subtract, tableOf } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import { Normalizer } from "../data/normalizer.ts";
import type { Context } from "../replay/explain.ts";
import { describeRejection, isDenied, isSuccess } from "../responses.ts";
import type { SearchPlan, Response, Step } from "../types.ts";
import { OutOfBudget } from "./budget.ts";
import { createContext } from "./context.ts";
import { listJobColumns } from "./job-columns.ts";
import { lazy } from "./lazy.ts";
import { keepRepeatedCalls } from "./repeated-calls.ts";

/** @throws NoVerdict if the script didn't finish. */
export function readValue<Value>({ value, crash, problem }: Attempt<Value>): Value {
  if (crash !== undefined) throw new NoVerdict(`with no faults, ${crash}`);
  if (problem !== undefined) throw new NoVerdict(problem);
  return value!;
}

/** Runs and compares the clean runs for one request. */
export class References {
  readonly normalizer: Normalizer;
  /** Tables that change with no request. */
  readonly backgroundTables = new Set<string>();
  /** The columns that change with no request, in tables that the request writes and that are otherwise compared. */
  readonly jobColumns = new Map<string, string[]>();
  /** Whether the request succeeded without faults. */
  wasAccepted = false;
  /** Whether the request makes some calls only the first time, which suggests that it keeps their results in memory. */
  hasColdCalls = false;
  /** The number of processes that serve requests. */
  instances = 1;
  /** The responses to the file's other requests, as far as they've been sent. */
  responses: readonly Response[] = [];
  /** The reason that some requests couldn't overlap on one instance. */
  obstacle: "unread" | "silent" | undefined;
  /** Whether every run needs a restart, because the service remembers earlier ones. */
  needsRestarts = false;
  /** Returns the time that's left for this request. */
  readBudgetMs = (): number => Infinity;
  /** It's set by `begin`. */
  context?: Context;
  /** One of each call that the service makes with no request. */
  polls: readonly Call[] = [];
  readonly hasVirtualTime: boolean;
  readonly #backgroundCalls = new Set<string>();
  /** The requests that build the state in which every run starts. */
  readonly earlier: readonly Step[];
  readonly #backend: Backend;
  /** The session that ran last. The states of one request share this, because only one of them can run at a time. */
  #running: { session?: Session } = {};
  readonly #session: Session;
  readonly #plan: SearchPlan;
  /** The request whose credentials expire, and so are renewed before each script. */
  #expiring: Step | undefined;

  constructor(earlier: readonly Step[], plan: SearchPlan, backend: Backend) {
    this.earlier = earlier;
    this.hasVirtualTime = backend.hasVirtualTime;
    this.#backend = backend;
    this.#session = backend.open(earlier);
    this.#plan = plan;
    this.normalizer = new Normalizer(plan.ignore, backend.hints);
  }

  /** Returns the clean runs for another starting state, on the same budget. */
  startingAfter(earlier: readonly Step[]): References {
    const other = new References(earlier, this.#plan, this.#backend);
    other.#running = this.#running;
    other.readBudgetMs = () => this.readBudgetMs();
    return other;
  }

  get hasBackgroundWork(): boolean {
    return this.#backgroundCalls.size > 0 || this.#plan.workers.length > 0;
  }

  async renewCredentials(tools: Tools): Promise<void> {
    if (this.#expiring) await tools.signIn(this.#expiring);
  }

  /** @throws OutOfBudget */
  async attempt<Value>(script: Script<Value>, isFresh = false): Promise<Attempt<Value>> {
    const leftMs = this.readBudgetMs();
    if (leftMs <= 0) throw new OutOfBudget();
    if (this.#running.session !== this.#session) await this.close();
    this.#running.session = this.#session;
    return this.#session.attempt(
      async (tools) => {
        this.instances = tools.instances;
        this.responses = tools.listResponses();
        await this.renewCredentials(tools);
        return script(tools);
      },
      isFresh || this.needsRestarts,
      leftMs,
    );
  }

  /** Runs a script with requests that the probe made up. If the service can't handle them, that shows nothing. */
  async attemptGuess<Value>(script: Script<Value>): Promise<Value | undefined> {
    try {
      return (await this.attempt(script)).value;
    } catch (error) {
      if (error instanceof NoVerdict) return undefined;
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.#running.session?.close();
  }

  /** Runs the request on a fresh service, and then watches that service while it's idle. */
  async begin(step: Step, canStartOver = true): Promise<CleanRun> {
    const { normalizer } = this;
    this.context = createContext(this.#plan, this.earlier, this.#backgroundCalls);
    let attempt = await this.#send([step], true);
    if (isDenied(readValue(attempt).responses[0]!)) {
      this.#expiring = step;
      attempt = await this.#send([step], true);
    }
    const first = readValue(attempt);
    const [response] = first.responses;
    if (!isSuccess(response!))
      throw new NoVerdict(describeRejection(step, response!, attempt.log, this.#plan.schemaHint));
    this.wasAccepted = true;
    await this.#watchIdle(first);
    const restart = lazy(async () => readValue(await this.#send([step], true)));
    // A repeat has to wait for the real clock's next second, and a restart uses that time.
    if (!this.hasVirtualTime) await restart();
    const once = await this.repeat([step], first);
    const warmLabels = new Set(once.varied!.calls.map(({ label }) => label));
    this.hasColdCalls = first.calls.slice(0, first.foregroundCalls).some(({ label }) => !warmLabels.has(label));
    // Findings come from later starts. The very first one may differ, for example by creating a key file.
    const restarted = await restart();
    // A real process has a new PID with each start.
    if (!this.hasVirtualTime && this.#agree(first, restarted)) normalizer.learn(first.effect, restarted.effect);
    normalizer.learnFromRestart(first.effect, restarted.effect);
    if (step.role === "read") normalizer.expiringKeys = "cache";
    else if (normalizer.apply(first.effect).length === 0) normalizer.expiringKeys = "data";
    const changes = differ(normalizer.apply(first.effect), normalizer.apply(restarted.effect));
    if (changes.length === 0) return this.hasVirtualTime ? once : this.#confirm(step, once, restarted);
    if (canStartOver) return this.begin(step, false);
    const tables = listTables(changes).join(", ");
    throw new NoVerdict(`its changes to ${tables} differ with each start. Leave them out with --ignore TABLE.`);
  }

  /** Checks that real runs do all that the very first one did, and finds the calls that belong to the request. */
  async #confirm(step: Step, once: CleanRun, restarted: CleanRun): Promise<CleanRun> {
    const list = (effect: Effect): string[] => this.normalizer.apply(effect).map(tableOf);
    const skipped = new Set(subtract(list(this.#session.firstEffect ?? once.effect), list(once.effect)));
    if (skipped.size > 0)
      throw new NoVerdict(
        `some changes to ${[...skipped].join(", ")} only happened the first time. If they're an earlier request's late work, raise --settle. Otherwise, the service keeps state outside its databases.`,
      );
    const warm = await this.#runOnce([step], false);
    return keepRepeatedCalls(once, [once.varied!, warm], this.#backgroundCalls, restarted);
  }

  /** @throws NoVerdict if the cases left something in memory that changes the request's work. */
  async assertUnchanged(step: Step, once: CleanRun): Promise<void> {
    const { effect } = await this.#runOnce([step], false);
    const tables = listTables(differ(this.normalizer.apply(once.effect), this.normalizer.apply(effect)));
    if (tables.length > 0)
      throw new NoVerdict(
        `after the cases, a fault-free run leaves other data in ${tables.join(", ")}. If a column depends on the time, add --ignore TABLE.COLUMN.`,
      );
  }

  /** Sends requests one after another. */
  async run(targets: readonly Target[], isFresh = false): Promise<CleanRun> {
    const run = await this.#runOnce(targets, isFresh);
    if (this.hasVirtualTime || isFresh || targets.length > 1 || !isSuccess(run.responses[0]!)) return run;
    const again = await this.#runOnce(targets, false);
    if (this.#agree(run, again)) return keepRepeatedCalls(again, [run], this.#backgroundCalls);
    this.needsRestarts = true;
    return this.#runOnce(targets, true);
  }

  async #runOnce(targets: readonly Target[], isFresh: boolean): Promise<CleanRun> {
    const attempt = await this.#send(targets, isFresh);
    const isUsual =
      attempt.value &&
      isSuccess(attempt.value.responses[0]!) &&
      attempt.value.responses.every(({ status }) => status !== 429 && status !== 401);
    return readValue(isUsual || !attempt.isWarm ? attempt : await this.#send(targets, true));
  }

  /** Restarts the service, and then sends the request. */
  async runAfterRestart(step: Step): Promise<CleanRun> {
    const script: Script<CleanRun> = async (tools) => {
      await tools.restart();
      if (tools.hasCredentials(step)) await tools.signIn(step);
      return this.createScript([step])(tools);
    };
    return readValue(await this.attempt(script, true));
  }

  /** Runs the requests again with other IDs and times, to learn which fields vary. */
  async repeat(targets: readonly Target[], first: CleanRun): Promise<CleanRun> {
    const { normalizer } = this;
    const agrees = (other: CleanRun | undefined): boolean => other !== undefined && this.#agree(first, other);
    const reused = await this.#send(targets, false, first);
    const attempt = agrees(reused.value) ? reused : await this.#send(targets, true, first);
    const varied = readValue(attempt);
    const isRateLimited = reused.value?.responses.some(({ status }) => status === 429);
    if (attempt !== reused && isRateLimited === false && !this.hasVirtualTime) this.needsRestarts = true;
    if (agrees(varied)) normalizer.learn(first.effect, varied.effect, attempt.isWarm);
    const [one, other] = [normalizer.apply(first.effect), normalizer.apply(varied.effect)];
    if (differ(one, other).length === 0) return { ...first, varied };
    const lines = [one, other].map((changes) => describeChanges(changes).join("; "));
    throw new NoVerdict(
      `two fault-free runs differ. Leave out the table that varies with --ignore TABLE.\n  ${lines.join("\n  ")}`,
    );
  }

  /** Whether two runs have the same statuses, and write as many rows to each table. */
  #agree(one: CleanRun, other: CleanRun): boolean {
    const listShape = ({ responses, effect }: CleanRun): string[] => [
      responses.map(({ status }) => status).join(),
      ...effect.added.map(([table]) => table).filter((table) => !this.normalizer.ignored.has(table)),
    ];
    return differ(listShape(one), listShape(other)).length === 0;
  }

  /** Lists a run's calls, without background polls. Of a loop, it keeps the first three turns and the last. */
  listOwnCalls({ calls, foregroundCalls }: CleanRun): Call[] {
    const own = calls.filter(({ label }, index) => index < foregroundCalls || !this.#backgroundCalls.has(label));
    const lastTurns = new Map(own.slice(0, foregroundCalls).map(({ label, nth }) => [label, nth]));
    return own.filter(({ label, nth }) => nth < 3 || nth === lastTurns.get(label));
  }

  /** Returns a script that sends requests one after another. */
  createScript(targets: readonly Target[], variedFrom?: CleanRun): Script<CleanRun> {
    return async (tools) => {
      if (variedFrom) await tools.vary(variedFrom.effect);
      const startedAtMs = Date.now();
      const { calls } = tools.watch();
      const responses: Response[] = [];
      for (const target of targets) {
        if (responses.length > 0) await tools.pause("next-request");
        responses.push(await tools.send(target));
      }
      const [foregroundCalls, durationMs] = [calls.length, Date.now() - startedAtMs];
      const effect = await tools.settle();
      return { responses, effect, foregroundCalls, durationMs, calls: [...calls], held: await tools.countHeld() };
    };
  }

  async #watchIdle(first: CleanRun): Promise<void> {
    const idle = readValue(await this.attempt((tools) => tools.watchIdle()));
    this.polls = [...new Map(idle.calls.map((call) => [call.label, call])).values()];
    for (const { label } of idle.calls) this.#backgroundCalls.add(label);
    const { hints, ignored } = this.normalizer;
    const own = first.calls.filter(({ label }) => !this.#backgroundCalls.has(label));
    for (const table of this.normalizer.listTouchedTables(idle.effect)) {
      const isWritten = own.some((call) => mayReach(call, table, hints.catalog ?? []));
      const changed = isWritten ? listJobColumns(idle.effect, table, hints.keyColumns.get(table) ?? []) : [];
      const columns = changed.filter((column) => !this.#plan.ignore.includes(`${table}.${column}`));
      if (columns.length === 0) {
        this.backgroundTables.add(table);
        ignored.add(table);
      } else {
        this.jobColumns.set(table, [...(this.jobColumns.get(table) ?? []), ...columns]);
        for (const column of columns) ignored.add(`${table}.${column}`);
      }
    }
  }

  #send(targets: readonly Target[], isFresh: boolean, variedFrom?: CleanRun): Promise<Attempt<CleanRun>> {
    return this.attempt(this.createScript(targets, variedFrom), isFresh);
  }
}
