import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, quorumRegisterExperiment, violated } from "@fieldbook/lab";
import { quorumReadScene } from "../scenes/consistency-models.scene.ts";
import { claims as localReplicaClaims } from "./consistency-models-local.claims.ts";
import { anyWorkload, manySeeds, seeds } from "./consistency-models-shared.ts";

/** Three replicas of one register. Reads and writes wait for two of them. */
const majorities = { nodes: 3, read: 2, write: 2 } as const;

/** Every fault that ABD's proof allows, all at once. */
const allFaults = {
  partitions: 2,
  crashes: 2,
  loss: 1,
  duplicates: 1,
  reordered: 5,
} as const;

/** The chapter's network, in ms. Latency between nodes is a minimum plus an exponential component. */
const latency = { latencyMin: 1, latencyMean: 20, clientLatency: 1 } as const;

/**
 * The mean time in ms for a node to query both peers and get the first response. A round trip is twice the minimum
 * latency plus the sum of two exponentials with mean m. The faster of two such sums takes 1.25 m on average: the
 * probability that one exceeds t is (1 + t/m) e^(−t/m), and the integral of its square is 1.25 m.
 */
const roundTrip = 2 * latency.latencyMin + 1.25 * (latency.latencyMean - latency.latencyMin);
const twoRoundTrips = {
  value: 2 * latency.clientLatency + 2 * roundTrip,
  formula: "2 · 1 ms to the client and back + 2 round trips of 2 · 1 ms + 1.25 · 19 ms",
  seeds,
};

const overlappingQuorums = claim({
  id: "overlapping-quorums-are-not-linearizable",
  description: "Majority reads and writes aren’t enough: without read repair, a later read can return an older value.",
  experiment: quorumRegisterExperiment,
  parameters: { ...majorities, readRepair: false },
  expect: violated("linearizable", { seeds }),
  label: "Quorum reads only",
  control: {
    label: "With read repair",
    description:
      "If each read writes its value back to a majority before returning, no later read returns an older value.",
    parameters: { ...majorities, readRepair: true },
    expect: holds("linearizable", { seeds: manySeeds }),
    whatever: anyWorkload,
  },
  knobs: ["readRepair", "read", "write", "nodes", "writes", "latencyMean"],
  figure: { kind: "operations" },
  scene: quorumReadScene,
  sources: ["attiya-1995", "herlihy-1990"],
  leavesOut: "Crashes, partitions, and lost messages.",
  breaksWhen:
    "No read overlaps a write, or reads wait for every node (set the read quorum to 3). Then reads stay in " +
    "order without repair.",
});

const abdIsLinearizable = claim({
  id: "abd-is-linearizable",
  description:
    "A quorum register with read repair stays linearizable, no matter what crashes or how messages are delivered.",
  experiment: quorumRegisterExperiment,
  parameters: { ...majorities, readRepair: true, ...allFaults },
  expect: holds("linearizable", { seeds: 20_000 }),
  whatever: [...anyWorkload, ...Object.keys(allFaults)],
  label: "With read repair",
  control: {
    label: "Without read repair",
    description: "With the same faults but no second round trip, later reads return older values.",
    parameters: { ...majorities, readRepair: false, ...allFaults },
    expect: violated("linearizable", { seeds }),
  },
  knobs: ["readRepair", "partitions", "crashes", "loss", "duplicates", "reordered"],
  figure: { kind: "runs", runs: 100, violated: "had a stale read", held: "didn’t" },
  sources: ["attiya-1995", "lynch-1997"],
  leavesOut: "Multiple registers. The result holds for those too, since linearizability is local.",
  breaksWhen: "The read and write quorums don’t overlap (set both to 1), or a node loses data it had stored.",
});

const secondRoundTrip = claim({
  id: "read-repair-costs-a-round-trip",
  description:
    "If messages take 20 ms on average, a read with repair takes 53.5 ms: two round trips to the faster of the " +
    "other two nodes.",
  experiment: quorumRegisterExperiment,
  parameters: { ...majorities, readRepair: true, ...latency },
  expect: agrees("readLatency", { ...twoRoundTrips, within: 0.5 }),
  label: "With read repair",
  control: {
    label: "Without read repair",
    description: "Without read repair, a read takes one round trip: 27.8 ms.",
    parameters: { ...majorities, readRepair: false, ...latency },
    expect: differs("readLatency", { ...twoRoundTrips, by: 25 }),
  },
  knobs: ["readRepair", "latencyMean", "nodes", "read", "write"],
  figure: { kind: "bars", metrics: ["readLatency"], runs: 100 },
  sources: ["attiya-1995", "attiya-1994"],
  leavesOut: "Skipping the repair when all the responses agree.",
  breaksWhen: "All the responses to a read agree, and the system skips the second round trip, as many do.",
});

const alwaysResponds = { value: 100, formula: "every operation gets a response", seeds } as const;

const partitionsCostAvailability = claim({
  id: "majorities-can-not-answer-everybody",
  description:
    "With two partitions per run, a register that waits for a majority fails to respond to more than one " +
    "operation in twenty.",
  experiment: quorumRegisterExperiment,
  parameters: { ...majorities, readRepair: true, partitions: 2 },
  expect: differs("answered", { ...alwaysResponds, by: 5 }),
  label: "Wait for a majority",
  control: {
    label: "Respond locally",
    description:
      "With quorums of one, nothing waits. Every operation gets a response, but the register is no longer linearizable.",
    parameters: { nodes: 3, read: 1, write: 1, readRepair: true, partitions: 2 },
    expect: agrees("answered", { ...alwaysResponds, within: 0.01 }),
  },
  knobs: ["partitions", "read", "write", "timeout"],
  figure: { kind: "bars", metrics: ["answered"], runs: 40 },
  sources: ["gilbert-2002"],
  leavesOut: "Clients that retry. More of their operations would succeed, some of them late.",
  breaksWhen: "Clients retry on another node and reach one that’s in the majority.",
});

export const claims: readonly Claim[] = [
  overlappingQuorums,
  abdIsLinearizable,
  secondRoundTrip,
  partitionsCostAvailability,
  ...localReplicaClaims,
];
