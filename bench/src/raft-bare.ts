import type { Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { EventQueue, keyedRandom, seconds } from "@fieldbook/kernel";
import { Clients } from "../../packages/simulation/engine/src/clients/clients.ts";
import type { RaftReply, RaftRequest, RaftState } from "../../packages/simulation/systems/src/raft/raft-state.ts";
import { raft } from "../../packages/simulation/systems/src/raft/raft.ts";
import { raftConfig, raftNames, raftWorkload } from "./raft-load.ts";

type Body = RaftRequest | RaftReply;
type Handler = (state: RaftState, message: unknown, ctx: Context<RaftRequest, RaftReply>) => void;

const handlers = new Map(Object.entries(raft.on) as unknown as [string, Handler][]);
const timers = new Map(Object.entries(raft.timers!) as unknown as [string, Handler][]);

const lossesPer32 = 2;
const minLatency = 1_000;
const latencySpread = 8_192;

/**
 * Runs the Raft benchmark's nodes and clients on a bare event queue that only delays or drops messages. It has no
 * tracing, hashing, copying, partitions, or clock skew, and isn't reproducible once a message is removed, so it
 * measures the cost of the nodes alone.
 */
class BareLoop {
  handled = 0;
  readonly #queue = new EventQueue<() => boolean>();
  readonly #clients: Clients<RaftRequest, RaftReply>;
  readonly #deliver = new Map<string, (message: Message<Body>) => boolean>();
  #randomState: number;

  constructor(seed: number) {
    this.#randomState = seed + 1;
    const clients = Array.from({ length: raftWorkload.clients }, (_, index) => `c${index + 1}`);
    this.#clients = new Clients<RaftRequest, RaftReply>({ workload: raftWorkload }, keyedRandom(seed), {
      names: clients,
      time: () => this.#queue.now,
      scheduleCall: (client, at) => this.#queue.push(at, () => (this.#clients.call(client, this.handled), true)),
      timeout: (client, operation) =>
        this.#schedule(raftWorkload.timeout, () => (this.#clients.handleTimeout(client, operation), false)),
      send: (client, node, body) => this.#send(clients[client]!, raftNames[node]!, body as RaftRequest),
      trace: () => undefined,
    });
    for (const [index, name] of clients.entries()) {
      this.#deliver.set(name, ({ body }) => this.#clients.receive(index, body, this.handled));
    }
    for (const name of raftNames) this.#start(name);
    this.#clients.start();
  }

  run(span: number): void {
    while (this.#queue.nextTime <= seconds(span)) if (this.#queue.pop()!()) this.handled += 1;
  }

  /** Returns a number from 0 to 2^15 − 1, using a minimal generator. */
  #nextRandom(): number {
    this.#randomState = (Math.imul(this.#randomState, 1_103_515_245) + 12_345) | 0;
    return (this.#randomState >>> 16) & 0x7fff;
  }

  #schedule(delay: Microseconds, callback: () => boolean): void {
    this.#queue.push(this.#queue.now + delay, callback);
  }

  #send(src: string, dest: string, body: Body): void {
    if ((this.#nextRandom() & 31) < lossesPer32) return;
    const deliver = this.#deliver.get(dest)!;
    this.#schedule(minLatency + (this.#nextRandom() % latencySpread), () => deliver({ src, dest, body }));
  }

  #start(self: string): void {
    const state = raft.init(raftConfig, self, raftNames);
    const ctx = this.#createContext(self, (name, data) => timers.get(name)!(state, data, ctx));
    this.#deliver.set(self, (message) => (handlers.get(message.body.type)!(state, message, ctx), true));
    raft.start!(state, ctx);
  }

  #createContext(self: string, onTimer: (name: string, data: number) => void): Context<RaftRequest, RaftReply> {
    const peers = raftNames.filter((name) => name !== self);
    const send = (dest: string, body: Body): void => this.#send(self, dest, body);
    const now = (): Microseconds => this.#queue.now;
    return {
      self,
      nodes: raftNames,
      peers,
      send,
      broadcast: (body) => peers.forEach((peer) => send(peer, body)),
      reply: ({ src, body: { msg_id: id } }, body) => send(src, { ...body, in_reply_to: id! } as RaftReply),
      timer: (name, delay, data = 0) => (this.#schedule(delay, () => (onTimer(name, data), true)), 0),
      now,
      monotonic: now,
      random: (bound) => this.#nextRandom() % bound,
      choose: (options) => options[this.#nextRandom() % options.length]!,
      mark: () => undefined,
      lost: [],
    } as Partial<Context<RaftRequest, RaftReply>> as Context<RaftRequest, RaftReply>;
  }
}

/** Runs the bare loop for `span` virtual seconds and returns the number of events handled. */
export function runBareRaft(span: number, seed: number): number {
  const loop = new BareLoop(seed);
  loop.run(span);
  return loop.handled;
}
