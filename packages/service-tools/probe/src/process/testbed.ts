// The running parts of the process back end, and the operations that the first pass and the scripts share.
import type { Socket } from "node:net";
import { listStatements } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { Delivery } from "../client/client.ts";
import { subtractRows } from "../data/effects.ts";
import type { Effect, Row } from "../data/effects.ts";
import type { Fakes } from "../outside/fakes.ts";
import { ServiceProcesses } from "./service-processes.ts";
import type { Member } from "./service-processes.ts";
import { IdleClock } from "./idle-clock.ts";
import { Stubs } from "./proxy/stubs.ts";
import { Wire } from "./proxy/wire.ts";
import type { Sandbox, StoreSnapshot } from "./sandbox.ts";

export interface ProcessOptions {
  readonly fakes: Fakes;
  /** The idle time to wait for a request's late work. The default is 2 s. */
  readonly settleMs?: number;
  /** The idle time after which a request counts as hung. The default is 35 s. */
  readonly hangMs?: number;
}

/** The idle time after which an ordinary request is over. It outlasts a delayed TCP acknowledgment. */
export const briefMs = 50;

const compareRows = (before: readonly Row[], after: readonly Row[]): Effect => ({
  added: subtractRows(after, before),
  removed: subtractRows(before, after),
});

export const compare = (before: Omit<StoreSnapshot, "restore">, after: StoreSnapshot): Effect => ({
  ...compareRows(before.rows, after.rows),
  expiring: compareRows(before.expiring, after.expiring),
});

const sessionVerbs = new Set(["select", "show", "set", "begin", "start", "commit", "rollback", "listen"]);
const mayMigrate = (call: Call): boolean =>
  listStatements(call).some(({ verb, sql }) => !sessionVerbs.has(verb) || /_lock\b/i.test(sql));

interface PendingRequest {
  readonly controller: AbortController;
  socket?: Socket;
}

export class Testbed {
  readonly wire = new Wire();
  readonly pendingRequests = new Set<PendingRequest>();
  readonly sandbox: Sandbox;
  readonly stubs: Stubs;
  readonly processes: ServiceProcesses;
  readonly clock: IdleClock;
  readonly settleMs: number;
  /** The rare long wait, for a retry or a redelivery. */
  readonly lateMs: number;
  readonly hangMs: number;
  /** The session that used the service last. */
  owner: object | undefined;
  /** The latest failure, even if no work was being supervised then. */
  lastFailure: unknown;
  #canStartTogether: boolean | undefined;
  #fail: ((error: unknown) => void) | undefined;

  constructor(sandbox: Sandbox, { fakes, settleMs = 2000, hangMs = 35_000 }: ProcessOptions) {
    const [{ wire }, onFailure] = [this, (error: unknown) => this.fail(error)];
    this.sandbox = sandbox;
    this.settleMs = settleMs;
    this.lateMs = 5 * settleMs;
    this.hangMs = hangMs;
    this.stubs = new Stubs(fakes);
    this.processes = new ServiceProcesses(sandbox, wire, this.stubs, onFailure);
    this.clock = new IdleClock({ wire, stores: sandbox.stores, listPids: () => this.processes.listPids(), onFailure });
  }

  /** Runs some work until it ends, or until `fail` is called, as it is when the service crashes. */
  async supervise<Value>(work: () => Promise<Value>): Promise<Value> {
    const { promise: failed, reject } = Promise.withResolvers<never>();
    this.#fail = reject;
    try {
      return await Promise.race([work(), failed]);
    } finally {
      this.#fail = undefined;
      this.clock.clear();
    }
  }

  fail(error: unknown): void {
    this.lastFailure = error;
    this.#fail?.(error);
  }

  /** Starts the processes that aren't running. They take turns until they're known not to migrate or seed at startup. */
  async startAll(): Promise<void> {
    const stopped = this.processes.members.filter(({ process }) => process === undefined);
    if (this.#canStartTogether) return void (await Promise.all(stopped.map((member) => this.#start(member))));
    for (const member of stopped) await this.#start(member);
    // The first instance may have had tables to create, so the others show what a restart does.
    const later = this.wire.timeline.filter(({ from }) => from !== this.processes.members[0]!.name);
    this.#canStartTogether ??= !later.some(({ call }) => call !== undefined && mayMigrate(call));
  }

  async #start(member: Member): Promise<void> {
    await this.processes.start(member);
    // A worker has no port to show that it's ready, and Celery's sleeps for a second before it takes jobs.
    await this.clock.until(
      ({ quietMs, idleMs }) => idleMs >= this.settleMs || (!member.isWorker && quietMs >= 2 * briefMs),
    );
    member.pids = member.process?.pids() ?? [];
  }

  /** Kills processes, and waits until the stores have rolled back their transactions. */
  async stop(members = this.processes.members): Promise<void> {
    await this.processes.stop(members);
    this.wire.release();
    await this.clock.untilStill();
  }

  /** Waits until the service has made no call for some idle time. Returns false if it keeps making calls. */
  async settle(ms: number): Promise<boolean> {
    let isQuiet = false;
    await this.clock.until(({ quietMs, idleMs }) => (isQuiet = quietMs >= ms) || idleMs >= ms + this.lateMs);
    return isQuiet;
  }

  async snapshot(): Promise<StoreSnapshot> {
    const parts = await Promise.all(this.sandbox.stores.map((store) => store.snapshot()));
    const restoreStubs = this.stubs.save();
    return {
      rows: [...parts.flatMap(({ rows }) => rows), ...this.stubs.services.rows],
      expiring: parts.flatMap(({ expiring }) => expiring),
      restore: async () => void (await Promise.all([...parts.map((part) => part.restore()), restoreStubs()])),
    };
  }

  /** Has a client talk to an instance, and aborts it after `hangMs` of idle time in which nothing was held. */
  async deliver<Value>(
    member: Member,
    talk: (delivery: Delivery) => Promise<Value>,
    hangMs = this.hangMs,
  ): Promise<Value> {
    const request: PendingRequest = { controller: new AbortController() };
    let heldUntilMs = 0;
    member.isUsed = true;
    this.pendingRequests.add(request);
    void this.clock.until(({ idleMs }) => {
      if (this.wire.isHolding) heldUntilMs = idleMs;
      if (this.pendingRequests.has(request) && idleMs - heldUntilMs >= hangMs) request.controller.abort();
      return !this.pendingRequests.has(request);
    });
    try {
      const onSocket = (socket: Socket) => void (request.socket = socket);
      return await talk({ port: member.port, signal: request.controller.signal, onSocket });
    } finally {
      this.pendingRequests.delete(request);
      this.wire.activity++;
    }
  }

  resetClients(): void {
    for (const { socket, controller } of this.pendingRequests) {
      if (socket === undefined) controller.abort();
      else if (!socket.destroyed) socket.resetAndDestroy();
    }
  }
}
