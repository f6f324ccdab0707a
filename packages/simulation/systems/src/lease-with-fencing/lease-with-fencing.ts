/**
 * A lock with a lease, and a storage server that rejects writes with an old fencing token.
 *
 * Gray and Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency" (SOSP 1989):
 * a lease expires on its own, so a crashed holder doesn't block others forever. The holder must assume a shorter lease
 * than the server does, counted from when it sent the request.
 *
 * Kleppmann, "How to do distributed locking" (2016): a lease can't stop a paused holder, or a delayed message, from
 * writing after it expires. So every lease has an increasing token, and the storage server rejects any token lower than
 * the highest it has seen. Reads carry the token too. If only writes did, an old holder could write between a newer
 * holder's read and write.
 *
 * n1 is the lock service, n2 is the storage server, and the rest are workers that increment a stored counter.
 */
import { checkLinearizable, illegal } from "@fieldbook/check";
import type { SequentialModel } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Message, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import { leaseExpiryWording, oneHolderWording, tokenOrderWording } from "@fieldbook/engine/former-wordings";
import { inMs, milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { createDuplicatesMetric, createNodeTimeMetric } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLossReordered } from "../shared/tolerated-faults.ts";

export interface LeaseConfig {
  /** The lease duration, on the lock service's monotonic clock. */
  readonly term: Microseconds;
  /** The holder's safety margin, which covers the drift of both clocks. */
  readonly margin: Microseconds;
  /** Time before a request is resent. */
  readonly retry: Microseconds;
}

export type LeaseRequest =
  | (Body & { readonly type: "increment" })
  | (Body & { readonly type: "acquire"; readonly number: number })
  | (Body & { readonly type: "release"; readonly token: number })
  | (Body & { readonly type: "get"; readonly token: number })
  | (Body & { readonly type: "put"; readonly token: number; readonly value: number });

export type LeaseReply =
  | (Body & { readonly type: "increment_ok"; readonly value: number })
  | (Body & { readonly type: "acquire_ok"; readonly token: number })
  | (Body & { readonly type: "held" })
  | (Body & { readonly type: "get_ok"; readonly value: number })
  | (Body & { readonly type: "put_ok" })
  | (Body & { readonly type: "refused" });

/** A worker's task for a client. */
interface Task {
  readonly request: Message;
  step: "acquire" | "get" | "put";
  token: number;
  /** When the lease expires, on the worker's monotonic clock. */
  until: Microseconds;
  /** The value to write, or null until the worker has read. */
  value: number | null;
  /** The worker retries when this expires. */
  timer: number;
}

export interface LeaseState {
  readonly config: LeaseConfig;
  /** Lock service only: the last token granted, its holder, the request, and the expiry. Durable, in one record. */
  loan: {
    readonly token: number;
    readonly holder: string | null;
    readonly number: number;
    readonly until: Microseconds;
  };
  /** Storage only: the value, the token that wrote it, and the highest token seen. Durable, in one record. */
  stored: { readonly value: number; readonly writtenBy: number; readonly highest: number };
  /** Workers only: one task at a time. */
  task: Task | null;
  /** How many lease requests a worker has started. Durable, so a new request never looks like an old one. */
  tasks: number;
  /** The request numbers a worker has seen, by client, for deduplication. Durable. */
  readonly taken: Map<string, number>;
}

type Ctx = Context<LeaseRequest, LeaseReply>;

const service = "n1";
const storage = "n2";

export const leaseWithFencing = defineNode<LeaseState, LeaseRequest, LeaseReply, LeaseConfig>({
  name: "lease-with-fencing",
  durable: ["loan", "stored", "tasks", "taken"],
  init: (config) => ({
    config,
    loan: { token: 0, holder: null, number: 0, until: 0 },
    stored: { value: 0, writtenBy: 0, highest: 0 },
    task: null,
    tasks: 0,
    taken: new Map(),
  }),
  on: {
    increment(state, message, ctx) {
      const requestId = message.body.msg_id ?? 0;
      if (requestId <= (state.taken.get(message.src) ?? -1)) return;
      // Record rejected requests too, so a duplicate isn't executed after the client was told it failed.
      state.taken.set(message.src, requestId);
      if (state.task !== null) return ctx.reply(message, { type: "error", code: 11, text: "busy with another" });
      state.task = { request: message, step: "acquire", token: 0, until: 0, value: null, timer: 0 };
      advance(state, state.task, ctx);
    },
    acquire(state, message, ctx) {
      const { loan: lease, config } = state;
      const isFree = lease.holder === null || ctx.monotonic() >= lease.until;
      const { number: taskNumber } = message.body;
      if (lease.holder === message.src && !isFree) {
        // The holder is retrying because the reply was lost, so it gets the same lease with the same expiry. A new
        // request needs a new token, since the storage server accepts one write per token.
        if (taskNumber === lease.number) return ctx.reply(message, { type: "acquire_ok", token: lease.token });
        if (taskNumber < lease.number) return;
      } else if (!isFree) return ctx.reply(message, { type: "held" });
      state.loan = {
        token: lease.token + 1,
        holder: message.src,
        number: taskNumber,
        until: ctx.monotonic() + config.term,
      };
      ctx.reply(message, { type: "acquire_ok", token: state.loan.token });
    },
    release(state, message) {
      // A late release must not end another worker's lease.
      if (message.body.token === state.loan.token) state.loan = { ...state.loan, holder: null };
    },
    get(state, message, ctx) {
      const { token } = message.body;
      const { stored } = state;
      if (token < stored.highest) return ctx.reply(message, { type: "refused" });
      state.stored = { ...stored, highest: token };
      ctx.reply(message, { type: "get_ok", value: stored.value });
    },
    put(state, message, ctx) {
      const { token, value } = message.body;
      const { stored } = state;
      if (token === stored.writtenBy) {
        ctx.mark("a write was sent twice");
        return ctx.reply(message, { type: "put_ok" });
      }
      if (token < stored.highest) {
        ctx.mark("a write with an older token was refused");
        return ctx.reply(message, { type: "refused" });
      }
      state.stored = { value, writtenBy: token, highest: token };
      ctx.reply(message, { type: "put_ok" });
    },
  },
  replies: {
    acquired(state, response, taskNumber, ctx) {
      const { task } = state;
      if (task?.step !== "acquire" || taskNumber !== state.tasks || response.body.type !== "acquire_ok") return;
      task.token = response.body.token;
      task.step = "get";
      advance(state, task, ctx);
    },
    read(state, response, taskNumber, ctx) {
      const { task } = state;
      if (task?.step !== "get" || taskNumber !== state.tasks) return;
      if (response.body.type === "refused") return restartTask(state, task, ctx);
      if (response.body.type !== "get_ok") return;
      task.value = response.body.value + 1;
      if (ctx.monotonic() >= task.until) return advance(state, task, ctx);
      task.step = "put";
      advance(state, task, ctx);
    },
    written(state, response, taskNumber, ctx) {
      const { task } = state;
      if (task?.step !== "put" || taskNumber !== state.tasks) return;
      // An earlier attempt at this write may have succeeded, so don't reply and leave the operation open.
      if (response.body.type === "refused") return finish(state, task, ctx);
      if (response.body.type !== "put_ok") return;
      ctx.reply(task.request, { type: "increment_ok", value: task.value! });
      finish(state, task, ctx);
    },
  },
  timers: {
    again(state, _data, ctx) {
      if (state.task !== null) advance(state, state.task, ctx);
    },
  },
  view({ loan: lease, stored, task }) {
    if (task !== null) return `${task.step}${task.token > 0 ? ` (token ${task.token})` : ""}`;
    if (stored.highest > 0) return `${stored.value} (token ${stored.highest})`;
    return lease.token > 0 ? `token ${lease.token} ${lease.holder === null ? "free" : `to ${lease.holder}`}` : "";
  },
  describe(body) {
    if (body.type === "put") return `put ${body.value} (token ${body.token})`;
    return "token" in body ? `${body.type} (token ${body.token})` : body.type;
  },
});

/** How long a worker waits for its write's outcome after the lease expires, in lease terms. */
const outcomeWaitTerms = 4;

/** Sends the request for the task's current step and retries until it gets a response or the lease expires. */
export function advance(state: LeaseState, task: Task, ctx: Ctx): void {
  const { config } = state;
  const now = ctx.monotonic();
  ctx.cancel(task.timer);
  if (task.step !== "acquire" && now >= task.until) {
    ctx.mark("a lease was over before the work was done");
    if (task.step === "get") return restartTask(state, task, ctx);
    // The write may still be in flight. It isn't resent, but its token is checked, so the response is valid.
    if (now >= task.until + outcomeWaitTerms * config.term) return finish(state, task, ctx);
    task.timer = ctx.timer("again", config.retry);
    return;
  }
  if (task.step === "acquire") {
    // Counted from the request, since the reply may be delayed. A new start time means a new request.
    if (task.until <= now) {
      state.tasks += 1;
      task.until = now + config.term - config.margin;
    }
    ctx.call(service, { type: "acquire", number: state.tasks }, "acquired", state.tasks);
  } else if (task.step === "get") {
    ctx.call(storage, { type: "get", token: task.token }, "read", state.tasks);
  } else {
    ctx.call(storage, { type: "put", token: task.token, value: task.value! }, "written", state.tasks);
  }
  task.timer = ctx.timer("again", config.retry);
}

/** Releases the lease and requests another. */
function restartTask(state: LeaseState, task: Task, ctx: Ctx): void {
  if (task.token > 0) ctx.send(service, { type: "release", token: task.token });
  task.step = "acquire";
  task.token = 0;
  task.until = 0;
  advance(state, task, ctx);
}

function finish(state: LeaseState, task: Task, ctx: Ctx): void {
  ctx.cancel(task.timer);
  ctx.send(service, { type: "release", token: task.token });
  state.task = null;
  state.tasks += 1;
}

const atMostOneHolder: Property<LeaseState> = {
  id: "one-holder",
  description: "The lock passes to another worker only after its holder has released it or its lease has expired.",
  formerWording: oneHolderWording,
  watch() {
    let last: LeaseState["loan"] | undefined;
    return ({ name, state: { loan: lease, config } }, nodes) => {
      if (name !== service) return undefined;
      const previous = last;
      last = lease;
      if (previous === undefined || previous.holder === null || lease.holder === previous.holder) return undefined;
      if (lease.holder !== null) {
        if (lease.until - config.term >= previous.until) return undefined;
        return `n1 granted token ${String(lease.token)} to ${lease.holder} while ${previous.holder} still held the lease.`;
      }
      const task = nodes.find((node) => node.name === previous.holder)?.state.task;
      if (task?.token !== lease.token || task.step === "acquire") return undefined;
      return `${previous.holder} is still working with token ${String(lease.token)}, but n1 thinks the lock is free.`;
    };
  },
};

/** Gray and Cheriton's condition: no holder relies on an expired lease. */
const holdersRespectExpiry: Property<LeaseState> = {
  id: "holders-stop-in-time",
  kind: "step",
  description: "A worker considers its lease expired before the service does.",
  formerWording: leaseExpiryWording,
  watch:
    () =>
    ({ name, state: { task } }, nodes, time) => {
      const { loan: lease } = nodes[0]!.state;
      if (lease.holder !== name || lease.token !== task?.token) return undefined;
      if (task.until <= lease.until + computeMaxDrift(time)) return undefined;
      return `${name} relies on token ${String(lease.token)} until ${inMs(task.until)}, but the lease expires at ${inMs(lease.until)}.`;
    },
};

/** Kleppmann's condition: the token increases monotonically, on both sides. */
const tokensIncrease: Property<LeaseState> = {
  id: "tokens-rise",
  kind: "step",
  description:
    "The lock service never reissues an earlier token, and the storage server never forgets the highest token it has seen.",
  formerWording: tokenOrderWording,
  watch() {
    const highestTokens = new Map<string, number>();
    return ({ name, state: { loan: lease, stored } }) => {
      const token = Math.max(lease.token, stored.highest);
      const previous = highestTokens.get(name) ?? 0;
      highestTokens.set(name, token);
      return token >= previous
        ? undefined
        : `${name}'s token went backward from ${String(previous)} to ${String(token)}.`;
    };
  },
};

/** A counter model. Each increment returns the new value. */
const counter: SequentialModel<number> = {
  initial: 0,
  step: (value, { output }) => (output === undefined || output === value + 1 ? value + 1 : illegal),
  stateKey: (value) => value,
};

const linearizable: Property<LeaseState> = {
  id: "linearizable",
  description: "No increment is lost: there's a single order in which each returns one more than the previous.",
  judge({ history }, explain) {
    const result = checkLinearizable(history, counter, { reduce: explain });
    if (result.verdict === "holds") return { verdict: "holds", message: "Every increment counted once." };
    if (result.verdict === "unknown") return { verdict: "unknown", message: result.message };
    const { says: message, operations } = result.contradiction;
    return { verdict: "violated", message, operations };
  },
};

/** Clients that send increments to the workers (n3 and up). */
function createWorkload(size: WorkloadSize): Workload<LeaseRequest, LeaseReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(400),
    next(_client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = 2 + draws.below(size.nodes - 2, 0);
      return { f: "increment", input: null, body: { type: "increment" }, node, think: draws.below(120_000, 1) };
    },
    complete: (_invocation, reply) => ({
      outcome: "ok",
      output: reply.type === "increment_ok" ? reply.value : null,
    }),
  };
}

export const correctSystem: CorrectSystem<LeaseState, LeaseRequest, LeaseReply, LeaseConfig> = {
  id: "lease-with-fencing",
  title: "A lease with fencing tokens",
  description: "Workers increment a counter in shared storage while holding a lock with a lease and a fencing token.",
  leavesOut: "The lock service and the storage server are single nodes, so there's no progress while either is down.",
  source: "Gray and Cheriton (SOSP 1989); Kleppmann, How to do distributed locking (2016)",
  node: leaseWithFencing,
  config: { term: milliseconds(60), margin: milliseconds(2), retry: milliseconds(25) },
  nodes: {
    default: 5,
    min: 3,
    max: 7,
    description: "n1 is the lock service, n2 is the storage server, and the rest are workers.",
  },
  clients: 3,
  operations: 8,
  workload: createWorkload,
  survives: allExceptDiskLossReordered,
  limits: { down: 5 },
  properties: [
    asTheProtocolSays(
      "one-loan-an-asking",
      "done-is-given-back",
      "told-at-once",
      "asked-again-in-time",
      "no-way-back",
      "told-when-stored",
      "requests-are-remembered",
    ),
    atMostOneHolder,
    holdersRespectExpiry,
    tokensIncrease,
    linearizable,
  ],
  // A worker that stays down must not keep the lock. Its clients move to another worker.
  recovers: { within: milliseconds(10_000), core: (nodes) => Math.max(3, nodes - 1), always: 2 },
  prompt: { answers: milliseconds(300) },
  settings: {
    term: { label: "lease duration", unit: "ms", min: 5, max: 10000, help: "How long a worker may hold the lock." },
    retry: { label: "retry interval", unit: "ms", min: 1, max: 5000, help: "Time before a request is resent." },
  },
  measures: {
    metrics: {
      lostIncrements: createDuplicatesMetric("lost increments"),
      twoHolders: createNodeTimeMetric(
        "time with two workers holding the lock",
        ({ up, state: { task } }) => up && task !== null && task.step !== "acquire",
        2,
      ),
    },
  },
  sometimes: [
    "a write was sent twice",
    "a write with an older token was refused",
    "a lease was over before the work was done",
  ],
};

/**
 * The maximum skew `time` into the run, between two monotonic clocks or between one clock and true time. Each clock
 * drifts by at most 200 ppm, and the extra millisecond covers rounding and the steps within one event.
 */
const computeMaxDrift = (time: Microseconds): Microseconds => milliseconds(1) + Math.ceil(time * 400e-6);
