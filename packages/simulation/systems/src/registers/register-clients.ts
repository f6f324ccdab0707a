import type { Body, Invocation, Workload } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

/** The client API shared by all registers. */
export type RegisterRequest =
  | (Body & { readonly type: "read" })
  | (Body & { readonly type: "write"; readonly value: number });

export type RegisterReply =
  | (Body & { readonly type: "read_ok"; readonly value: number | null })
  | (Body & { readonly type: "write_ok" });

export interface RegisterClientsOptions {
  readonly clients: number;
  readonly nodes: number;
  /** The number of operations per client. */
  readonly operations: number;
  /** The percentage of operations that are writes. */
  readonly writes: number;
  /** The maximum think time before a call. Think times are uniformly distributed. */
  readonly maxThink: Microseconds;
  readonly timeout: Microseconds;
  /** Whether a client always calls the same node. Default: a random node each time. */
  readonly home?: boolean;
  /** Whether only the first client writes, while the others read. */
  readonly oneWriter?: boolean;
  /** The lowest value written. Default: 0. */
  readonly firstValue?: number;
  /** If set, each client ends with a read after this time. */
  readonly finalReadAt?: Microseconds;
}

const read = { f: "read", input: null, body: { type: "read" } } as const;

/** Clients that read and write one register. Values are unique, so each read identifies the write it saw. */
export function registerClients(options: RegisterClientsOptions): Workload<RegisterRequest, RegisterReply> {
  const { clients, nodes, operations, finalReadAt, firstValue = 0 } = options;
  return {
    clients,
    timeout: options.timeout,
    next(client, k, draws): Invocation<RegisterRequest> | undefined {
      const node = options.home === true ? client % nodes : draws.below(nodes, 1);
      if (k >= operations) return undefined;
      const isFinal = k === operations - 1 && finalReadAt !== undefined;
      if (isFinal) return { ...read, node, think: 0, notBefore: finalReadAt };
      const thinkTime = draws.below(options.maxThink + 1, 2);
      const mayWrite = client === 0 || options.oneWriter !== true;
      if (!mayWrite || draws.below(100, 0) >= options.writes) return { ...read, node, think: thinkTime };
      const value = firstValue + client + clients * k;
      return { f: "write", input: value, body: { type: "write", value }, node, think: thinkTime };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "read_ok" ? reply.value : null }),
  };
}
