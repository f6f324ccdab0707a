import { UserError } from "@fieldbook/kernel";
import type { Lesson } from "./lesson.ts";
import { causalBroadcastLesson } from "./causal-broadcast/causal-broadcast-lesson.ts";
import { chainReplicationLesson } from "./chain-replication/chain-replication-lesson.ts";
import { chandyLamportSnapshotLesson } from "./chandy-lamport-snapshot/chandy-lamport-snapshot-lesson.ts";
import { consistentHashingLesson } from "./consistent-hashing/consistent-hashing-lesson.ts";
import { crdtCountersLesson } from "./crdt-counters/crdt-counters-lesson.ts";
import { gossipBroadcastLesson } from "./gossip-broadcast/gossip-broadcast-lesson.ts";
import { hybridLogicalClocksLesson } from "./hybrid-logical-clocks/hybrid-logical-clocks-lesson.ts";
import { lamportMutualExclusionLesson } from "./lamport-mutual-exclusion/lamport-mutual-exclusion-lesson.ts";
import { leaseWithFencingLesson } from "./lease-with-fencing/lease-with-fencing-lesson.ts";
import { lwwRegisterLesson } from "./lww-register/lww-register-lesson.ts";
import { multiPaxosLesson } from "./multi-paxos/multi-paxos-lesson.ts";
import { orSetLesson } from "./or-set/or-set-lesson.ts";
import { partitionedLogLesson } from "./partitioned-log/partitioned-log-lesson.ts";
import { phiAccrualLesson } from "./phi-accrual/phi-accrual-lesson.ts";
import { primaryBackupLesson } from "./primary-backup/primary-backup-lesson.ts";
import { quorumRegisterLesson } from "./quorum-register/quorum-register-lesson.ts";
import { raftLesson } from "./raft/raft-lesson.ts";
import { sagaLesson } from "./saga/saga-lesson.ts";
import { sequenceCrdtLesson } from "./sequence-crdt/sequence-crdt-lesson.ts";
import { singleDecreePaxosLesson } from "./single-decree-paxos/single-decree-paxos-lesson.ts";
import { snapshotIsolationLesson } from "./snapshot-isolation/snapshot-isolation-lesson.ts";
import { swimLesson } from "./swim/swim-lesson.ts";
import { twoPhaseCommitLesson } from "./two-phase-commit/two-phase-commit-lesson.ts";
import { viewstampedReplicationLesson } from "./viewstamped-replication/viewstamped-replication-lesson.ts";

/** A protocol's use case and group, and the lesson that explains it. */
export interface SystemPurpose {
  readonly lesson: Lesson;
  readonly group: (typeof systemGroups)[number]["id"];
  /** When to use it, in one line. */
  readonly use: string;
  /** The chapter that covers it, if any. */
  readonly chapter: string;
}

/** The groups, in display order. */
export const systemGroups = [
  { id: "consensus", title: "Consensus", description: "Several servers agree on a decision, and it's final." },
  { id: "replication", title: "Replication", description: "The same data on several machines." },
  { id: "transactions", title: "Transactions", description: "Several changes that succeed or fail together." },
  { id: "membership", title: "Membership", description: "Which nodes are alive, and which may act." },
  { id: "merging", title: "Merging", description: "Every replica accepts writes, and all converge to the same state." },
  { id: "ordering", title: "Ordering", description: "What happened before what." },
] as const;

const consensus = { group: "consensus", chapter: "physics/consensus" } as const;
const replication = { group: "replication", chapter: "physics/replication" } as const;
const transactions = { group: "transactions", chapter: "physics/transactions-and-sagas" } as const;
const membership = { group: "membership", chapter: "physics/membership-and-failure-detection" } as const;
const merging = { group: "merging", chapter: "physics/crdts-and-working-offline" } as const;
const ordering = { group: "ordering", chapter: "physics/time-and-order" } as const;

const purposes: readonly SystemPurpose[] = [
  {
    lesson: raftLesson,
    ...consensus,
    use: "For data that must stay consistent when a server fails: configuration, locks, metadata.",
  },
  {
    lesson: multiPaxosLesson,
    ...consensus,
    use: "For the same data as Raft, when any replica should be able to become leader at any time.",
  },
  {
    lesson: singleDecreePaxosLesson,
    ...consensus,
    use: "To agree on a single value, such as who the leader is. Multi-Paxos builds on it.",
  },
  {
    lesson: viewstampedReplicationLesson,
    ...consensus,
    use: "For the same data as Raft, when servers keep their state in memory instead of on disk.",
  },
  {
    lesson: primaryBackupLesson,
    ...replication,
    use: "For two replicas with fast failover, when a separate service can pick the primary.",
  },
  {
    lesson: chainReplicationLesson,
    ...replication,
    use: "For high throughput with strongly consistent reads, when a short interruption is acceptable.",
  },
  {
    lesson: quorumRegisterLesson,
    ...replication,
    chapter: "physics/consistency-models",
    use: "For single values that must stay readable and writable while a minority is down, without a leader.",
  },
  {
    lesson: consistentHashingLesson,
    ...replication,
    chapter: "physics/partitioning-and-rebalancing",
    use: "For data such as shopping carts: always writable, sharded across many nodes, and merged when replicas diverge.",
  },
  {
    lesson: partitionedLogLesson,
    ...replication,
    chapter: "physics/logs-and-queues",
    use: "For event streams that several services consume, each at its own pace.",
  },
  {
    lesson: gossipBroadcastLesson,
    ...replication,
    use: "To spread updates to thousands of nodes without tracking who has them.",
  },
  {
    lesson: twoPhaseCommitLesson,
    ...transactions,
    use: "For atomic changes across several databases that can afford to block.",
  },
  {
    lesson: sagaLesson,
    ...transactions,
    use: "For a booking that spans several services and can be undone step by step.",
  },
  {
    lesson: snapshotIsolationLesson,
    ...transactions,
    use: "For transactions across many rows and shards, with reads that never wait.",
  },
  {
    lesson: swimLesson,
    ...membership,
    use: "To track which nodes are alive, at a per-node cost that doesn't grow with the cluster.",
  },
  {
    lesson: phiAccrualLesson,
    ...membership,
    use: "To adapt failure detection timeouts when network latency varies.",
  },
  {
    lesson: leaseWithFencingLesson,
    ...membership,
    chapter: "physics/leases-locks-and-fencing",
    use: "To let one worker at a time do a job, and fence off a worker that paused past its lease.",
  },
  {
    lesson: crdtCountersLesson,
    ...merging,
    use: "To count likes or visits on many devices, even while they're offline.",
  },
  {
    lesson: orSetLesson,
    ...merging,
    use: "For a shared list where several people add and remove items, even offline.",
  },
  { lesson: lwwRegisterLesson, ...merging, use: "For a field where the latest edit can safely overwrite the others." },
  { lesson: sequenceCrdtLesson, ...merging, use: "For a document that several people edit at the same time." },
  {
    lesson: hybridLogicalClocksLesson,
    ...ordering,
    use: "For timestamps that respect causality even when clocks are skewed.",
  },
  { lesson: causalBroadcastLesson, ...ordering, use: "For chat, where nobody should see a reply before the question." },
  {
    lesson: lamportMutualExclusionLesson,
    ...ordering,
    use: "To see how logical clocks alone can order requests; rarely used in practice.",
  },
  {
    lesson: chandyLamportSnapshotLesson,
    ...ordering,
    use: "For a consistent snapshot of a running system, such as a backup or a stream checkpoint.",
  },
];

/** Returns a system's lesson, or undefined if it has none. */
export const findLesson = (system: string): Lesson | undefined =>
  purposes.find(({ lesson }) => lesson.system === system)?.lesson;

/** @throws UserError if the system has no lesson. The message names the file to add it to. */
export function findPurpose(system: string): SystemPurpose {
  const purpose = purposes.find(({ lesson }) => lesson.system === system);
  if (purpose !== undefined) return purpose;
  throw new UserError(
    `The system "${system}" has no lesson. Add one to the list in packages/simulation/systems/src/lessons.ts.`,
  );
}
