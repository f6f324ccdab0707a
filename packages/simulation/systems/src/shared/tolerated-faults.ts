import type { FaultKind } from "@fieldbook/engine";

/** Messages can be delayed indefinitely or lost. */
const network = [
  "partition",
  "one-way-partition",
  "bridge",
  "isolation",
  "flapping",
  "loss",
  "duplication",
  "delay",
  "reordering",
  "clogging",
  "bandwidth",
] as const satisfies readonly FaultKind[];

const clocks = ["clock-step", "clock-drift", "sync-failure", "leap-second"] as const satisfies readonly FaultKind[];

/** Every fault except corrupt or lost disks. Surviving these takes durable state and no timing assumptions. */
export const allExceptDiskLoss: readonly FaultKind[] = [
  ...network,
  "crash",
  "pause",
  "slow-node",
  "torn-write",
  "full-disk",
  "slow-disk",
  ...clocks,
];

/** The same kinds in a different order. Faults are picked by list index, so reordering would change known runs. */
export const allExceptDiskLossReordered: readonly FaultKind[] = [
  ...network,
  "crash",
  "torn-write",
  "pause",
  "slow-node",
  "full-disk",
  "slow-disk",
  ...clocks,
];

/** One replica may stay down. Any of its updates that reached another replica must reach them all. */
export const allButOne = (nodes: number): number => Math.max(2, nodes - 1);
