// Runs scripts on the service, and makes the clean runs that every other run is compared with.
import { NoVerdict } from "../backend.ts";
import type { Attempt, Backend, Script, Session, Target, Tools } from "../backend.ts";
import type { Call } from "../calls.ts";
import type { CleanRun } from "../checks/runs.ts";
import { describeChanges } from "../data/describe-changes.ts";
import { differ } from "../data/effects.ts";
import { Normalizer } from "../data/normalizer.ts";
import type { Context } from "../replay/explain.ts";
import { describeRejection, isDenied, isSuccess } from "../responses.ts";
import type { Response, SearchPlan, Step } from "../types.ts";
import { BackgroundWork } from "./background-work.ts";
import { chooseClock, OutOfBudget } from "./budget.ts";
import { createContext } from "./context.ts";
import { keepRepeatedCalls } from "./repeated-calls.ts";

/** @throws NoVerdict if the script didn't finish. */
export function readValue<Value>({ value, crash, problem }: Attempt<Value>): Value {
  if (crash !== undefined) throw new NoVerdict(`with no faults, ${crash}`);
  if (problem !== undefined) throw new NoVerdict(problem);
  return value!;
}

/** Shared by every starting state of one probed request. */
interface RequestScope {
  readonly plan: SearchPlan;
  readonly backend: Backend;
  /** The time at which the request's budget runs out, on the clock from `chooseClock`. */
  deadlineMs: number;
  /** Only one session can run at a time. */
  running?: Session;
}

/** The service in one starting state. */
export class Service {
  /** The requests that build that state. */
  readonly earlier: readonly Step[];
  readonly scope: RequestScope;
  readonly normalizer: Normalizer;
  readonly background = new BackgroundWork();
  /** The number of processes that serve requests. */
  instances = 1;
  /** The reason that some requests couldn't overlap on one instance. */
  obstacle: "unread" | "silent" | undefined;
  /** Whether every run needs a restart, because the service remembers earlier ones. */
  needsRestarts = false;
  readonly session: Session;
  /** The request whose credentials expire, and so are renewed before each script. */
  #expiring: Step | undefined;

  constructor(earlier: readonly Step[], scope: RequestScope) {
    this.earlier = earlier;
    this.scope = scope;
    this.session = scope.backend.open(earlier);
    this.normalizer = new Normalizer(scope.plan.ignore, scope.backend.hints);
  }

  startingAfter(earlier: readonly Step[]): Service {
    return new Service(earlier, this.scope);
  }

  get hasVirtualTime(): boolean {
    return this.scope.backend.hasVirtualTime;
  }

  get hasBackgroundWork(): boolean {
    return this.background.labels.size > 0 || this.scope.plan.workers.length > 0;
  }

  get context(): Context {
    return createContext(this.scope.plan, this.earlier, this.background.labels);
  }

  async renewCredentials(tools: Tools): Promise<void> {
    if (this.#expiring) await tools.signIn(this.#expiring);
  }

  /** @throws OutOfBudget */
  async attempt<Value>(script: Script<Value>, isFresh = false): Promise<Attempt<Value>> {
    const leftMs = this.scope.deadlineMs - chooseClock(this.hasVirtualTime)();
    if (leftMs <= 0) throw new OutOfBudget();
    if (this.scope.running !== this.session) await this.close();
    this.scope.running = this.session;
    return this.session.attempt(
      async (tools) => {
        this.instances = tools.instances;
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
    await this.scope.running?.close();
  }

  /** @throws NoVerdict if a fresh service rejects the request, even after a new sign-in. */
  async runFirst(step: Step): Promise<CleanRun> {
    let attempt = await this.#send([step], true);
    if (isDenied(readValue(attempt).responses[0]!)) {
      this.#expiring = step;
      attempt = await this.#send([step], true);
    }
    const run = readValue(attempt);
    if (isSuccess(run.responses[0]!)) return run;
    throw new NoVerdict(describeRejection(step, run.responses[0]!, attempt.log, this.scope.plan.schemaHint));
  }

  /** Sends requests one after another. */
  async run(targets: readonly Target[], isFresh = false): Promise<CleanRun> {
    const run = await this.runOnce(targets, isFresh);
    if (this.hasVirtualTime || isFresh || targets.length > 1 || !isSuccess(run.responses[0]!)) return run;
    const again = await this.runOnce(targets, false);
    if (this.haveSameShape(run, again)) return keepRepeatedCalls(again, [run], this.background.labels);
    this.needsRestarts = true;
    return this.runOnce(targets, true);
  }

  async runOnce(targets: readonly Target[], isFresh: boolean): Promise<CleanRun> {
    const attempt = await this.#send(targets, isFresh);
    const isUsual =
      attempt.value &&
      isSuccess(attempt.value.responses[0]!) &&
      attempt.value.responses.every(({ status }) => status !== 429 && status !== 401);
    return readValue(isUsual || !attempt.isWarm ? attempt : await this.#send(targets, true));
  }

  /** Runs the requests again with other IDs and times, to learn which fields vary. */
  async repeat(targets: readonly Target[], first: CleanRun): Promise<CleanRun> {
    const { normalizer } = this;
    const agrees = (other: CleanRun | undefined): boolean => other !== undefined && this.haveSameShape(first, other);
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
  haveSameShape(one: CleanRun, other: CleanRun): boolean {
    const listShape = ({ responses, effect }: CleanRun): string[] => [
      responses.map(({ status }) => status).join(),
      ...effect.added.map(([table]) => table).filter((table) => !this.normalizer.ignored.has(table)),
    ];
    return differ(listShape(one), listShape(other)).length === 0;
  }

  /** Lists a run's calls, without background polls. For a loop, it keeps the first three iterations and the last. */
  listOwnCalls({ calls, foregroundCalls }: CleanRun): Call[] {
    const own = calls.filter(({ label }, index) => index < foregroundCalls || !this.background.labels.has(label));
    const lastIterations = new Map(own.slice(0, foregroundCalls).map(({ label, nth }) => [label, nth]));
    return own.filter(({ label, nth }) => nth < 3 || nth === lastIterations.get(label));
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
      const run = { responses, effect, foregroundCalls, durationMs, calls: [...calls] };
      return { ...run, otherResponses: tools.listResponses(), held: await tools.countHeld() };
    };
  }

  #send(targets: readonly Target[], isFresh: boolean, variedFrom?: CleanRun): Promise<Attempt<CleanRun>> {
    return this.attempt(this.createScript(targets, variedFrom), isFresh);
  }
}
