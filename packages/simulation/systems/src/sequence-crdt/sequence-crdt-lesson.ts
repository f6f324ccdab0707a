import { call, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { offline, sequenceCrdtBugs } from "./sequence-crdt-bugs.ts";
import { formatId, getText } from "./replicated-list.ts";
import type { SequenceOperation, SequenceState } from "./sequence-state.ts";

type Message = Body & { readonly operations?: readonly SequenceOperation[] };

export const sequenceCrdtLesson = defineLesson<SequenceState, Message>({
  system: "sequence-crdt",
  intro: "Three people edit one document at the same time. Nobody waits, and they all converge on the same text.",
  legend: "Each letter has its author's color. A pale letter is a tombstone: deleted, but kept to mark its position.",
  scene: scene(
    { nodes: 3, shown: [0, 360] },
    call(20, "c1 insert n1"),
    call(120, "c2 insert n2"),
    call(125, "c3 insert n3"),
    call(300, "c1 delete n1"),
    offline,
  ),
  steps: [
    {
      at: 0,
      title: "The first letter",
      description:
        "Person 1 types A. Positions shift as others type, so each letter gets a unique ID and records which letter it follows.",
    },
    {
      at: 104,
      title: "Concurrent inserts",
      description: "Everyone is offline. Person 2 types B after A, and person 3 types C after A.",
    },
    {
      at: 194,
      title: "The replicas converge",
      description:
        "Both letters belong after A, and neither came first. Their IDs break the tie, so all three replicas have the same text.",
    },
    {
      at: 292,
      title: "A tombstone",
      description: "Person 1 deletes a letter. It stays as a tombstone in case someone has inserted text after it.",
    },
  ],
  mistakes: toLessonCards(sequenceCrdtBugs),
  notes({ run }) {
    const getLabel = createValueLabeler(run.history, ({ f, input }) => (f === "insert" ? input : undefined));
    const texts = run.nodes.map(({ state }) =>
      getText(state as SequenceState)
        .map((value) => getLabel(value))
        .join(""),
    );
    const [text = ""] = texts;
    const divergedNode = texts.findIndex((candidate) => candidate !== text);
    const hasDuplicate = new Set(text).size < text.length;
    if (hasDuplicate || divergedNode < 0)
      return [
        { description: `types ${text[0]!} ${hasDuplicate ? "once" : "last"}`, node: 0 },
        { description: `reads ${text}`, node: 0 },
      ];
    return [
      { description: `reads ${text || "nothing"}`, node: 0, who: "person" },
      { description: `reads ${texts[divergedNode]!}`, node: divergedNode, who: "person" },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ f, input }) => (f === "insert" ? input : undefined));
    return {
      node: ({ list, deleted }) => ({
        items: list.map(({ id, value }) => {
          const isDeleted = deleted.has(formatId(id));
          return {
            text: getLabel(value),
            tone: isDeleted ? 0 : Number(id[1].slice(1)),
            ...(isDeleted ? { open: true } : {}),
          };
        }),
      }),
      message: ({ type, operations = [] }) =>
        type === "tell"
          ? {
              text: operations
                .map((operation) => (operation.kind === "insert" ? `+${getLabel(operation.value)}` : "−"))
                .join(""),
            }
          : undefined,
      call({ f, input, output, outcome }) {
        if (outcome !== "ok") return { asks: f, told: "no reply", marks: ["", ""] };
        if (f === "insert")
          return {
            asks: `writes ${getLabel(input)}`,
            told: output === null ? "at the start" : `after ${getLabel(output)}`,
            marks: [getLabel(input), ""],
          };
        return {
          asks: f === "delete" ? "deletes a letter" : "reads",
          told:
            f === "delete"
              ? `${getLabel(output)} is gone`
              : (output as readonly number[]).map((item) => getLabel(item)).join(""),
          marks: [f === "delete" ? "−" : "?", ""],
        };
      },
    };
  },
});
