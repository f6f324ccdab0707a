import type { Claim } from "@fieldbook/lab";
import {
  causalRegisterExperiment,
  claim,
  gossipRegisterExperiment,
  holds,
  orderedRegisterExperiment,
  violated,
} from "@fieldbook/lab";
import { anyWorkload, manySeeds, seeds } from "./consistency-models-shared.ts";

/** Claims about reading from the local replica. */

/** When each client has a local replica, the number of replicas and the message order can vary too. */
const anyReplicaSetup = [...anyWorkload, "nodes", "ordered", "reordered", "heldBack"] as const;

const orderedWrites = claim({
  id: "ordered-writes-are-sequential",
  description:
    "If every node applies all writes in the same order, reads from the nearest replica are sequentially consistent.",
  experiment: orderedRegisterExperiment,
  parameters: { applyInOrder: true },
  expect: holds("sequential", { seeds: manySeeds }),
  whatever: anyReplicaSetup,
  label: "Apply in one order",
  control: {
    label: "Apply on arrival",
    description:
      "If writes are applied as they arrive, a delayed one overwrites a newer one, and two clients see opposite orders.",
    parameters: { applyInOrder: false },
    expect: violated("sequential", { seeds }),
  },
  knobs: ["applyInOrder", "latencyMean", "ordered", "writes"],
  figure: { kind: "operations" },
  sources: ["lamport-1979", "attiya-1994"],
  leavesOut: "Multiple registers, and sequencer failures. Replacing the sequencer takes consensus.",
  breaksWhen: "A client moves to a node that’s further behind.",
});

const sequentialAllowsStaleReads = claim({
  id: "sequential-is-not-linearizable",
  description:
    "The same register isn’t linearizable: a read can return a value that was overwritten before the read began.",
  experiment: orderedRegisterExperiment,
  parameters: { applyInOrder: true, readAtSequencer: false },
  expect: violated("linearizable", { seeds }),
  label: "Read the nearest replica",
  control: {
    label: "Read from the sequencer",
    description:
      "If the node that numbers the writes also serves the reads, every operation takes effect there at a single instant.",
    parameters: { applyInOrder: true, readAtSequencer: true },
    expect: holds("linearizable", { seeds: manySeeds }),
    whatever: anyReplicaSetup,
  },
  knobs: ["readAtSequencer", "latencyMean", "think"],
  figure: { kind: "runs", runs: 100, violated: "had a stale read", held: "didn’t" },
  sources: ["attiya-1994", "herlihy-1990"],
  leavesOut: "Clients that explicitly request the latest value when they need it and wait for it.",
  breaksWhen: "Replicas catch up before the next read begins (try a mean latency of 1 ms).",
});

const causesComeFirst = claim({
  id: "causes-come-first",
  description:
    "If a replica only applies a write after everything its writer had seen, no client sees an effect before its cause.",
  experiment: causalRegisterExperiment,
  parameters: { waitForCauses: true },
  expect: holds("causal", { seeds: manySeeds }),
  whatever: [...anyReplicaSetup, "oneWriter"],
  label: "Wait for causal dependencies",
  control: {
    label: "Apply immediately",
    description: "If writes are applied as they arrive, a client can see the new value and then the old one again.",
    parameters: { waitForCauses: false },
    expect: violated("causal", { seeds }),
  },
  knobs: ["waitForCauses", "latencyMean", "writes"],
  figure: { kind: "operations" },
  sources: ["ahamad-1995", "bouajjani-2017"],
  leavesOut: "Multiple registers, and the cost of sending dependencies with every write.",
  breaksWhen: "A client moves to a node that hasn’t yet applied everything the client has seen.",
});

const causalIsNotSequential = claim({
  id: "causal-is-not-sequential",
  description:
    "A causally consistent register isn’t sequentially consistent: two clients can see two writes in opposite orders.",
  experiment: causalRegisterExperiment,
  parameters: { waitForCauses: true, oneWriter: false },
  expect: violated("sequential", { seeds }),
  label: "All clients write",
  control: {
    label: "One client writes",
    description:
      "If only one client writes, it has seen every earlier write, so all replicas apply them in the same order.",
    parameters: { waitForCauses: true, oneWriter: true },
    expect: holds("sequential", { seeds: manySeeds }),
    whatever: anyReplicaSetup,
  },
  knobs: ["oneWriter", "writes", "latencyMean"],
  figure: { kind: "runs", runs: 100, violated: "disagree on the order", held: "agree" },
  sources: ["ahamad-1995"],
  leavesOut: "A rule that decides which of two concurrent writes wins.",
  breaksWhen: "Writes are so rare that each one reaches every replica before the next begins.",
});

const gossipConverges = claim({
  id: "gossip-converges",
  description:
    "If each node compares its value with a random peer’s every 100 ms, all replicas converge, even with 20% " +
    "message loss.",
  experiment: gossipRegisterExperiment,
  parameters: { antiEntropy: true, loss: 20 },
  expect: holds("convergent", { seeds }),
  label: "With anti-entropy",
  control: {
    label: "Send each write once",
    description: "A lost write is never resent, so clients still read different values long after the last write.",
    parameters: { antiEntropy: false, loss: 20 },
    expect: violated("convergent", { seeds }),
  },
  knobs: ["antiEntropy", "loss", "interval"],
  figure: { kind: "runs", runs: 100, violated: "still disagree", held: "agree" },
  sources: ["demers-1987", "vogels-2009"],
  leavesOut:
    "Multiple registers, and how quickly the replicas converge. The final reads come at least two seconds after " +
    "the last write.",
  breaksWhen: "Clients never stop writing, or a node stays partitioned.",
});

const clockSkewLosesWrites = claim({
  id: "clocks-decide-who-wins",
  description:
    "If the latest timestamp wins and clocks are off by up to 100 ms, a value can beat the write that replaced it.",
  experiment: gossipRegisterExperiment,
  parameters: { antiEntropy: true, loss: 20, clockOffset: 100 },
  expect: violated("causal", { seeds }),
  label: "Clocks off by 100 ms",
  control: {
    label: "Perfect clocks",
    description:
      "For a single register, perfect clocks are enough: a write that replaces a value always has a later timestamp.",
    parameters: { antiEntropy: true, loss: 20, clockOffset: 0 },
    expect: holds("causal", { seeds }),
    whatever: [...anyReplicaSetup, "loss"],
  },
  knobs: ["clockOffset", "think", "loss"],
  figure: { kind: "runs", runs: 100, violated: "an old value wins", held: "the newest survives" },
  sources: ["demers-1987", "thomas-1979"],
  leavesOut: "Multiple registers. With those, even perfect clocks don’t preserve causality.",
  breaksWhen: "Clocks differ by less than the time between a write and the one that replaces it.",
});

export const claims: readonly Claim[] = [
  orderedWrites,
  sequentialAllowsStaleReads,
  causesComeFirst,
  causalIsNotSequential,
  gossipConverges,
  clockSkewLosesWrites,
];
