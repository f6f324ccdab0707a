import { call, crash, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toKeyValueCallView, createKeyValueLabeler } from "../shared/key-value-views.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { chainReplicationBugs } from "./chain-replication-bugs.ts";
import type { ChainReply, ChainRequest, ChainState } from "./chain-replication.ts";

export const chainReplicationLesson = defineLesson<ChainState, ChainRequest | ChainReply>({
  system: "chain-replication",
  intro: "Servers form a chain. Writes enter at the head and are committed when they reach the tail.",
  legend: "Server 1 is the master, which manages the chain. Below, the thick line is the tail: only the tail replies.",
  scene: scene(
    { nodes: 4, shown: [90, 420] },
    call(100, "c1 write n2"),
    call(150, "c2 read n4"),
    call(210, "c1 write n2"),
    crash([205, 900], "n3"),
  ),
  steps: [
    {
      at: 90,
      title: "Down the chain",
      description:
        "A client sends A to the head, which forwards it. Once the tail has A, every server does, so the tail acknowledges the write.",
    },
    {
      at: 142,
      title: "The tail serves reads",
      description:
        "All reads go to the tail. Every server before it has the same data, so no crash can undo a value it returned.",
    },
    {
      at: 198,
      title: "A gap in the chain",
      description:
        "Server 3 crashes, and B gets no further than the head. B isn't committed, so its client has to wait.",
    },
    {
      at: 318,
      title: "The chain is repaired",
      description:
        "The master removes server 3 from the chain. The head resends B to its new successor, and the write is acknowledged.",
    },
  ],
  mistakes: toLessonCards(chainReplicationBugs),
  looks(history) {
    const getLabel = createKeyValueLabeler(history);
    return {
      node({ chain, replica }, node) {
        if (node === 0) return { tone: chain.number, waits: true, description: "master" };
        const position = chain.servers.indexOf(`n${node + 1}`);
        const isTail = position >= 0 && position === chain.servers.length - 1;
        return {
          tone: chain.number,
          description: position < 0 ? "not in chain" : isTail ? "tail" : position === 0 ? "head" : "middle",
          ...(isTail ? { leads: true } : {}),
          ...(replica.value === null
            ? {}
            : {
                items: [{ text: getLabel(replica.value), tone: 2, ...(replica.sent.length > 0 ? { open: true } : {}) }],
              }),
        };
      },
      message(body) {
        if (body.type === "update") return { text: getLabel(body.update.value), tone: 2, item: true };
        return body.type === "confirm" ? { text: "ok", tone: 2 } : undefined;
      },
      call: (operation) => toKeyValueCallView(operation, getLabel),
    };
  },
});
