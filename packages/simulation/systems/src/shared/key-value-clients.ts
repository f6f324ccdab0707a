import type { Body, Invocation, OperationDraws, Workload } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

/** Client requests to a key-value store, as in Maelstrom's lin-kv workload. */
export type KeyValueRequest =
  | (Body & { readonly type: "read"; readonly key: number })
  | (Body & { readonly type: "write"; readonly key: number; readonly value: number })
  | (Body & { readonly type: "cas"; readonly key: number; readonly from: number | null; readonly to: number });

export type KeyValueReply =
  | (Body & { readonly type: "read_ok"; readonly value: number | null })
  | (Body & { readonly type: "write_ok" })
  | (Body & { readonly type: "cas_ok" });

export interface KeyValueClientsOptions {
  readonly clients: number;
  readonly nodes: number;
  /** Operations per client. */
  readonly operations: number;
  readonly keys: number;
  /** Percentage of operations that are writes. The rest are reads, except for `cas`. */
  readonly writes: number;
  /** Percentage of operations that are compare-and-sets. */
  readonly cas?: number;
  /** Maximum think time before a call. Think times are uniformly distributed. */
  readonly maxThink: Microseconds;
  readonly timeout: Microseconds;
  /** Picks the node for an operation. Default: a random node each time. */
  readonly nodeOf?: (client: number, k: number, draws: OperationDraws) => number;
}

/**
 * Clients that read, write, and compare-and-set a few keys. Values are unique, so a read identifies the write it
 * saw. A compare-and-set expects a value that a client may have written recently. A "precondition failed" reply
 * (error 22) means the key has a different value, and is checked like any other reply.
 */
export function keyValueClients(options: KeyValueClientsOptions): Workload<KeyValueRequest, KeyValueReply> {
  const { clients, nodes, operations, keys, writes, cas = 0, maxThink, timeout } = options;
  const getUniqueValue = (client: number, k: number): number => 1 + client + clients * k;
  const next = (client: number, k: number, draws: OperationDraws): Invocation<KeyValueRequest> | undefined => {
    if (k >= operations) return undefined;
    const node = options.nodeOf?.(client, k, draws) ?? draws.below(nodes, 1);
    const thinkTime = draws.below(maxThink + 1, 2);
    const key = draws.below(keys, 3);
    const kind = draws.below(100, 0);
    const value = getUniqueValue(client, k);
    if (kind < writes)
      return { f: "write", key, input: value, body: { type: "write", key, value }, node, think: thinkTime };
    if (kind < writes + cas) {
      const from = k === 0 ? null : getUniqueValue(draws.below(clients, 4), draws.below(k, 5));
      return {
        f: "cas",
        key,
        input: [from, value],
        body: { type: "cas", key, from, to: value },
        node,
        think: thinkTime,
      };
    }
    return { f: "read", key, input: null, body: { type: "read", key }, node, think: thinkTime };
  };
  return {
    clients,
    timeout,
    servers: Array.from({ length: nodes }, (_, node) => node),
    next,
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "read_ok" ? reply.value : null }),
    refused: ({ f }, { code }) => (f === "cas" && code === 22 ? { outcome: "ok", output: false } : undefined),
  };
}
