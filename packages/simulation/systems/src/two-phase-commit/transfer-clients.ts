import type { Body, Workload, WorkloadSize } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";

export type CommitDecision = "commit" | "abort";

export type TransferRequest = Body & {
  readonly type: "transfer";
  /** Account indexes. */
  readonly from: number;
  readonly to: number;
  readonly amount: number;
};
export type TransferReply = Body & { readonly type: "done"; readonly outcome: CommitDecision };

/** Clients that transfer random amounts between two accounts. */
export function createTransferClients(size: WorkloadSize): Workload<TransferRequest, TransferReply> {
  const accounts = size.nodes - 1;
  return {
    clients: size.clients,
    timeout: milliseconds(250),
    next(_client, k, draws) {
      if (k >= size.operations) return undefined;
      const from = draws.below(accounts, 0);
      const to = (from + 1 + draws.below(accounts - 1, 1)) % accounts;
      const amount = 1 + draws.below(6, 2);
      return {
        f: "transfer",
        input: [from, to, amount],
        body: { type: "transfer", from, to, amount },
        node: 0,
        think: draws.below(milliseconds(180), 3),
      };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.outcome }),
    // Some account always has money, so a transfer eventually succeeds.
    serves: (_invocation, reply) => reply.outcome === "commit",
  };
}
