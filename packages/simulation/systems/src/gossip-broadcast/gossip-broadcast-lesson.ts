import { call, crash, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { gossipBroadcastBugs } from "./gossip-broadcast-bugs.ts";
import type { GossipBroadcastState } from "./gossip-broadcast.ts";

type Message = Body & { readonly values?: readonly number[] };

export const gossipBroadcastLesson = defineLesson<GossipBroadcastState, Message>({
  system: "gossip-broadcast",
  intro: "An update spreads like a rumor: every server that has it tells a random peer, until they all know.",
  legend: "A dashed letter is a hot rumor: the server is still spreading it.",
  scene: scene(
    { nodes: 8, shown: [0, 600] },
    call(20, "c1 broadcast n1"),
    call(250, "c2 broadcast n5"),
    crash([240, 420], "n7"),
  ),
  steps: [
    {
      at: 0,
      title: "A new rumor",
      description: "Server 1 has an update, A. It sends A to one random peer, then another.",
    },
    {
      at: 60,
      title: "The rumor spreads",
      description: "Every server that receives A passes it on. The more servers have it, the faster it spreads.",
    },
    {
      at: 96,
      title: "Old news",
      description:
        "A server stops spreading A after meeting several peers that already have it, or the messages would never end. The last server gets A when it compares state with a peer.",
    },
    {
      at: 232,
      title: "A server is down",
      description: "Server 7 is down while B spreads. By the time it's back, nobody is gossiping about B anymore.",
    },
    {
      at: 412,
      title: "Anti-entropy",
      description:
        "Pairs of servers periodically compare everything they have. That's how server 7 gets B, however long it was down.",
    },
  ],
  mistakes: toLessonCards(gossipBroadcastBugs),
  notes({ run }) {
    const getLabel = createValueLabeler(run.history, ({ f, input }) => (f === "broadcast" ? input : undefined));
    const logs = run.nodes.map(({ state }) =>
      (state as GossipBroadcastState).delivered.map((value) => getLabel(value)),
    );
    const duplicateNode = logs.findIndex((log) => new Set(log).size < log.length);
    if (duplicateNode >= 0) {
      const log = logs[duplicateNode]!;
      return [
        { description: `news: ${log[0]!}`, answer: 0 },
        { description: `shows ${log.join(", ")}`, node: duplicateNode, who: "server" },
      ];
    }
    for (const [answer, { f, input }] of run.history.entries()) {
      const rumor = f === "broadcast" ? getLabel(input) : "";
      const missingNode = logs.findLastIndex((log) => !log.includes(rumor));
      if (rumor !== "" && missingNode >= 0 && logs.some((log) => log.includes(rumor)))
        return [
          { description: `news: ${rumor}`, answer },
          { description: `never gets ${rumor}`, node: missingNode, who: "server" },
        ];
    }
    const last = run.history.length - 1;
    const rumor = getLabel(run.history[last]!.input);
    return [
      { description: `news: ${rumor}`, answer: last },
      { description: `nobody knows ${rumor}`, effect: last },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ f, input }) => (f === "broadcast" ? input : undefined));
    return {
      node: ({ delivered, hot }) => ({
        tone: delivered.length,
        items: delivered.map((value, index) => ({
          text: getLabel(value),
          tone: index + 1,
          ...(hot.has(value) ? { open: true } : {}),
        })),
      }),
      message({ type, values = [] }) {
        if (type === "rumour") return { text: values.map((value) => getLabel(value)).join(""), tone: 1, item: true };
        if (type === "known") return { text: "I know" };
        return type === "missing" && values.length > 0
          ? { text: values.map((value) => getLabel(value)).join(""), tone: 2, item: true }
          : undefined;
      },
      call: ({ f, input, outcome }) => ({
        asks: f === "read" ? "reads" : `has news: ${getLabel(input)}`,
        told: outcome === "ok" ? "thanks" : "no reply",
        marks: [getLabel(input), ""],
      }),
    };
  },
});
