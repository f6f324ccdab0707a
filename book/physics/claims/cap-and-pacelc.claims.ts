import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, quorumRegisterExperiment } from "@fieldbook/lab";
import { addressPool, partitionedReplica, clientFailover } from "../scenarios/cap-and-pacelc.scenario.ts";
import { addressPoolScene } from "../scenes/cap-and-pacelc.scene.ts";

const expectedDuplicates = {
  value: 16,
  formula: "40 out of 100 chosen at random on each side: 40 · 40 / 100",
  seeds: 400,
} as const;

const addressesAssignedTwice = claim({
  id: "cut-off-servers-lend-addresses-twice",
  scene: addressPoolScene,
  description:
    "Two partitioned servers assign 16 of their 100 addresses twice. With half the pool each, they assign none twice.",
  experiment: addressPool,
  parameters: { shares: false },
  expect: agrees("doubles", { ...expectedDuplicates, within: 1 }),
  label: "One shared pool",
  control: {
    label: "Half the pool each",
    description: "Each server only assigns addresses from its own half, so it doesn’t need to coordinate.",
    parameters: { shares: true },
    expect: differs("doubles", { ...expectedDuplicates, by: 14 }),
  },
  figure: { kind: "sweep", parameter: "devices", values: [0, 10, 20, 30, 40, 50], metrics: ["doubles"], runs: 20 },
  sources: ["microsoft-dhcp-failover"],
  leavesOut: "Probing whether an address is in use. Real servers do that first, which catches some of the duplicates.",
  breaksWhen:
    "One side gets more devices than it has addresses. It rejects some, even though the other side has " +
    "addresses left.",
});

const noStaleReads = {
  value: 0,
  formula: "no read misses a write that was acknowledged before it",
  seeds: 60,
} as const;

const staleOrUnavailable = claim({
  id: "old-answers-or-no-answers",
  description:
    "While one of three servers is partitioned, a database that always responds returns stale values for half of " +
    "all reads.",
  experiment: partitionedReplica,
  parameters: { majority: false },
  expect: differs("staleReads", { ...noStaleReads, by: 30 }),
  label: "Respond locally",
  control: {
    label: "Require a majority",
    description:
      "The partitioned server can’t reach a second replica, so it doesn’t respond. Every response is up to date.",
    parameters: { majority: true },
    expect: agrees("staleReads", { ...noStaleReads, within: 0.01 }),
  },
  figure: { kind: "bars", metrics: ["staleReads", "unanswered"], runs: 10 },
  sources: ["gilbert-2002"],
  leavesOut: "Merging the replicas afterward, and users who switch servers.",
  breaksWhen: "Only one side writes. Then readers on that side always get the latest value.",
});

const noFailedWrites = { value: 0, formula: "every write gets a response", seeds: 30 } as const;

const clientsMustFailOver = claim({
  id: "users-who-move-do-not-notice-the-cut",
  description:
    "When one of three servers is partitioned from the majority, a third of all writes fail, unless clients fail " +
    "over to another server.",
  experiment: clientFailover,
  parameters: { moves: false },
  expect: differs("unanswered", { ...noFailedWrites, by: 25 }),
  label: "Stick to one server",
  control: {
    label: "Try the next server",
    description: "After 300 ms with no response, clients retry on another server, which can reach a majority.",
    parameters: { moves: true },
    expect: agrees("unanswered", { ...noFailedWrites, within: 0.5 }),
  },
  figure: { kind: "bars", metrics: ["unanswered"], runs: 5 },
  sources: ["gilbert-2002", "brewer-2012"],
  leavesOut: "Users who have lost their own connection and can’t reach any server.",
  breaksWhen: "The users themselves are cut off, as at a site with no uplink. Then there’s no other server to try.",
});

const twoRoundTrips = {
  value: 134.5,
  formula: "two 66.25 ms round trips to the faster of two regions, plus 2 ms to the client",
  seeds: 100,
} as const;

const quorumReadLatency = claim({
  id: "agreement-costs-latency-every-day",
  description:
    "With regions 35 ms apart that all accept writes, a quorum read takes 134 ms, and a read from the nearest " +
    "replica takes 2 ms.",
  experiment: quorumRegisterExperiment,
  parameters: { latencyMin: 30, latencyMean: 35 },
  expect: agrees("readLatency", { ...twoRoundTrips, within: 2 }),
  label: "Quorum read",
  control: {
    label: "Read the nearest replica",
    description: "It doesn’t query any other region, so the result may be stale.",
    parameters: { latencyMin: 30, latencyMean: 35, read: 1, write: 1, readRepair: false },
    expect: differs("readLatency", { ...twoRoundTrips, by: 120 }),
  },
  figure: { kind: "bars", metrics: ["readLatency", "writeLatency"], runs: 5 },
  knobs: ["latencyMean", "read", "write", "readRepair"],
  sources: ["abadi-2012", "attiya-1995"],
  leavesOut: "Leader-based databases. They need one round trip, or none for users near the leader.",
  breaksWhen: "All the replicas are in one region. Then a round trip takes a millisecond or two.",
});

export const claims: readonly Claim[] = [
  addressesAssignedTwice,
  staleOrUnavailable,
  clientsMustFailOver,
  quorumReadLatency,
];
