import { call, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { lamportMutualExclusionBugs } from "./lamport-mutual-exclusion-bugs.ts";
import type { MutualExclusionState } from "./lamport-mutual-exclusion.ts";

type Message = Body & {
  readonly payload?: { readonly kind: "request" | "acknowledge" | "release"; readonly time: number };
};

export const lamportMutualExclusionLesson = defineLesson<MutualExclusionState, Message>({
  system: "lamport-mutual-exclusion",
  intro: "Three servers share a printer with no coordinator. Logical clocks decide whose turn it is.",
  legend: "The boxes are each server's view of the queue: who made each request, and its Lamport timestamp.",
  scene: scene({ nodes: 3, shown: [0, 75] }, call(20, "c1 enter n1"), call(22, "c2 enter n3")),
  steps: [
    {
      at: 0,
      title: "Concurrent requests",
      description:
        "Servers 1 and 3 want to print at once, and no physical clock can tell who was first. Each gives its request a logical timestamp and broadcasts it.",
    },
    {
      at: 26,
      title: "One total order",
      description:
        "Every server sorts the requests the same way: by timestamp, with ties broken by server ID. No coordinator is needed.",
    },
    {
      at: 35,
      title: "The critical section",
      description:
        "Server 1 prints once it's first in its queue and has a later timestamp from every other server. After that, no earlier request can arrive.",
    },
    {
      at: 43,
      title: "Release",
      description:
        "Server 1 broadcasts a release, and every server removes its request from the queue. Now server 3 is first.",
    },
  ],
  mistakes: toLessonCards(lamportMutualExclusionBugs),
  looks: () => ({
    node({ process }) {
      const queue = process.queue.toSorted((a, b) => a.time - b.time || (a.node < b.node ? -1 : 1));
      return {
        ...(process.inSection ? { leads: true, description: "printing" } : { description: `clock ${process.clock}` }),
        ...(process.own !== null && !process.inSection ? { waits: true } : {}),
        tone: process.own === null ? 0 : 1 + Number(process.own.node.slice(1)),
        items: queue.map(({ time, node }) => ({
          text: `${node.slice(1)}:${time}`,
          tone: 1 + Number(node.slice(1)),
        })),
      };
    },
    message({ payload }) {
      if (payload === undefined) return undefined;
      const labels = { request: "me", acknowledge: "ok", release: "done" } as const;
      return { text: `${labels[payload.kind]} ${payload.time}` };
    },
    call: ({ output, outcome }) => ({
      asks: "print",
      told: outcome === "ok" ? `page ${String(output)}` : "no reply",
      marks: ["", outcome === "ok" ? String(output) : ""],
    }),
  }),
});
