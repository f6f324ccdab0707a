import { cut, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { milk, orSetBugs } from "./or-set-bugs.ts";
import { listElements } from "./or-set.ts";
import type { OrSetState } from "./or-set.ts";

/** Elements are shopping list items. */
const items = ["", "milk", "eggs", "bread", "tea", "rice"];

export const orSetLesson = defineLesson<OrSetState, Body>({
  system: "or-set",
  intro: "Three phones share a shopping list. Each adds and removes items independently, and the lists merge later.",
  legend: "Each add has a unique tag, in the color of the phone that made it.",
  scene: scene(
    { nodes: 3, shown: [0, 400] },
    milk(10, "c1 add n1"),
    milk(110, "c2 remove n2"),
    milk(112, "c3 add n3"),
    milk(280, "c1 remove n1"),
    cut([100, 200], "n1 | n2 | n3"),
  ),
  steps: [
    {
      at: 0,
      title: "An add replicates",
      description: "Phone 1 adds milk to the list. It responds immediately and syncs with the others a little later.",
    },
    {
      at: 92,
      title: "On the train",
      description: "All the phones are offline. Phone 2 removes milk while phone 3 concurrently adds it again.",
    },
    {
      at: 192,
      title: "The add wins",
      description:
        "The remove deletes the tag that phone 2 had observed, but not the new one. The lists converge, and nobody had to wait.",
    },
    {
      at: 268,
      title: "A tombstone",
      description:
        "Phone 1 removes the new milk. The phones keep its tag as a tombstone, so an old message can't bring it back.",
    },
  ],
  mistakes: toLessonCards(orSetBugs),
  notes({ run }) {
    const remaining = new Set(run.nodes.flatMap(({ state }) => listElements(state as OrSetState)));
    const added = run.history.findLastIndex(({ f, input }) => f === "add" && !remaining.has(Number(input)));
    const removed = run.history.findLastIndex(({ f, input }) => f === "remove" && remaining.has(Number(input)));
    const isLost = added >= 0;
    const answer = isLost ? added : removed;
    const item = items[Number(run.history[answer]!.input)]!;
    const subject = `${item} ${item === "eggs" ? "are" : "is"}`;
    return [
      { description: `${subject} ${isLost ? "added" : "removed"}`, answer },
      { description: `${subject} ${isLost ? "gone" : "back"}`, effect: answer },
    ];
  },
  looks: () => ({
    node: ({ record }) => ({
      items: [...record.added].map(([tag, element]) => ({
        text: items[element] ?? String(element),
        tone: Number(tag.slice(1, tag.indexOf(":"))),
      })),
    }),
    message: ({ type }) => (type === "merge" ? { text: "my list" } : undefined),
    call({ f, input, output, outcome }) {
      const item = items[Number(input)] ?? "";
      const asks = f === "read" ? "what's on the list?" : `${f} ${item}`;
      if (outcome !== "ok") return { asks, told: "no reply", marks: ["", ""] };
      const list = f === "read" ? (output as readonly number[]).map((entry) => items[entry]).join(", ") : "";
      return {
        asks,
        told: f === "read" ? list || "nothing" : "done",
        marks: [f === "add" ? "+" : f === "remove" ? "−" : "?", f === "read" ? "" : "✓"],
      };
    },
  }),
});
