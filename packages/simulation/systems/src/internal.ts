/** The state and message types that the handbook's puzzles draw. They can change in any release. */
export type { CausalBroadcastState, Requests as CausalBroadcastRequest } from "./causal-broadcast/causal-broadcast.ts";
export type { LeaseReply, LeaseRequest, LeaseState } from "./lease-with-fencing/lease-with-fencing.ts";
export type { QuorumReply, QuorumRequest, QuorumState } from "./quorum-register/quorum-register.ts";
export type { RaftReply, RaftRequest, RaftState } from "./raft/raft-state.ts";
export type { SagaRequest, SagaState } from "./saga/saga.ts";
export type { Requests as TwoPhaseCommitRequest, TwoPhaseCommitState } from "./two-phase-commit/two-phase-commit.ts";
