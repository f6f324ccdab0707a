import type { OperationDraws } from "@fieldbook/engine";

/**
 * Whether a client's k-th operation is forced to be a read. Once the client has written enough, two in three are. The
 * rest are unchanged, so a healed system has to serve writes too.
 */
export const hasReachedWriteLimit = (k: number, writes: number, draws: OperationDraws): boolean =>
  k >= writes && draws.below(3, 9) > 0;

/** Picks the node for a client's k-th operation. Late operations go round robin, so a dead node isn't tried twice. */
export const pickNode = (client: number, k: number, writes: number, nodes: number, draws: OperationDraws): number =>
  k >= writes ? (client + k) % nodes : draws.below(nodes, 0);
