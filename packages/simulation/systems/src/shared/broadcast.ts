import type { Body, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { pickNode } from "./late-writes.ts";

export type BroadcastRequest =
  | (Body & { readonly type: "broadcast"; readonly value: number })
  | (Body & { readonly type: "read" });
export type BroadcastReply =
  | (Body & { readonly type: "broadcast_ok" })
  | (Body & { readonly type: "read_ok"; readonly values: readonly number[] });

/**
 * Clients that broadcast unique numbers and occasionally read a node's log.
 *
 * @param randomOperations The number of operations sent to random nodes. Later ones go round robin.
 * @param pause The maximum think time before an operation.
 */
export const createBroadcastClients =
  (randomOperations: number, pause: Microseconds) =>
  (size: WorkloadSize): Workload<BroadcastRequest, BroadcastReply> => ({
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = pickNode(client, k, randomOperations, size.nodes, draws);
      const thinkTime = draws.below(pause, 1);
      if (draws.below(100, 2) < 20)
        return { f: "read", key: node, input: null, body: { type: "read" }, node, think: thinkTime };
      const value = client + size.clients * k;
      return { f: "broadcast", key: node, input: value, body: { type: "broadcast", value }, node, think: thinkTime };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "read_ok" ? reply.values : null }),
  });

type ValuesGetter<State> = (state: Readonly<State>) => readonly number[];

const deliveredOnce = <State>(getValues: ValuesGetter<State>): Property<State> => ({
  id: "delivered-once",
  description: "A member delivers each message once and never forgets a delivery.",
  watch() {
    const logs = new Map<string, number[]>();
    return ({ name, state }) => {
      const log = logs.get(name) ?? [];
      logs.set(name, log);
      const delivered = getValues(state);
      if (delivered.length < log.length) return `${name} forgot that it had delivered ${log.at(-1)}.`;
      for (const value of delivered.slice(log.length)) {
        if (log.includes(value)) return `${name} delivered ${value} twice.`;
        log.push(value);
      }
      return undefined;
    };
  },
});

const noCreation = <State>(getValues: ValuesGetter<State>): Property<State> => ({
  id: "nothing-invented",
  description: "Every delivered message was broadcast.",
  judge({ history, nodes }) {
    const broadcast = new Set(history.filter(({ f }) => f === "broadcast").map(({ input }) => input));
    for (const { name, state } of nodes) {
      const unknownValue = getValues(state).find((value) => !broadcast.has(value));
      if (unknownValue === undefined) continue;
      return { verdict: "violated", message: `${name} delivered ${unknownValue}, which nobody broadcast.` };
    }
    return { verdict: "holds", message: "Every delivered message was broadcast." };
  },
});

const acknowledgedSurvives = <State>(getValues: ValuesGetter<State>): Property<State> => ({
  id: "acknowledged-delivered",
  description: "If a client's message was acknowledged, the members deliver it.",
  judge({ history, nodes }) {
    const delivered = new Set(nodes.flatMap(({ state }) => getValues(state)));
    for (const [index, { f, outcome, input }] of history.entries()) {
      if (f !== "broadcast" || outcome !== "ok" || typeof input !== "number" || delivered.has(input)) continue;
      const message = `${input} was acknowledged, and at the end no member has delivered it.`;
      return { verdict: "violated", message, operations: [index] };
    }
    return { verdict: "holds", message: "Every acknowledged message was delivered." };
  },
});

const readsMatchLog = <State>(getValues: ValuesGetter<State>): Property<State> => ({
  id: "reads-show-the-log",
  description:
    "A read returns what its node had delivered by then: a prefix of its log, with everything acknowledged there before the read.",
  judge({ history, nodes }) {
    for (const [index, { f, key, output, called }] of history.entries()) {
      if (f !== "read" || !Array.isArray(output)) continue;
      const { name, state } = nodes[Number(key)]!;
      const log = getValues(state);
      const result = (output as readonly number[]).join(" ");
      if (log.slice(0, output.length).join(" ") !== result) {
        const message = `A read of ${name} showed ${result}; its log is ${log.join(" ")}.`;
        return { verdict: "violated", kind: "not of the log", message, operations: [index] };
      }
      const missing = history.findIndex(
        (other) =>
          other.f === "broadcast" && other.key === key && other.returned < called && !output.includes(other.input),
      );
      if (missing === -1) continue;
      const message = `${name} had acknowledged ${String(history[missing]!.input)}; a later read of it showed ${result || "nothing"}.`;
      return { verdict: "violated", kind: "stale", message, operations: [missing, index] };
    }
    return { verdict: "holds", message: "All reads return a prefix of a log." };
  },
});

/**
 * The guarantees of any broadcast protocol, regardless of ordering.
 *
 * @param getValues Returns the messages a member has delivered, in delivery order.
 */
export const createBroadcastProperties = <State>(getValues: ValuesGetter<State>): readonly Property<State>[] => [
  deliveredOnce(getValues),
  noCreation(getValues),
  acknowledgedSurvives(getValues),
  readsMatchLog(getValues),
];
