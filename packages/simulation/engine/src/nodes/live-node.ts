import { keyedRandom } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { NodeClock } from "./clock.ts";
import type { Body, Message } from "../network/message.ts";
import type { NodeDefinition } from "./node.ts";
import { NodeProcess } from "./node-process.ts";

/** The host services that a node needs to run outside a simulation. */
export interface Machine {
  /** The node's own name, and the names of all nodes. */
  readonly self: string;
  readonly nodes: readonly string[];
  /** The seed for the node's random decisions. */
  readonly seed: number;
  /** The wall clock time when `time` was 0. */
  readonly startedAt: Microseconds;
  time(): Microseconds;
  send(dest: string, body: Body): void;
  /** Calls `callback` after a delay. */
  after(delay: Microseconds, callback: () => void): void;
  log(text: string): void;
}

/** A node running outside a simulation. */
export interface LiveNode {
  /** @param durable The durable fields from the node's previous run. */
  start(durable?: Readonly<Record<string, unknown>>): void;
  receive(message: Message): void;
  /** A copy of its durable fields. */
  durable(): Readonly<Record<string, unknown>>;
}

/** Runs a node on a real clock, timers, and network. */
export function createLiveNode<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: NodeDefinition<State, Requests, Replies, Config>,
  config: Config,
  { self, nodes, seed, startedAt, time, send, after, log }: Machine,
): LiveNode {
  const types = new Map<string, number>();
  const node: NodeProcess<State, Requests, Replies, Config> = new NodeProcess(
    definition,
    config,
    {
      index: nodes.indexOf(self),
      self,
      nodes,
      clock: new NodeClock({ offset: startedAt, drift: 0 }),
      random: keyedRandom(seed),
      time,
      send,
      startTimer: (id, delay) =>
        after(delay, () => {
          const timer = node.takeTimer(id);
          if (timer !== undefined) node.onTimer(timer);
        }),
      startDisk: (id) =>
        after(0, () => {
          const operation = node.takeDisk(id);
          if (operation !== undefined) node.onDisk(operation);
        }),
      log,
      mark: () => undefined,
      // Report the error to the sender, as a real server would.
      assertKnownType: () => undefined,
    },
    undefined,
  );
  return {
    start(durable = {}) {
      const restored = Object.keys(node.durable()).filter((field) => field in durable);
      Object.assign(node.state, Object.fromEntries(restored.map((field) => [field, durable[field]])));
      node.start();
    },
    receive(message) {
      const { type } = message.body;
      if (!types.has(type)) types.set(type, types.size + 1);
      node.receive(message, types.get(type)!);
    },
    durable: () => node.durable(),
  };
}
