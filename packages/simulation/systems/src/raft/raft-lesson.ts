import { call, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import type { ItemView } from "../lesson.ts";
import { toKeyValueCallView, createKeyValueLabeler } from "../shared/key-value-views.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { fiveServers } from "./consensus-bugs.ts";
import type { Entry } from "./raft-log.ts";
import { crashThenPartition, raftBugs } from "./raft-bugs.ts";
import type { RaftReply, RaftRequest, RaftState } from "./raft-state.ts";

export const raftLesson = defineLesson<RaftState, RaftRequest | RaftReply>({
  system: "raft",
  intro: "Five servers replicate a log of writes, and agree on it even if some of them fail.",
  legend:
    "A filled letter is a committed log entry, and a dashed one is uncommitted. Below, the thick line is the leader.",
  scene: scene(
    { ...fiveServers, seed: 867, shown: [84, 630] },
    call(90, "c1 write n1"),
    call(254, "c2 write n5"),
    call(426, "c3 write n5"),
    call(441, "c1 write n1"),
    ...crashThenPartition,
  ),
  steps: [
    {
      at: 84,
      title: "A normal write",
      description:
        "Server 1 is the leader, and a client writes A. The leader commits and acknowledges A once a quorum (three of five) has it.",
    },
    {
      at: 138,
      title: "The leader crashes",
      description:
        "The followers stop getting heartbeats and elect server 5. A is safe, because no candidate can win without it in its log.",
    },
    {
      at: 322,
      title: "A partition",
      description:
        "The network partitions, and now two servers think they're the leader. Only the side with three servers can still commit.",
    },
    {
      at: 418,
      title: "An uncommitted write",
      description:
        "The old leader appends C but can't replicate it to a quorum, so its client gets no acknowledgment. The other side commits D.",
    },
    {
      at: 513,
      title: "The partition heals",
      description: "Server 5 sees the higher term and steps down. It replaces C with D, and all five logs match.",
    },
  ],
  mistakes: toLessonCards(raftBugs),
  looks(history) {
    const getLabel = createKeyValueLabeler(history);
    /** Caches how committed entries are drawn, so they stay visible after a snapshot replaces them. */
    const committed = new Map<number, ItemView>();
    const toItemView = ({ term, command }: Entry): ItemView => {
      if (command.type !== "request") return { text: "", tone: term };
      const { body } = command.request;
      // A compare-and-set may change nothing.
      return { text: body.type === "write" ? getLabel(body.value) : `${getLabel(body.to)}?`, tone: term };
    };
    return {
      node({ role, ballot, log, commitIndex }) {
        for (const [position, entry] of log.entries.entries()) {
          const index = log.snapshot.index + 1 + position;
          if (index <= commitIndex) committed.set(index, toItemView(entry));
        }
        const compacted = Array.from({ length: log.snapshot.index }, (_, position) => committed.get(position + 1)!);
        // A snapshot only has the store's final state.
        const last = getLabel([...log.snapshot.store.values()][0]);
        const snapshotItems = compacted.slice(0, 1 + compacted.findLastIndex(({ text }) => text === last));
        const rest = log.entries.map((entry, position) => {
          const isUncommitted = log.snapshot.index + 1 + position > commitIndex;
          return { ...toItemView(entry), ...(isUncommitted ? { open: true } : {}) };
        });
        return {
          tone: ballot.term,
          // Omit the no-op that a leader appends at the start of its term.
          items: [...snapshotItems, ...rest].filter(({ text }) => text !== ""),
          ...(role === "leader" ? { leads: true, description: `leader, term ${ballot.term}` } : {}),
          ...(role === "candidate" ? { waits: true, description: "candidate" } : {}),
        };
      },
      message(body) {
        if (body.type === "request_vote") return { text: "vote?", tone: body.term };
        if (body.type === "request_vote_reply") return { text: body.granted ? "yes" : "no", tone: body.term };
        if (body.type !== "append_entries") return undefined;
        const last = body.entries.map((entry) => toItemView(entry)).findLast(({ text }) => text !== "");
        return last === undefined ? undefined : { ...last, item: true };
      },
      call: (operation) => toKeyValueCallView(operation, getLabel),
    };
  },
});
