/** Consistency models for registers, from linearizable to convergent. */
import { checkCausalMemory, checkConvergence, checkSequential, register } from "@fieldbook/check";
import type { Property } from "@fieldbook/engine";
import { createConsistencyProperty, linearizable } from "../shared/linearizable.ts";

export const linearizableRegister: Property<unknown> = linearizable(register);

/** Lamport (1979). */
export const sequential: Property<unknown> = createConsistencyProperty({
  id: "sequential",
  description: "All operations fit a single order that preserves each client's program order.",
  holds: (history) => `All ${history.length} operations fit a single order that keeps each client's order.`,
  check: (history, reduce) => checkSequential(history, register, { reduce }),
});

/** Ahamad et al. (1995). */
export const causal: Property<unknown> = createConsistencyProperty({
  id: "causal",
  description: "Each client's reads are consistent with an order in which causes precede their effects.",
  holds: () => "For each client, all operations fit a single order, with causes before their effects.",
  check: (history, reduce) => checkCausalMemory(history, { reduce }),
});

/** Each client's last operation is a read long after the last write. */
export const convergent: Property<unknown> = createConsistencyProperty({
  id: "convergent",
  description: "Once writes stop, all clients read the same value.",
  holds: () => "All final reads returned the same value.",
  check(history) {
    const last = new Map(history.map(({ client, called }) => [client, called]));
    return checkConvergence(history, { after: Math.min(...last.values()) });
  },
});
