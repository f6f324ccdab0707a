/**
 * Mutual exclusion without a coordinator: requests are granted in the order of their logical timestamps.
 *
 * Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System" (CACM 21(7), 1978): the clock rules IR1 and
 * IR2 from the section "Logical Clocks", and the algorithm's five rules from "Ordering the Events Totally". The paper
 * assumes reliable FIFO channels, which `reliable-links.ts` provides. It also assumes that no process fails. Here, a
 * process persists its state before sending anything, so a crash is just a long pause. The critical section guards a
 * shared counter.
 *
 * The process in the critical section increments the counter, and its release carries the new value. Two processes
 * in the critical section at once would hand out the same number twice.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Message, Observed, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import {
  grantOrderWording,
  mutualExclusionLabels,
  mutualExclusionWording,
  withFormerLabels,
} from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { createDuplicatesMetric, createNodeTimeMetric } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { accept, areIdle, recordAck, openLinks, sendReliably, resend } from "./reliable-links.ts";
import type { LinkMessage, Links } from "./reliable-links.ts";
import { numbersAreUnique } from "./unique-numbers.ts";

export interface MutualExclusionConfig {
  /** The time spent in the critical section, in µs. */
  readonly hold: number;
  /** The retransmission timeout, in µs. */
  readonly resend: number;
}

/** The messages between processes, each with its timestamp T_m. */
type Payload =
  | { readonly kind: "request" | "acknowledge"; readonly time: number }
  | { readonly kind: "release"; readonly time: number; readonly value: number };

/** "T_m: P_i requests resource". */
export interface Request {
  readonly time: number;
  readonly node: string;
}

export type EnterRequest = Body & { readonly type: "enter" };
export type EnterReply = Body & { readonly type: "entered"; readonly value: number };
export type Requests = EnterRequest | LinkMessage<Payload>;

/** A process's durable state, in one record. */
export interface Process {
  /** C_i. */
  clock: number;
  /** The request queue: all unreleased requests. */
  queue: Request[];
  /** The latest timestamp received from each other process. */
  readonly latest: Map<string, number>;
  /** Accepted client requests, oldest first. The process requests the resource for one at a time. */
  readonly clients: Message[];
  /** This process's unreleased request. */
  own: Request | null;
  inSection: boolean;
  /** The latest counter value this process has seen. */
  value: number;
  readonly links: Links<Payload>;
  /** Each client's last request number. */
  readonly lastRequests: Map<string, number>;
}

export interface MutualExclusionState {
  readonly config: MutualExclusionConfig;
  readonly process: Process;
  /** Whether the retransmission timer is set. */
  resending: boolean;
}

type State = MutualExclusionState;
type Ctx = Context<Requests, EnterReply>;

export const lamportMutualExclusion = defineNode<State, Requests, EnterReply, MutualExclusionConfig>({
  name: "lamport-mutual-exclusion",
  durable: ["process"],
  init: (config, self, nodes) => ({
    config,
    process: {
      clock: 0,
      queue: [],
      latest: new Map(nodes.filter((name) => name !== self).map((name) => [name, 0])),
      clients: [],
      own: null,
      inSection: false,
      value: 0,
      links: openLinks(self, nodes),
      lastRequests: new Map(),
    },
    resending: false,
  }),
  start(state, ctx) {
    if (state.process.inSection) ctx.timer("leave", state.config.hold);
    scheduleResend(state, ctx);
  },
  on: {
    enter(state, message, ctx) {
      const { process } = state;
      const requestId = message.body.msg_id ?? 0;
      if (requestId <= (process.lastRequests.get(message.src) ?? -1)) return;
      process.lastRequests.set(message.src, requestId);
      process.clients.push(message);
      if (process.own === null) request(state, ctx);
    },
    frame(state, message, ctx) {
      const { links } = state.process;
      for (const payload of accept(links, message, ctx)) receive(state, message.src, payload, ctx);
    },
    heard(state, { src, body }) {
      recordAck(state.process.links, src, body.heard);
    },
  },
  timers: {
    leave,
    resend(state, _data, ctx) {
      state.resending = false;
      if (resend(state.process.links, ctx)) scheduleResend(state, ctx);
    },
  },
  view({ process }) {
    if (process.inSection) return `in critical section, counter ${process.value}`;
    return process.own === null ? `clock ${process.clock}` : `waiting since ${process.own.time}`;
  },
  describe(body) {
    if (body.type === "frame") return `${body.payload.kind} (${body.payload.time})`;
    return body.type === "entered" ? `entered ${body.value}` : body.type;
  },
});

/** Rule 1: sends the request to every other process and adds it to the local queue. */
function request(state: State, ctx: Ctx): void {
  const { process } = state;
  const time = tick(process);
  process.own = { time, node: ctx.self };
  process.queue.push(process.own);
  broadcast(state, { kind: "request", time }, ctx);
  enterIfGranted(state, ctx);
}

/** IR2 (b): the clock is set greater than or equal to its present value and greater than T_m. */
export function receive(state: State, src: string, payload: Payload, ctx: Ctx): void {
  state.process.clock = Math.max(state.process.clock, payload.time + 1);
  handlePayload(state, src, payload, ctx);
}

export function handlePayload(state: State, src: string, payload: Payload, ctx: Ctx): void {
  const { process } = state;
  process.latest.set(src, Math.max(process.latest.get(src)!, payload.time));
  if (payload.kind === "request") {
    // Rule 2: the request is queued and acknowledged.
    process.queue.push({ time: payload.time, node: src });
    if (process.own?.time === payload.time) ctx.mark("two requests had the same timestamp");
    send(state, src, { kind: "acknowledge", time: tick(process) }, ctx);
  } else if (payload.kind === "release") {
    // Rule 4: remove the sender's requests from the queue.
    process.queue = process.queue.filter(({ node }) => node !== src);
    process.value = Math.max(process.value, payload.value);
  }
  enterIfGranted(state, ctx);
}

/** Rule 5, tested locally: (i) its request is first in the queue, and (ii) every other process has sent a later message. */
function enterIfGranted(state: State, ctx: Ctx): void {
  const { process } = state;
  const { own: ownRequest } = process;
  if (ownRequest === null || process.inSection) return;
  const others = process.queue.filter(({ node }) => node !== ctx.self);
  if (!others.every((other) => isBefore(ownRequest, other))) return;
  const hasLaterFromAll = [...process.latest.values()].every((time) => time > ownRequest.time);
  if (!hasLaterFromAll) return ctx.mark("the first in its queue had to wait for the others' word");
  if (process.queue.length > 1) ctx.mark("a process entered while others waited");
  enter(state, ctx);
}

export function enter(state: State, ctx: Ctx): void {
  state.process.inSection = true;
  ctx.timer("leave", state.config.hold);
}

/** The relation "⇒": ordered by timestamp, with ties broken by process. */
const isBefore = (a: Request, b: Request): boolean => a.time < b.time || (a.time === b.time && a.node < b.node);

/** Leaves the critical section: writes the counter, releases the resource, and replies to the client. */
function leave(state: State, _data: number, ctx: Ctx): void {
  const { process } = state;
  process.value += 1;
  process.inSection = false;
  release(state, process.value, ctx);
  process.own = null;
  ctx.reply(process.clients.shift()!, { type: "entered", value: process.value });
  if (process.clients.length > 0) request(state, ctx);
}

/** Rule 3: removes its request from the queue and broadcasts a release. */
export function release(state: State, value: number, ctx: Ctx): void {
  const { process } = state;
  process.queue = process.queue.filter(({ node }) => node !== ctx.self);
  broadcast(state, { kind: "release", time: tick(process), value }, ctx);
}

/** IR1: the clock is incremented between any two successive events. */
function tick(process: Process): number {
  process.clock += 1;
  return process.clock;
}

function send(state: State, dest: string, payload: Payload, ctx: Ctx): void {
  sendReliably(state.process.links, dest, payload, ctx);
  scheduleResend(state, ctx);
}

function broadcast(state: State, payload: Payload, ctx: Ctx): void {
  for (const peer of ctx.peers) send(state, peer, payload, ctx);
}

function scheduleResend(state: State, ctx: Ctx): void {
  if (state.resending) return;
  state.resending = true;
  ctx.timer("resend", state.config.resend);
}

const mutualExclusion: Property<MutualExclusionState> = {
  id: "one-at-a-time",
  description: "No two processes are in the critical section at once (condition I).",
  formerWording: mutualExclusionWording,
  watch: () => (node, nodes) => {
    if (!node.state.process.inSection) return undefined;
    const other = nodes.find(({ name, state }) => name !== node.name && state.process.inSection);
    return other === undefined ? undefined : `${node.name} and ${other.name} are both in the critical section.`;
  },
};

const grantedInOrder: Property<MutualExclusionState> = {
  id: "granted-in-order",
  description: "Requests are granted in the order they were made: by timestamp, then by process (condition II).",
  formerWording: grantOrderWording,
  watch() {
    let last: Request | undefined;
    return ({ name, state }) => {
      const { inSection, own: ownRequest } = state.process;
      if (!inSection || ownRequest === null || (last?.node === name && last.time === ownRequest.time)) return undefined;
      const previous = last;
      last = { time: ownRequest.time, node: name };
      if (
        previous === undefined ||
        previous.time < ownRequest.time ||
        (previous.time === ownRequest.time && previous.node < name)
      ) {
        return undefined;
      }
      return `${name} entered with timestamp ${ownRequest.time} after ${previous.node} entered with ${previous.time}.`;
    };
  },
};

const receiveFollowsSend: Property<MutualExclusionState> = {
  id: "receipt-is-later",
  kind: "step",
  description:
    "A process's clock is ahead of every timestamp it has received, so a receive is later than its send (clock condition).",
  watch:
    () =>
    ({ name, state: { process } }) => {
      for (const [sender, time] of process.latest) {
        if (time === 0 || time < process.clock) continue;
        return `${name}'s clock shows ${process.clock} after a message that ${sender} sent at ${time}.`;
      }
      return undefined;
    },
};

function createWorkload(size: WorkloadSize): Workload<EnterRequest, EnterReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next: (_client, k, draws) =>
      k >= size.operations
        ? undefined
        : {
            f: "enter",
            input: null,
            body: { type: "enter" },
            node: draws.below(size.nodes, 0),
            think: draws.below(milliseconds(160), 1),
          },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.value }),
  };
}

/** Lamport's mutual exclusion, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, EnterReply, MutualExclusionConfig> = {
  id: "lamport-mutual-exclusion",
  title: "Mutual exclusion with logical clocks",
  description:
    "Processes enter a critical section in request timestamp order. There's no coordinator: each process keeps the whole queue.",
  leavesOut:
    "As the paper notes, a process that fails permanently blocks all the others. Here, data on disk survives a crash.",
  source: "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7), 1978",
  node: lamportMutualExclusion,
  config: { hold: milliseconds(10), resend: milliseconds(40) },
  nodes: { default: 3, min: 2, max: 7 },
  clients: 3,
  operations: 6,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(5), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    withFormerLabels(
      asTheProtocolSays(
        "requests-are-remembered",
        "once-a-request",
        "clocks-tick",
        "arrived-is-not-kept",
        "arrived-is-told",
        "nothing-needless",
      ),
      mutualExclusionLabels,
    ),
    mutualExclusion,
    grantedInOrder,
    receiveFollowsSend,
    numbersAreUnique,
  ],
  recovers: {
    within: seconds(3),
    settled: (core) =>
      core.every(
        ({ state: { process } }) => process.own === null && process.queue.length === 0 && areIdle(process.links),
      ),
  },
  prompt: { answers: milliseconds(110), settles: milliseconds(45) },
  settings: {
    hold: {
      label: "time in the critical section",
      unit: "ms",
      min: 1,
      max: 1000,
      help: "How long a process stays in the critical section.",
    },
    resend: {
      label: "resend timeout",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "Unacknowledged messages are resent after this long.",
    },
  },
  measures: {
    metrics: {
      numbersGivenTwice: createDuplicatesMetric("numbers issued twice"),
      // A process that crashes in the critical section is still in it after restarting.
      twoHolders: createNodeTimeMetric(
        "time with two processes in the critical section",
        ({ state }: Observed<MutualExclusionState>) => state.process.inSection,
        2,
      ),
    },
  },
  sometimes: [
    "two requests had the same timestamp",
    "the first in its queue had to wait for the others' word",
    "a process entered while others waited",
  ],
};
