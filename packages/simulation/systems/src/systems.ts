import { UserError } from "@fieldbook/kernel";
import type { System } from "@fieldbook/engine";
import { causalBroadcastSystem } from "./causal-broadcast/causal-broadcast-bugs.ts";
import { chainReplicationSystem } from "./chain-replication/chain-replication-bugs.ts";
import { chandyLamportSnapshotSystem } from "./chandy-lamport-snapshot/chandy-lamport-snapshot-bugs.ts";
import { consistentHashingSystem } from "./consistent-hashing/consistent-hashing-bugs.ts";
import { crdtCountersSystem } from "./crdt-counters/crdt-counters-bugs.ts";
import { gossipBroadcastSystem } from "./gossip-broadcast/gossip-broadcast-bugs.ts";
import { hybridLogicalClocksSystem } from "./hybrid-logical-clocks/hybrid-logical-clocks-bugs.ts";
import { lamportMutualExclusionSystem } from "./lamport-mutual-exclusion/lamport-mutual-exclusion-bugs.ts";
import { leaseWithFencingSystem } from "./lease-with-fencing/lease-with-fencing-bugs.ts";
import { lwwRegisterSystem } from "./lww-register/lww-register-bugs.ts";
import { multiPaxosSystem } from "./multi-paxos/multi-paxos-bugs.ts";
import { orSetSystem } from "./or-set/or-set-bugs.ts";
import { partitionedLogSystem } from "./partitioned-log/partitioned-log-bugs.ts";
import { phiAccrualSystem } from "./phi-accrual/phi-accrual-bugs.ts";
import { primaryBackupSystem } from "./primary-backup/primary-backup-bugs.ts";
import { quorumRegisterSystem } from "./quorum-register/quorum-register-bugs.ts";
import { raftSystem } from "./raft/raft-bugs.ts";
import { sagaSystem } from "./saga/saga-bugs.ts";
import { sequenceCrdtSystem } from "./sequence-crdt/sequence-crdt-bugs.ts";
import { singleDecreePaxosSystem } from "./single-decree-paxos/single-decree-paxos-bugs.ts";
import { snapshotIsolationSystem } from "./snapshot-isolation/snapshot-isolation-bugs.ts";
import { swimSystem } from "./swim/swim-bugs.ts";
import { twoPhaseCommitSystem } from "./two-phase-commit/two-phase-commit-bugs.ts";
import { viewstampedReplicationSystem } from "./viewstamped-replication/viewstamped-replication-bugs.ts";

/** Every system with its mutants, in display order: replication, agreement, membership, time, data. */
export const systems: readonly System[] = [
  primaryBackupSystem,
  chainReplicationSystem,
  quorumRegisterSystem,
  singleDecreePaxosSystem,
  multiPaxosSystem,
  raftSystem,
  viewstampedReplicationSystem,
  twoPhaseCommitSystem,
  sagaSystem,
  leaseWithFencingSystem,
  swimSystem,
  phiAccrualSystem,
  gossipBroadcastSystem,
  lamportMutualExclusionSystem,
  causalBroadcastSystem,
  hybridLogicalClocksSystem,
  crdtCountersSystem,
  orSetSystem,
  lwwRegisterSystem,
  sequenceCrdtSystem,
  consistentHashingSystem,
  chandyLamportSnapshotSystem,
  partitionedLogSystem,
  snapshotIsolationSystem,
];

/** Thrown for an unknown system ID. The message lists the valid IDs. */
class UnknownSystemError extends UserError {
  override readonly name = "UnknownSystemError";
}

/** @throws UnknownSystemError if no system has this ID. */
export function findSystem(id: string): System {
  const found = systems.find((system) => system.id === id);
  if (found !== undefined) return found;
  const ids = systems.map((system) => system.id).join(", ");
  throw new UnknownSystemError(`Unknown system "${id}". Systems: ${ids}.`);
}
