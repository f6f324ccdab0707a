// Carries out one run of a script on real processes.
import { setTimeout } from "node:timers/promises";
import type { Contender, LateWork, Overlapped, Target, Tools, Trap, Watch } from "../backend.ts";
import { mayTouch } from "../calls.ts";
import type { Delivery } from "../client/client.ts";
import { subtractRows } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import type { Response, Step } from "../types.ts";
import { Crash } from "./service-processes.ts";
import type { Member } from "./service-processes.ts";
import { overtake, startTogether } from "./overlap.ts";
import { ArmedTrap } from "./proxy/wire.ts";
import { briefMs, compare } from "./testbed.ts";
import type { Testbed } from "./testbed.ts";
import type { StoreSnapshot } from "./sandbox.ts";
import type { FirstPass } from "./first-pass.ts";
import { isAlive } from "./threads.ts";
import { openTunnel } from "./tunnel.ts";

/** The time at which each effect was read. */
const endTimesMs = new WeakMap<Effect, number>();
/** Longer than the client's wait between a WebSocket's handshake and its message. */
const abandonSocketMs = 400;
const never = new Promise<never>(() => {});

/** Ends a run on a warm service, so that it starts over on a fresh one. */
export class NeedsRestart extends Error {}

interface RunOptions {
  readonly testbed: Testbed;
  readonly firstPass: FirstPass;
  readonly start: StoreSnapshot;
  /** A new finding only counts on a fresh service, so a warm one gets shorter waits where they can only add alarms. */
  readonly isWarm: boolean;
  readonly hangMs: number;
}

export class ProcessTools implements Tools {
  readonly instances: number;
  wasSprung = false;
  hasHung = false;
  /** Whether the service may still be working on this script, and so has to be restarted before the next. */
  isRestless = false;
  /** Once it's set, a script that a crash interrupted can't affect the next one. */
  isOver = false;
  diagramEnd: number | undefined;
  readonly #options: RunOptions;
  readonly #testbed: Testbed;
  readonly #startedAtMs = Date.now();
  #baseline: StoreSnapshot["rows"];
  #quietMs = briefMs;
  #pollMs = briefMs;
  /** Whether a fault or an overlap may have left data that the first pass never showed to the pollers. */
  #isUnusual = false;
  #armed: ArmedTrap | undefined;
  /** The part of a fault that happens outside the proxy, while it's under way. */
  #fault: Promise<void> | undefined;
  #wasKilled = false;

  constructor(options: RunOptions) {
    this.#options = options;
    this.#testbed = options.testbed;
    this.#baseline = options.start.rows;
    this.instances = options.testbed.sandbox.instanceCount;
  }

  async send(target: Target, isCutOff = false): Promise<Response> {
    if (this.isOver) return never;
    const { testbed, firstPass, hangMs } = this.#options;
    const member = testbed.processes.members[target.instance ?? 0]!;
    const children = member.pids.filter(isAlive);
    this.#expect(target);
    testbed.wire.record({ from: "client", to: member.name, text: target.route });
    const talk = async (how: Delivery): Promise<Response> => {
      const port = target.method === "WEBSOCKET" ? await openTunnel(member.port, how.onSocket!) : how.port;
      return firstPass.client.send(target, { ...how, port, isCutOff });
    };
    // A script may not be awaiting this request yet, so an error has to end the run directly.
    const response = await testbed.deliver(member, talk, hangMs).catch((error: unknown) => testbed.fail(error));
    if (response === undefined || this.isOver) return never;
    testbed.wire.record({ from: member.name, to: "client", text: String(response.status) });
    this.hasHung ||= response.status === "hung";
    if (response.status === "closed" && !this.#wasKilled) await this.#checkChildren(member, children);
    return response;
  }

  async abandon(step: Step): Promise<void> {
    const sent = this.send(step, true);
    await this.#testbed.settle(step.method === "WEBSOCKET" ? abandonSocketMs : briefMs);
    this.#testbed.resetClients();
    await sent;
  }

  listResponses(steps?: readonly Step[]): Response[] {
    return this.#options.firstPass.client.listResponses(steps);
  }

  hasCredentials(step: Step): boolean {
    return this.#options.firstPass.client.hasCredentials(step);
  }

  async signIn(step: Step): Promise<void> {
    const { testbed, firstPass } = this.#options;
    const before = await testbed.snapshot();
    if (this.isOver) return never;
    await testbed.deliver(testbed.processes.members[0]!, (how) => firstPass.client.signIn(step, how));
    await this.pause();
    const { added, removed } = compare(before, await testbed.snapshot());
    this.#baseline = [...subtractRows(this.#baseline, removed), ...added];
  }

  watch(trap?: Trap): Watch {
    if (this.isOver) return { calls: [], sprung: never };
    if (trap !== undefined && (!("call" in trap) || trap.action === "stall" || trap.action === "delay-reply"))
      throw new Error(`The "${trap.action}" fault needs virtual time.`);
    const armed = (this.#armed = trap && new ArmedTrap(trap, () => this.#checkSender()));
    const sprung = armed?.sprung.promise.then(() => this.#onSpring(armed));
    return { calls: this.#testbed.wire.watch(armed), sprung: sprung ?? never };
  }

  overlap(first: Target, rival: Contender, trap?: Trap): Promise<Overlapped> {
    if (this.isOver) return never;
    this.#isUnusual = true;
    const pair = [first, rival.target];
    for (const target of pair) this.#expect(target);
    const { calls } = this.watch(trap);
    const context = {
      testbed: this.#testbed,
      calls,
      quietMs: this.#quietMs,
      pollMs: this.#pollMs,
      send: (target: Target) => this.send(target),
    };
    return this.#armed ? overtake(context, first, rival, this.#armed) : startTogether(context, pair);
  }

  pause(): Promise<void> {
    return this.#awaitQuiet(this.#quietMs);
  }

  /** Each dead connection in a pool may fail one request, and a circuit breaker may stay open for a minute. */
  async *backOff(retryAfterMs: number): AsyncIterable<void> {
    const { testbed, isWarm } = this.#options;
    // A rejection after a kill is only listed for review, so it isn't worth a long wait unless it asks for one.
    let leftMs = isWarm || (this.#wasKilled && retryAfterMs === 0) ? testbed.settleMs / 2 : 2 * testbed.hangMs;
    for (let delayMs = Math.max(briefMs, retryAfterMs); leftMs > 0; delayMs *= 2) {
      const waitMs = Math.min(delayMs, leftMs);
      leftMs -= waitMs;
      yield testbed.clock.until(({ idleMs }) => idleMs >= waitMs);
    }
  }

  async settle(awaited?: LateWork): Promise<Effect> {
    const { testbed, isWarm, start } = this.#options;
    if (isWarm && this.#isLikelyLost(awaited)) throw new NeedsRestart();
    // A reset comes after the reply, so there's no failed call to retry.
    const isLong = awaited !== undefined && !(awaited === "retry" && this.#armed?.trap.action === "reset");
    const { activity } = testbed.wire;
    const waitMs = isLong ? testbed.lateMs : !isWarm && this.#armed ? testbed.settleMs : this.#quietMs;
    await this.#awaitQuiet(waitMs);
    await this.#awaitPollers(waitMs);
    this.isRestless ||= isLong && activity !== testbed.wire.activity;
    const effect = {
      ...compare({ ...start, rows: this.#baseline }, await testbed.snapshot()),
      startedAtMs: this.#startedAtMs,
      existing: start.rows,
    };
    endTimesMs.set(effect, Date.now());
    return effect;
  }

  async watchIdle(): Promise<FirstPass["idle"]> {
    return this.#options.firstPass.idle;
  }

  async countHeld(): Promise<number> {
    const { sandbox, wire } = this.#testbed;
    let held = Infinity;
    // A background job may be in the middle of a transaction.
    for (let left = wire.background.size > 0 ? 4 : 1; left > 0 && held > 0; left--) {
      if (held !== Infinity) await this.#testbed.settle(briefMs);
      const counts = await Promise.all(sandbox.stores.map((store) => store.countHeld()));
      const total = counts.reduce((sum, count) => sum + count, 0);
      held = Math.min(held, total);
    }
    return held;
  }

  restart(): Promise<void> {
    return this.#restart(this.#testbed.processes.members.slice(0, 1));
  }

  async vary(from: Effect): Promise<void> {
    await Promise.all(this.#testbed.sandbox.stores.map((store) => store.skipIds()));
    // A time in seconds would look stable, so it has to differ whether it's truncated or rounded.
    const halfSeconds = Math.ceil((endTimesMs.get(from) ?? Date.now()) / 500);
    await setTimeout(Math.max(0, (halfSeconds + 1) * 500 - Date.now()));
  }

  endDiagram(): void {
    this.diagramEnd = this.#testbed.wire.timeline.length;
  }

  #expect({ route }: Target): void {
    this.#quietMs = Math.max(this.#quietMs, this.#options.firstPass.quietMs.get(route) ?? 0);
    this.#pollMs = Math.max(this.#pollMs, this.#options.firstPass.pollMs.get(route) ?? 0);
  }

  /** Waits for pollers that ignore a clean run, if this run changed a table that they read. */
  async #awaitPollers(waitedMs: number): Promise<void> {
    const { testbed, firstPass, start } = this.#options;
    if (!this.#isUnusual || this.#pollMs <= waitedMs) return;
    const { added, removed, expiring } = compare(start, await testbed.snapshot());
    const tables = new Set([added, removed, expiring!.added, expiring!.removed].flat().map(([table]) => table));
    if (tables.values().some((table) => firstPass.idle.calls.some((call) => mayTouch(call, table))))
      await this.#awaitQuiet(this.#pollMs);
  }

  /** With no queue, a write that's missing after it was dropped is usually a finding, which needs a fresh run anyway. */
  #isLikelyLost(awaited: LateWork | undefined): boolean {
    const [{ background, workers }, trap] = [this.#testbed.wire, this.#armed?.trap];
    return (
      awaited === "redelivery" && trap?.action === "drop" && trap.call.isWrite && background.size + workers.size === 0
    );
  }

  async #awaitQuiet(ms: number): Promise<void> {
    do {
      await this.#fault;
      if (!(await this.#testbed.settle(ms))) this.isRestless = true;
    } while (this.#fault !== undefined);
  }

  /** If the request can finish without the held call, that call was a poller's, and the case would test nothing. */
  async #checkSender(): Promise<void> {
    const { clock, pendingRequests, wire, settleMs } = this.#testbed;
    const waiting = [...pendingRequests];
    const hasFinished = (): boolean => !waiting.some((pending) => pendingRequests.has(pending));
    await clock.until(({ idleMs }) => hasFinished() || idleMs >= settleMs / 2);
    if (hasFinished())
      wire.disturbance =
        "a poller sends the same call, and got its fault. Turn the poller off, or run it with --worker.";
  }

  #onSpring(armed: ArmedTrap): void {
    const { call, action } = armed.trap;
    this.wasSprung = true;
    this.#isUnusual = true;
    // A worker that loses its queue may pause before it takes the next script's jobs.
    this.isRestless ||= call.isFromWorker === true && call.decoded.kind === "redis" && !action.startsWith("hold");
    this.#fault = this.#finishFault(armed)
      .catch((error: unknown) => this.#testbed.fail(error))
      .finally(() => (this.#fault = undefined));
  }

  async #finishFault({ trap: { action }, link, released }: ArmedTrap): Promise<void> {
    const testbed = this.#testbed;
    if (action !== "kill" && action !== "disconnect" && action !== "reset") return;
    // A response that's already on its way gets out first, in every run.
    await testbed.clock.untilStill();
    if (action === "kill") return this.#restart(testbed.processes.members.filter(({ name }) => name === link!.sender));
    if (action === "disconnect") {
      testbed.resetClients();
      await testbed.settle(briefMs);
    }
    released.resolve();
  }

  async #restart(members: readonly Member[]): Promise<void> {
    this.#wasKilled = true;
    await this.#testbed.stop(members);
    if (this.#armed?.trap.action === "hold") this.watch();
    await this.#testbed.startAll();
    // It started with this script's data, and may remember some of it.
    for (const member of members) member.isUsed = true;
  }

  /** A server such as gunicorn replaces a worker that dies, so the only signs are a closed connection and a missing PID. */
  async #checkChildren({ name, process }: Member, children: readonly number[]): Promise<void> {
    await this.#testbed.clock.untilStill();
    if (process !== undefined && !children.every(isAlive))
      this.#testbed.fail(new Crash(`a child process of ${name} died during the request`, process));
  }
}
