import { call, crash, cut, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toKeyValueCallView, createKeyValueLabeler } from "../shared/key-value-views.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { quorumRegisterBugs } from "./quorum-register-bugs.ts";
import type { QuorumReply, QuorumRequest, QuorumState } from "./quorum-register.ts";

export const quorumRegisterLesson = defineLesson<QuorumState, QuorumRequest | QuorumReply>({
  system: "quorum-register",
  intro: "Three servers store one value. There's no leader, and any two of the three form a quorum.",
  legend: "Each server shows the value it stores. The color shows its version.",
  scene: scene(
    { nodes: 3, shown: [0, 380] },
    call(10, "c1 write n1"),
    call(60, "c2 read n2"),
    call(120, "c1 write n3"),
    call(190, "c1 write n1"),
    call(260, "c2 read n1"),
    call(310, "c3 read n2"),
    crash([105, 170], "n2"),
    cut([207, 245], "n1 | n2 n3"),
  ),
  steps: [
    {
      at: 0,
      title: "A quorum write",
      description:
        "Server 1 queries the latest version and writes A as the next one. It acknowledges the write once two of the three servers have it.",
    },
    {
      at: 52,
      title: "A quorum read",
      description:
        "A client reads from server 2, which compares its value with another server's. Any two quorums overlap, so the read always finds the latest version, A.",
    },
    {
      at: 98,
      title: "A server crashes",
      description:
        "Server 2 crashes, but B still reaches a quorum. Server 2 comes back with a stale A, which is safe because every quorum includes a server with B.",
    },
    {
      at: 182,
      title: "A partial write",
      description:
        "The network partitions before C is replicated, so its client gets no acknowledgment. Only server 1 has C.",
    },
    {
      at: 252,
      title: "Read repair",
      description:
        "The next read finds C and writes it back to the others before returning. Every later read returns C too, and never B again.",
    },
  ],
  mistakes: toLessonCards(quorumRegisterBugs),
  looks(history) {
    const getLabel = createKeyValueLabeler(history);
    return {
      node: ({ value, version, coordinations }) => ({
        tone: version.counter,
        ...(value === null ? {} : { items: [{ text: getLabel(value), tone: version.counter }] }),
        ...(coordinations.size > 0 ? { description: "coordinating" } : {}),
      }),
      message(body) {
        if (body.type === "query") return { text: "?" };
        if (body.type !== "store" && body.type !== "query_ok") return undefined;
        return body.value === null
          ? { text: "–" }
          : { text: getLabel(body.value), tone: body.version.counter, item: true };
      },
      call: (operation) => toKeyValueCallView(operation, getLabel),
    };
  },
});
