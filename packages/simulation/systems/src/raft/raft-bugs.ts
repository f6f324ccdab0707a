/** Common bugs in Raft. Each mutant replaces part of the correct node. */
import { call, command, copied, crash, cut, cutOneWay, scene, slow } from "@fieldbook/engine";
import { seconds } from "@fieldbook/kernel";
import { withBugs } from "../shared/known-bug.ts";
import { consensusBugs, fiveServers, threeServers } from "./consensus-bugs.ts";
import type { RaftBug } from "./consensus-bugs.ts";
import { getEntryAt, lastIndex, getMembersAt, findMembersIndex, termAt } from "./raft-log.ts";
import type { Ctx, RaftState } from "./raft-state.ts";
import { useLatestMembers } from "./raft-state.ts";
import { correctSystem } from "./raft.ts";
import { changeMembers, commit } from "./replication.ts";
import { execute } from "./state-machine.ts";

/** The first leader crashes for a while, and then the second is partitioned with one follower. */
export const crashThenPartition = [crash([145, 295], "n1"), cut([330, 520], "n1 n2 n3 | n4 n5")] as const;

/** Rebuilds the store as it was before the last applied entry. */
function rebuildStoreBeforeLast({ log, lastApplied }: RaftState, ctx: Ctx): Map<number, number> {
  const machine = { store: new Map(log.snapshot.store), sessions: new Map(log.snapshot.sessions) };
  for (let index = log.snapshot.index + 1; index < lastApplied; index += 1) {
    const entry = getEntryAt(log, index)?.command;
    if (entry?.type === "request") execute(machine, entry.request, ctx);
  }
  return machine.store;
}

/** Sets the membership from committed entries only. */
function useCommittedMembers(state: RaftState): void {
  state.membersIndex = findMembersIndex(state.log, state.commitIndex);
  state.members = getMembersAt(state.log, state.membersIndex);
  for (const member of state.members) {
    if (state.progress.has(member)) continue;
    state.progress.set(member, { nextIndex: lastIndex(state.log) + 1, matchIndex: 0, answered: -1 });
  }
}

/** Runs an action on a server's state after each replication step. */
const afterReplication =
  (corrupt: (state: RaftState) => void): NonNullable<RaftBug["overrides"]> =>
  ({ on }) => ({
    on: {
      append_entries(state, message, ctx) {
        on.append_entries(state, message, ctx);
        corrupt(state);
      },
      append_entries_reply(state, message, ctx) {
        on.append_entries_reply(state, message, ctx);
        corrupt(state);
      },
    },
  });

/** Bugs in membership changes, snapshots, and client handling (sections 6 to 8, and the dissertation). */
const serviceBugs: readonly RaftBug[] = [
  {
    id: "reads-without-asking",
    description:
      "A leader serves reads from its local state without checking with a majority that it's still the leader.",
    seen: "Section 8 of the paper warns about it.",
    config: { lease: seconds(1_000) },
    report: { description: "etcd, issue 741", url: "https://github.com/etcd-io/etcd/issues/741" },
    shows: scene(
      { ...fiveServers, seed: 867, shown: [384, 520] },
      call(90, "c1 write n1"),
      call(254, "c2 write n5"),
      call(441, "c1 write n1"),
      call(478, "c3 read n5"),
      ...crashThenPartition,
    ),
    card: {
      property: "linearizable",
      title: "The leader serves local reads",
      impact: "You get a stale read after a newer write was acknowledged.",
      description:
        "C is committed. A moment later, a client reads from server 5, which is partitioned, still thinks it's the leader, and returns B.",
    },
  },
  {
    id: "reads-before-own-commit",
    description:
      "A new leader serves reads before committing an entry from its own term, so it may miss the latest writes.",
    seen: "Section 8 of the paper, the first of two precautions; a common omission.",
    overrides: ({ on }) => ({
      on: {
        request_vote_reply(state, message, ctx) {
          on.request_vote_reply(state, message, ctx);
          if (state.role === "leader") state.noOpIndex = 0;
        },
      },
    }),
    // The new leader has the write but doesn't know yet that it's committed.
    shows: scene(
      { ...threeServers, seed: 115, shown: [0, 450] },
      call(139.5, "c1 write n1"),
      call(243.4, "c7 read n2"),
      call(322.7, "c2 read n2"),
      cut([129.5, 157.1], "n1 | n3"),
      crash([151.8, 451], "n1"),
    ),
  },
  {
    id: "changes-members-before-own-commit",
    description:
      "A new leader changes the membership before committing an entry from its own term, so two changes to the same configuration can have disjoint majorities.",
    seen: "The original algorithm in chapter 4 of the dissertation, which Ongaro corrected on raft-dev in 2015.",
    overrides: ({ on }) => ({
      on: {
        request_vote_reply(state, message, ctx) {
          const { role } = state;
          on.request_vote_reply(state, message, ctx);
          if (role === "leader" || state.role !== "leader") return;
          const { noOpIndex } = state;
          state.noOpIndex = 0;
          changeMembers(state, ctx);
          state.noOpIndex = noOpIndex;
        },
      },
    }),
    // Ongaro's example: leaders of two terms each remove a different server, and their majorities don't overlap.
    shows: scene(
      { nodes: 5, absent: 1, seed: 91462, calm: true, shown: [0, 300] },
      call(114, "c1 write n3"),
      call(188, "c2 read n1"),
      command(0, "n1 remove-server n4"),
      command(0, "n3 remove-server n1"),
      cut([62, 110], "n1 | n2 n3 n4"),
      cut([118, 500], "n1 n2 | n3 n4"),
    ),
  },
  {
    id: "snapshot-without-last-entry",
    description: "A snapshot omits the last entry it claims to cover, so a server that restores it loses that write.",
    seen: "A common off-by-one in section 7: the index is incremented before the entry is applied.",
    overrides: ({ timers }) => ({
      timers: {
        election(state, data, ctx) {
          const { index } = state.log.snapshot;
          const store = rebuildStoreBeforeLast(state, ctx);
          timers["election"]!(state, data, ctx);
          if (state.log.snapshot.index > index) state.log.snapshot = { ...state.log.snapshot, store };
        },
      },
    }),
    report: { description: "etcd’s Raft example, issue 8091", url: "https://github.com/etcd-io/etcd/issues/8091" },
    shows: scene(
      { ...fiveServers, seed: 3, shown: [176, 560] },
      call(90, "c1 write n1"),
      call(135, "c2 write n1"),
      call(180, "c1 write n1"),
      call(500, "c3 read n1"),
      ...["n1", "n2", "n3", "n4", "n5"].map((server) => crash([340, 360], server)),
    ),
    card: {
      property: "linearizable",
      title: "The snapshot misses one write",
      impact: "The servers restart, and your last write is gone.",
      description:
        "The power fails everywhere for a moment, and the servers restart from their snapshots. The snapshots end one write too early, so C is missing.",
    },
  },
  {
    id: "snapshot-with-latest-members",
    description:
      "A snapshot contains the latest membership, committed or not, so that membership survives even if its log entry is overwritten.",
    seen: "canonical/raft, issue 250.",
    overrides: ({ timers }) => ({
      timers: {
        election(state, data, ctx) {
          const { members, log } = state;
          const { index } = log.snapshot;
          timers["election"]!(state, data, ctx);
          if (log.snapshot.index > index) log.snapshot = { ...log.snapshot, members };
        },
      },
    }),
    // Server 1 still believes that server 2 was removed. When server 3 fails, it has no one to ask for a vote.
    shows: scene(
      { ...threeServers, seed: 3, settles: 5233, core: ["n1", "n2"], calm: true, shown: [0, 183] },
      call(65, "c1 cas n1"),
      call(75, "c2 cas n1"),
      call(75, "c3 cas n1"),
      cut([99, 169], "n1 | n2 n3"),
      command(99, "n1 remove-server n2"),
      crash([169, 176], "n1"),
      cut([175, 183], "n2 | n1 n3"),
      crash([183, 9001], "n3"),
    ),
  },
  {
    id: "snapshot-discards-log",
    description:
      "A server that installs a snapshot discards its whole log, including acknowledged entries after the snapshot.",
    seen: "Camunda, issue 6092; figure 13 of the paper, step 6, retains them.",
    overrides: ({ on }) => ({
      on: {
        install_snapshot(state, message, ctx) {
          const { snapshot } = state.log;
          on.install_snapshot(state, message, ctx);
          if (state.log.snapshot === snapshot) return;
          state.log.entries = [];
          useLatestMembers(state);
        },
      },
    }),
    // Only servers 1 and 3 have the write. Both restart, and a snapshot from server 1 erases it on server 3.
    shows: scene(
      { ...threeServers, seed: 3, calm: true, shown: [0, 500] },
      call(70, "c1 cas n1"),
      call(100, "c2 cas n1"),
      call(100, "c3 cas n1"),
      call(130, "c4 write n1"),
      call(140, "c5 write n1"),
      call(290, "c6 read n2"),
      cut([125, 1500], "n1 | n2"),
      crash([150, 151], "n3"),
      crash([150, 151], "n1"),
      crash([225, 1500], "n1"),
    ),
  },
  {
    id: "old-answers-confirm-reads",
    description:
      "A leader treats late replies to old heartbeats as proof that it's still the leader, and serves a stale read.",
    seen: "etcd, issue 20418.",
    overrides: ({ on }) => ({
      on: {
        append_entries_reply(state, message, ctx) {
          const body = { ...message.body, sentAt: ctx.monotonic() };
          on.append_entries_reply(state, { ...message, body }, ctx);
        },
      },
    }),
    // All messages to server 1 are delayed, and it treats responses from before the election as proof that it's still leader.
    shows: scene(
      { ...threeServers, seed: 3, calm: true, shown: [0, 500] },
      call(263.2, "c3 write n3"),
      call(321, "c4 read n1"),
      call(351.9, "c8 read n1"),
      slow([100, 500], "n2 n3 > n1", 201.7),
      cutOneWay([128.5, 500], "n1 > n2 n3"),
    ),
  },
  {
    id: "requests-carried-out-twice",
    description: "If the network duplicates a request, it's executed twice, and an old value comes back.",
    seen: "Section 8 of the paper: without serial numbers, Raft can execute a command multiple times.",
    overrides: afterReplication(({ machine }) => machine.sessions.clear()),
    report: {
      description: "etcd’s Java client, tested by Jepsen in 2024",
      url: "https://jepsen.io/analyses/jetcd-0.8.2",
    },
    shows: scene(
      { ...fiveServers, seed: 3, shown: [86, 250] },
      call(90, "c1 write n1"),
      call(135, "c2 write n1"),
      call(205, "c3 read n1"),
      copied([88, 95], "c1 > n1", 80),
    ),
    card: {
      property: "linearizable",
      title: "No deduplication",
      impact: "An old value comes back after a newer one was committed.",
      description:
        "The network delivers the request for A a second time, after B committed. The servers commit A again.",
    },
  },
  {
    id: "removed-servers-count",
    description:
      "A leader still counts servers it has removed, so it commits an entry that isn't on a majority of the members.",
    seen: "A common bug in implementing chapter 4 of the dissertation: a follower's replication state outlives its membership.",
    overrides: ({ on }) => ({
      on: {
        append_entries_reply(state, message, ctx) {
          on.append_entries_reply(state, message, ctx);
          const replicas = [...state.progress.values()].filter(({ matchIndex }) => matchIndex > state.commitIndex);
          const index = Math.min(...replicas.map(({ matchIndex }) => matchIndex));
          if (state.role !== "leader" || termAt(state.log, index) !== state.ballot.term) return;
          if (2 * (replicas.length + 1) > state.members.length) commit(state, index, ctx);
        },
      },
    }),
    // Server 4 has left the cluster, but its acknowledgment still counts toward a majority of the other three.
    shows: scene(
      { nodes: 5, absent: 1, seed: 25, calm: true, shown: [0, 202] },
      call(74, "c1 write n1"),
      call(95, "c2 write n1"),
      call(162, "c3 read n2"),
      command(82, "n1 remove-server n4"),
      cut([87.5, 474], "n1 n4 | n2 n3"),
      slow([87.5, 114], "n4 > n1", 5),
    ),
  },
  {
    id: "members-wait-for-commit",
    description:
      "Servers only use a new configuration once they know it's committed, so two leaders may use different configurations.",
    seen: "A common misreading of section 4.1 of the dissertation, where a configuration takes effect as soon as it's in the log.",
    overrides: afterReplication(useCommittedMembers),
  },
  {
    id: "remembers-that-it-came-not-what-it-did",
    description:
      "A session records that a request was executed but not its result, so a duplicate of a failed compare-and-set reports success.",
    seen: "This is why the dissertation stores the response with each session (section 6.3). Storing only request numbers is a common shortcut.",
    overrides: afterReplication(({ machine: { sessions } }) => {
      for (const [client, { request, done }] of sessions) if (!done) sessions.set(client, { request, done: true });
    }),
    // The response is lost, and a duplicate of the failed compare-and-set is reported as successful.
    shows: scene(
      { ...threeServers, seed: 27, calm: true, shown: [0, 500] },
      call(120.5, "c2 write n1"),
      call(145.5, "c1 cas n1"),
      call(191.1, "c6 read n1"),
      copied([135.5, 155.5], "c1 > n1", 81.1),
      cutOneWay([135.5, 192.3], "n1 > c1"),
    ),
  },
];

export const raftBugs = [...consensusBugs, ...serviceBugs];

export const raftSystem = withBugs(correctSystem, raftBugs);
