/**
 * Reference implementations of distributed protocols, each with its properties, mutants, and lesson.
 *
 * @example
 * import { runSystem } from "@fieldbook/engine";
 * import { findSystem } from "@fieldbook/systems";
 *
 * runSystem(findSystem("raft"), { seed: 1 }).verdict; // "holds"
 */
export { causalRegister, causalRegisterSystem } from "./registers/causal-register.ts";
export { gossipRegister, gossipRegisterSystem } from "./registers/gossip-register.ts";
export { orderedRegister, orderedRegisterSystem } from "./registers/ordered-register.ts";
export { quorumRegister } from "./quorum-register/quorum-register.ts";
export { registerClients } from "./registers/register-clients.ts";
export type { RegisterReply, RegisterRequest } from "./registers/register-clients.ts";
// Each system has a separate file, so a claim about one doesn't depend on the others.
export { causalBroadcastSystem } from "./causal-broadcast/causal-broadcast-bugs.ts";
export { chainReplicationSystem } from "./chain-replication/chain-replication-bugs.ts";
export { chandyLamportSnapshotSystem } from "./chandy-lamport-snapshot/chandy-lamport-snapshot-bugs.ts";
export { consistentHashingSystem } from "./consistent-hashing/consistent-hashing-bugs.ts";
export { crdtCountersSystem } from "./crdt-counters/crdt-counters-bugs.ts";
export { gossipBroadcastSystem } from "./gossip-broadcast/gossip-broadcast-bugs.ts";
export { hybridLogicalClocksSystem } from "./hybrid-logical-clocks/hybrid-logical-clocks-bugs.ts";
export { lamportMutualExclusionSystem } from "./lamport-mutual-exclusion/lamport-mutual-exclusion-bugs.ts";
export { leaseWithFencingSystem } from "./lease-with-fencing/lease-with-fencing-bugs.ts";
export { lwwRegisterSystem } from "./lww-register/lww-register-bugs.ts";
export { multiPaxosSystem } from "./multi-paxos/multi-paxos-bugs.ts";
export { orSetSystem } from "./or-set/or-set-bugs.ts";
export { partitionedLogSystem } from "./partitioned-log/partitioned-log-bugs.ts";
export { phiAccrualSystem } from "./phi-accrual/phi-accrual-bugs.ts";
export { primaryBackupSystem } from "./primary-backup/primary-backup-bugs.ts";
export { quorumRegisterSystem } from "./quorum-register/quorum-register-bugs.ts";
export { raftSystem } from "./raft/raft-bugs.ts";
export { sagaSystem } from "./saga/saga-bugs.ts";
export { sequenceCrdtSystem } from "./sequence-crdt/sequence-crdt-bugs.ts";
export { singleDecreePaxosSystem } from "./single-decree-paxos/single-decree-paxos-bugs.ts";
export { snapshotIsolationSystem } from "./snapshot-isolation/snapshot-isolation-bugs.ts";
export { swimSystem } from "./swim/swim-bugs.ts";
export { twoPhaseCommitSystem } from "./two-phase-commit/two-phase-commit-bugs.ts";
export { viewstampedReplicationSystem } from "./viewstamped-replication/viewstamped-replication-bugs.ts";
export { findSystem, systems } from "./systems.ts";
export { keyValueClients } from "./shared/key-value-clients.ts";
export { inWords } from "./lesson.ts";
export type { CallView, ItemView, Lesson, LessonBug, MessageView, NodeView, ViolationNote } from "./lesson.ts";
export { findLesson, findPurpose } from "./lessons.ts";
