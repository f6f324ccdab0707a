/** Runs a real experiment on a simulated service in virtual time, so that a minute of it takes milliseconds. */
import { syncBuiltinESMExports } from "node:module";
import timers, { setImmediate, setTimeout as sleep } from "node:timers/promises";
import type { ExperimentName } from "../catalog.ts";
import type { Config, Sample } from "../config/config.ts";
import { resolveConfig } from "../config/resolve.ts";
import type { Edge, Verdict } from "../finding.ts";
import { createConditions } from "../records.fixture.ts";
import type { CallRecord, RequestOutcome, RequestRecord } from "../records.ts";
import { Client } from "../run/client.ts";
import type { Action, Link } from "../run/link.ts";
import { endCall, passThrough } from "../run/link.ts";
import type { Conditions } from "../verdicts/conditions.ts";
import { experiments } from "./experiments.ts";
import type { Trial } from "./trial.ts";
import { Inconclusive } from "./trial.ts";

/** Replaces `sleep` and `performance.now` while `task` runs. Vitest's fake timers don't cover `node:timers/promises`. */
async function runInVirtualTime<Value>(task: () => Promise<Value>): Promise<Value> {
  let now = 0;
  const sleepers: { readonly until: number; readonly wake: () => void }[] = [];
  const sleepVirtually = (delay = 0, value?: unknown) =>
    new Promise((resolve) => {
      const until = now + delay;
      sleepers.splice(sleepers.findLastIndex((other) => other.until <= until) + 1, 0, {
        until,
        wake: () => resolve(value),
      });
    });
  // A spy would record every call, which takes longer than the experiment.
  const real = { now: performance.now, sleep };
  performance.now = () => now;
  timers.setTimeout = sleepVirtually as typeof sleep;
  syncBuiltinESMExports();
  try {
    const result = task();
    const settled = Promise.allSettled([result]).then(() => true);
    while (!(await Promise.race([settled, setImmediate(false)]))) {
      if (sleepers.length === 0 || now > 600_000) throw new Error("The experiment is stuck.");
      now = sleepers[0]!.until;
      while (sleepers[0]?.until === now) sleepers.shift()!.wake();
    }
    return await result;
  } finally {
    performance.now = real.now;
    timers.setTimeout = real.sleep;
    syncBuiltinESMExports();
  }
}

const never = new Promise<never>(() => undefined);

interface CallOptions {
  readonly name?: string;
  readonly key?: string;
  readonly connection?: number;
  /** By default, the service waits forever. */
  readonly timeout?: number;
  /** Abandons the call when it resolves. */
  readonly cancel?: Promise<unknown>;
}

/** Status 504 means that the service gave up, and 502 that the connection failed. */
interface Reply {
  readonly status: number;
  readonly retryAfterSeconds?: number;
}

/** A proxy and its dependency, which takes 1 ms per call. */
class FakeLink implements Link {
  readonly port = 0;
  readonly calls: CallRecord[] = [];
  readonly problems = new Set<string>();
  readonly commits: number[] = [];
  lostCommit: number | undefined;
  fault: (call: CallRecord) => Action = passThrough;
  /** The connections that the service keeps open. Once they're silenced, each one hangs a call. */
  idleConnections = 0;
  #silentConnections = 0;
  #isOpen = true;

  async call({ name = "GET /prices", key, connection = this.calls.length, timeout, cancel = never }: CallOptions = {}) {
    if (!this.#isOpen) return { status: 502 };
    const call: CallRecord = { name, key, connection, start: performance.now(), outcome: "open" };
    this.calls.push(call);
    const gaveUp = Promise.race([timeout === undefined ? never : sleep(timeout), cancel]);
    const reply: Reply = await Promise.race([this.#respond(call), gaveUp.then(() => ({ status: 504 }))]);
    endCall(call, "abandoned");
    return reply;
  }

  /** Commits a transaction, and returns whether the reply arrived. */
  commit(): boolean {
    return this.commits.push(performance.now()) - 1 !== this.lostCommit;
  }

  silence(): number {
    return (this.#silentConnections = this.idleConnections);
  }

  close(): Promise<void> {
    this.#isOpen = false;
    return Promise.resolve();
  }

  listen(): Promise<void> {
    this.#isOpen = true;
    return Promise.resolve();
  }

  async #respond(call: CallRecord): Promise<Reply> {
    const action = this.#silentConnections-- > 0 ? "hang" : this.fault(call);
    if (action === "hang" || action === "trickle") return never;
    if (typeof action === "object" && "after" in action) await action.after;
    await sleep(1);
    if (action === "lose-reply") return { status: 502 };
    const isError = typeof action === "object" && "status" in action;
    endCall(call, isError ? "injected" : "served");
    return isError ? action : { status: 200 };
  }
}

/** One request, as the service sees it. */
interface Request {
  readonly link: FakeLink;
  /** The service's process. Setting `exit` ends it, and `isLoggedOut` denies requests until the next login. */
  readonly instance: { exit?: string; isLoggedOut?: boolean; signaled: Promise<void> };
  readonly id: string;
  /** Resolves when the caller disconnects. */
  readonly disconnected: Promise<unknown>;
}

export type Service = (request: Request) => Promise<RequestOutcome>;

export interface Setup {
  readonly config?: Partial<Config>;
  readonly edge?: Partial<Edge>;
  readonly sample?: Partial<Sample>;
  readonly conditions?: Partial<Conditions>;
  /** Handles a request that doesn't use the dependency, which is also the liveness check. */
  readonly bystander?: Service;
  /** Whether the service gives up on a call by killing the worker that made it. */
  readonly killsWorker?: boolean;
}

const defaults = resolveConfig(undefined, { command: ["x"], request: ["GET /"], dependency: ["API"], wait: "5s" });

function createTrial(service: Service, setup: Setup): Trial {
  const link = new FakeLink();
  let signal!: () => void;
  const instance: Request["instance"] = { signaled: new Promise((resolve) => (signal = resolve)) };
  const sample = { name: "GET /", ...setup.sample } as Sample;
  const bystander = setup.bystander && ({ name: "GET /health" } as Sample);
  const client = new Client(() => undefined, []);
  client.send = async (sent, timeout, options?: Parameters<Client["send"]>[2]): Promise<RequestRecord> => {
    const { id = `${performance.now()}`, signal: caller } = options ?? {};
    const start = performance.now();
    const aborted = new Promise((resolve) => caller?.addEventListener("abort", resolve));
    const disconnected = Promise.race([sleep(timeout), aborted]).then(() => "timeout" as const);
    const handle = sent === sample ? service : setup.bystander!;
    const respond = async (): Promise<RequestOutcome> => {
      if (instance.exit !== undefined) return "closed";
      return instance.isLoggedOut === true ? 401 : handle({ link, instance, id, disconnected });
    };
    const outcome = await Promise.race([respond(), disconnected]);
    const record = { start, end: performance.now(), outcome, ok: outcome === 200 };
    client.records.push(record);
    return record;
  };
  client.logIn = () => {
    instance.isLoggedOut = false;
    return Promise.resolve(undefined);
  };
  client.replaceLostLogin = () => client.logIn(0).then(() => true);
  const watched: CallRecord[] = [];
  const hasExited = () => setup.killsWorker === true && watched.some(({ outcome }) => outcome === "abandoned");
  const edge = {
    request: sample.name,
    dependency: "API",
    call: "GET /prices",
    protocol: "http",
    times: 1,
    ...setup.edge,
  };
  return {
    config: { ...defaults, liveness: bystander, ...setup.config },
    instance: Object.assign(instance, { client, signal }),
    link,
    edge,
    sample,
    callsPerRequest: edge.times,
    bystander,
    baseline: 5,
    workers: { watch: (call: CallRecord) => watched.push(call), hasExited },
  } as unknown as Trial;
}

/** Returns an experiment's verdicts. If it's inconclusive, that's one unknown verdict, as in a real run. */
export function runExperiment(name: ExperimentName, service: Service, setup: Setup = {}): Promise<Verdict[]> {
  const trial = createTrial(service, setup);
  const { config, edge, instance } = trial;
  const readConditions = (): Conditions =>
    createConditions({
      wait: config.wait,
      deadline: config.deadline,
      protocol: edge.protocol,
      countable: edge.protocol === "http",
      exit: instance.exit,
      ...setup.conditions,
    });
  const { run, mainCheck } = experiments[name];
  return runInVirtualTime(() => run(trial, readConditions)).catch((error: unknown) => {
    if (!(error instanceof Inconclusive)) throw error;
    return [{ check: mainCheck, result: "unknown", summary: error.message, hint: error.hint }];
  });
}

/** Returns a service that makes one call, and responds with its status. */
export const callOnce =
  (options?: CallOptions): Service =>
  async ({ link }) =>
    (await link.call(options)).status;

/** Returns a service that makes one call after another until one fails. `Infinity` is a call without a timeout. */
export const callInOrder =
  (...timeouts: readonly number[]): Service =>
  async ({ link }) => {
    for (const timeout of timeouts) {
      const { status } = await link.call({ timeout });
      if (status !== 200) return status;
    }
    return 200;
  };

/** A service that responds from its cache. */
export const neverCalls: Service = () => sleep(1, 200);

/** Returns a service that ends the user's session whenever a request fails. */
export const logsOutOnFailure =
  (service: Service): Service =>
  async (request) => {
    const outcome = await service(request);
    if (outcome !== 200) request.instance.isLoggedOut = true;
    return outcome;
  };

export const crashesOnFailure =
  (service: Service): Service =>
  async (request) => {
    if ((await service(request)) === 200) return 200;
    request.instance.exit = "code 1";
    return "closed";
  };
