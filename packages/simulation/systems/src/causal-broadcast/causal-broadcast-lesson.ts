import { call, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { causalBroadcastBugs, slowLink } from "./causal-broadcast-bugs.ts";
import type { CausalBroadcastState, Item } from "./causal-broadcast.ts";

type Message = Body & { readonly item?: Item };

export const causalBroadcastLesson = defineLesson<CausalBroadcastState, Message>({
  system: "causal-broadcast",
  intro: "In a group chat, nobody should see a reply before the question, even if the network reorders the messages.",
  legend: "A dashed letter has been received but not yet delivered to the user.",
  scene: scene({ nodes: 4, shown: [0, 150] }, call(20, "c1 broadcast n1"), call(60, "c2 broadcast n2"), slowLink),
  steps: [
    { at: 0, title: "A question", description: "Server 1 broadcasts A. The message to server 4 is delayed." },
    {
      at: 52,
      title: "A reply",
      description:
        "Server 2 has delivered A and replies with B. B carries a vector clock that lists its causal dependencies.",
    },
    {
      at: 72,
      title: "Buffered",
      description: "B reaches server 4 before A does. Server 4 sees that a dependency is missing, so it buffers B.",
    },
    {
      at: 112,
      title: "Causal order",
      description: "A arrives, and server 4 delivers both in order. Nobody ever saw the reply without the question.",
    },
  ],
  mistakes: toLessonCards(causalBroadcastBugs),
  notes({ run }) {
    const { history, nodes } = run;
    const getLabel = createValueLabeler(history, ({ f, input }) => (f === "broadcast" ? input : undefined));
    const waitingNode = nodes.findIndex(({ state }) => (state as CausalBroadcastState).waiting.length > 0);
    if (waitingNode >= 0) {
      const { value } = (nodes[waitingNode]!.state as CausalBroadcastState).waiting[0]!;
      return [
        { description: `${getLabel(value)} is sent`, answer: history.findIndex(({ input }) => input === value) },
        { description: `never shows ${getLabel(value)}`, node: waitingNode, who: "server" },
      ];
    }
    const reads = history.flatMap(({ f, outcome, output }, answer) =>
      f === "read" && outcome === "ok"
        ? [{ answer, labels: (output as readonly number[]).map((entry) => getLabel(entry)) }]
        : [],
    );
    const readNotes = reads.map(({ answer, labels }) => ({
      description: `sees ${labels.join(", ") || "nothing"}`,
      answer,
    }));
    if (readNotes.length > 1) return readNotes;
    const { answer, labels } = reads[0]!;
    if (new Set(labels).size < labels.length)
      return [{ description: `${labels[0]!} is sent once`, answer: 0 }, ...readNotes];
    return [
      { description: `${getLabel(history[0]!.input)} is asked`, answer: 0 },
      { description: `sees only ${labels.join(", ")}`, answer },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ f, input }) => (f === "broadcast" ? input : undefined));
    return {
      node: ({ delivered, waiting }) => ({
        items: [
          ...delivered.map(({ value, sender }) => ({ text: getLabel(value), tone: sender + 1 })),
          ...waiting.map(({ value, sender }) => ({ text: getLabel(value), tone: sender + 1, open: true })),
        ],
        ...(waiting.length > 0 ? { description: "waits" } : {}),
      }),
      message: ({ type, item }) =>
        type === "item" ? { text: getLabel(item!.value), tone: item!.sender + 1, item: true } : undefined,
      call: ({ f, input, output, outcome }) =>
        f === "read"
          ? {
              asks: "reads",
              told:
                outcome === "ok"
                  ? `sees ${(output as readonly number[]).map((entry) => getLabel(entry)).join(", ") || "nothing"}`
                  : "no reply",
              marks: ["?", ""],
            }
          : {
              asks: `writes ${getLabel(input)}`,
              told: outcome === "ok" ? "sent" : "no reply",
              marks: [getLabel(input), ""],
            },
    };
  },
});
