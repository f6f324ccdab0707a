import type { WorkloadSize } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { registerClients } from "./register-clients.ts";

/** Shared definition for registers that serve reads from the local replica. Each client always calls the same node. */
export const localRegister = {
  leavesOut:
    "There are no crashes or partitions, handling a message takes no time, and each client sticks to one node.",
  nodes: { default: 3, min: 2, max: 7 },
  clients: 3,
  operations: 7,
  workload: (size: WorkloadSize) =>
    registerClients({
      ...size,
      writes: 40,
      maxThink: milliseconds(40),
      timeout: milliseconds(2_000),
      home: true,
      finalReadAt: milliseconds(5_000),
    }),
  survives: [],
  measures: { registers: true },
} as const;
