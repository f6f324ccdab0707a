import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, raftSystem, systemExperiment, violated } from "@fieldbook/lab";
import {
  clusterSize,
  partitionedLeader,
  sendOnlyLeader,
  replaceServer,
  slowDisks,
} from "../scenarios/consensus.scenario.ts";
import { identicalTimeouts } from "../scenarios/partial-failure.scenario.ts";

/** A single server is down 10% of the time and takes about 1.5 s to become leader after each of about ten restarts. */
const singleServerDowntime = { value: 115, formula: "1,000 s × 0.1 + 10 restarts × 1.5 s", seeds: 60 } as const;

const twoServersDoubleDowntime = claim({
  id: "a-second-server-doubles-the-outage",
  description: "Two servers that both have to store every write are down nearly twice as long as one.",
  experiment: clusterSize,
  parameters: { servers: 2 },
  expect: differs("silence", { ...singleServerDowntime, by: 40 }),
  label: "Two servers",
  control: {
    label: "One server",
    description: "Writes stop only when that one server fails.",
    parameters: { servers: 1 },
    expect: agrees("silence", { ...singleServerDowntime, within: 25 }),
  },
  figure: { kind: "sweep", parameter: "servers", values: [1, 2, 3, 4, 5, 6, 7], metrics: ["silence"], runs: 60 },
  sources: ["etcd-faq"],
  leavesOut:
    "Realistic failure rates. Real servers are down for minutes a year rather than 10% of the time, but the curve " +
    "has the same shape.",
  breaksWhen: "The second server is a non-voting replica. Then one server decides on its own, and writes can be lost.",
});

const incompleteLeader = claim({
  id: "a-leader-must-have-the-log",
  description:
    "If servers vote for a candidate that’s missing a committed write, clients read the value that the write had " +
    "replaced.",
  experiment: systemExperiment(raftSystem),
  parameters: { mistake: "votes-for-any-log" },
  expect: violated("linearizable", { seeds: 1_000, atLeast: 50 }),
  label: "Vote for anyone",
  control: {
    label: "Compare logs first",
    description: "A server only votes for a candidate whose log is at least as up to date as its own.",
    parameters: { mistake: "none" },
    expect: holds("linearizable", { seeds: 1_000 }),
  },
  figure: { kind: "runs", runs: 100, violated: "an acknowledged write was lost", held: "nothing was lost" },
  knobs: ["mistake", "strength", "faults"],
  sources: ["ongaro-2014"],
  leavesOut:
    "The long quiet periods in a real cluster. A one-second run has as many faults as a data center sees in years.",
  breaksWhen: "No leader fails, so there’s no election.",
});

const allWritesFail = { value: 100, formula: "no write succeeds for a minute", seeds: 30 } as const;

const oneWayPartition = claim({
  id: "a-deaf-leader-stops-all-writes",
  description: "A leader that can send but not receive blocks all writes, even though every server is up.",
  experiment: sendOnlyLeader,
  parameters: { quorumTimeout: 0 },
  expect: agrees("unanswered", { ...allWritesFail, within: 1 }),
  label: "The leader doesn’t step down",
  control: {
    label: "The leader steps down",
    description: "A leader that doesn’t hear from a majority steps down, and the others elect a new one.",
    parameters: { quorumTimeout: 500 },
    expect: differs("unanswered", { ...allWritesFail, by: 50 }),
  },
  figure: { kind: "bars", metrics: ["unanswered"], runs: 5 },
  sources: ["ongaro-2014", "howard-2020"],
  leavesOut:
    "Clients that retry on another server. One client in five sends to the leader that can’t receive and gets " +
    "no response either way.",
  breaksWhen: "The leader can’t send either. Then the followers miss its heartbeats and elect a new one.",
});

/** The leader waits for the fast follower and the first of the three slow ones. */
const slowMajority = {
  value: 213.3,
  formula: "200 ms for the disk + 13.3 ms of network time to the fastest of three",
  seeds: 30,
} as const;

const thirdSlowDisk = claim({
  id: "the-third-slow-disk-counts",
  description:
    "If three of four followers have slow disks, every write pays the full delay. If only two do, writes barely " +
    "slow down.",
  experiment: slowDisks,
  parameters: { slow: 3 },
  expect: agrees("writeLatency", { ...slowMajority, within: 5 }),
  label: "Three slow disks",
  control: {
    label: "Two slow disks",
    description: "The leader and the two fast followers form a majority, so writes don’t wait for the others.",
    parameters: { slow: 2 },
    expect: differs("writeLatency", { ...slowMajority, by: 150 }),
  },
  figure: { kind: "sweep", parameter: "slow", values: [0, 1, 2, 3, 4], metrics: ["writeLatency"], runs: 30 },
  sources: ["etcd-faq"],
  leavesOut: "Disks that are only slow some of the time, as real ones are. Here the delay is constant.",
  breaksWhen: "The leader’s own disk is slow. Then one slow disk is enough.",
});

const permanentOutage = { value: 100, formula: "no write gets a response", seeds: 30 } as const;

const addBeforeRemove = claim({
  id: "remove-before-you-add",
  description: "Adding a new server before removing a dead one can stop a cluster permanently.",
  experiment: replaceServer,
  parameters: { first: "add" },
  expect: agrees("unanswered", { ...permanentOutage, within: 1 }),
  label: "Add, then remove",
  control: {
    label: "Remove, then add",
    description: "Without the dead server, the cluster has two members, and both are up. It’s now safe to add a third.",
    parameters: { first: "remove" },
    expect: differs("unanswered", { ...permanentOutage, by: 90 }),
  },
  figure: { kind: "bars", metrics: ["unanswered"], runs: 5 },
  sources: ["etcd-faq"],
  leavesOut: "The etcd check that rejects this change, and recovery by forcing a new cluster.",
  breaksWhen: "The new server starts. Then either order works.",
});

const noStaleReads = {
  value: 0,
  formula: "no read is older than the last write committed before it",
  seeds: 30,
} as const;

const deposedLeaderReads = claim({
  id: "a-deposed-leader-gives-old-answers",
  description:
    "A leader that serves reads without checking with its followers returns stale values for as long as it’s partitioned.",
  experiment: partitionedLeader,
  parameters: { mistake: "reads-without-asking" },
  expect: differs("staleReads", { ...noStaleReads, by: 10 }),
  label: "The leader serves reads locally",
  control: {
    label: "It checks with a majority first",
    description: "A partitioned leader can’t reach a majority, so it doesn’t return anything.",
    parameters: { mistake: "none" },
    expect: agrees("staleReads", { ...noStaleReads, within: 0.01 }),
  },
  figure: { kind: "bars", metrics: ["staleReads"], runs: 5 },
  sources: ["ongaro-2014"],
  leavesOut: "Clients that stay connected to one server, as they do in most products. Here they pick any server.",
  breaksWhen: "The leader checks with a majority first, or it holds a lease and can trust its clock.",
});

const splitVotes = claim({
  id: "equal-patience-elects-nobody",
  description: "Four healthy servers with identical election timeouts fail to elect a leader within a minute.",
  experiment: identicalTimeouts,
  parameters: { spread: 0 },
  expect: violated("decides", { seeds: 300, atLeast: 300 }),
  label: "Identical timeouts",
  control: {
    label: "Randomized timeouts",
    description: "One server times out first and collects the others’ votes before they become candidates themselves.",
    parameters: { spread: 50 },
    expect: holds("decides", { seeds: 300 }),
  },
  figure: { kind: "sweep", parameter: "spread", values: [0, 1, 2, 5, 10, 20, 50], metrics: ["leaderless"], runs: 10 },
  knobs: ["spread", "patience"],
  sources: ["ongaro-ousterhout-2014"],
  leavesOut:
    "Small differences between real servers. Because of those, elections in a Raft experiment took more than 10 " +
    "s, but not forever.",
  breaksWhen: "The timeouts differ by more than the message latency.",
});

export const claims: readonly Claim[] = [
  twoServersDoubleDowntime,
  splitVotes,
  incompleteLeader,
  oneWayPartition,
  thirdSlowDisk,
  addBeforeRemove,
  deposedLeaderReads,
];
