import { call, crash, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { consistentHashingBugs } from "./consistent-hashing-bugs.ts";
import type { HashingState } from "./consistent-hashing.ts";

type Message = Body & { readonly carts?: readonly (readonly [key: number, items: readonly number[]])[] };

/** The cart that the lesson follows. */
const cart = 0;

export const consistentHashingLesson = defineLesson<HashingState, Message>({
  system: "consistent-hashing",
  intro: "You can always add an item to a shopping cart, even while the servers that should store it are down.",
  legend: "The boxes are the items in one cart, on each server that stores it. Three servers own the cart.",
  scene: scene(
    { nodes: 5, shown: [0, 480] },
    call(20, "c1 put n1 k0"),
    call(150, "c2 put n1 k0"),
    crash([100, 320], "n2"),
    crash([100, 320], "n3"),
  ),
  steps: [
    {
      at: 0,
      title: "Three owners",
      description:
        "Three servers own this cart, and any server can find them by hashing its key onto the ring. A is acknowledged once two of them have it.",
    },
    {
      at: 92,
      title: "Two owners are down",
      description:
        "Servers 2 and 3 are down when B is added. The next server on the ring stands in, so there are still two replicas: a sloppy quorum.",
    },
    {
      at: 312,
      title: "Hinted handoff",
      description:
        "The owners are back. The fallback server hands off the cart, then deletes its copy once every owner has it.",
    },
  ],
  mistakes: toLessonCards(consistentHashingBugs),
  notes({ run }) {
    const getLabel = createValueLabeler(run.history, ({ f, input }) => (f === "put" ? input : undefined));
    const remaining = new Set(run.nodes.flatMap(({ state }) => (state as HashingState).carts.get(cart) ?? []));
    const lost = run.history.findIndex(
      ({ f, input, outcome }) => f === "put" && outcome === "ok" && !remaining.has(Number(input)),
    );
    const name = getLabel(run.history[lost]!.input);
    return [
      { description: `${name} is added`, answer: lost },
      { description: `${name} is gone`, effect: lost },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ f, input }) => (f === "put" ? input : undefined));
    return {
      node: ({ carts }) => ({ items: (carts.get(cart) ?? []).map((item) => ({ text: getLabel(item), tone: 2 })) }),
      message({ type, carts = [] }) {
        const [, items = []] = carts.find(([key]) => key === cart) ?? [];
        return type === "store" && items.length > 0
          ? { text: items.map((item) => getLabel(item)).join(""), tone: 2, item: true }
          : undefined;
      },
      call({ f, input, output, outcome }) {
        if (outcome !== "ok")
          return {
            asks: f === "put" ? `adds ${getLabel(input)}` : "reads",
            told: "no reply",
            marks: [getLabel(input), ""],
          };
        const items =
          f === "put"
            ? ""
            : ((output as readonly [unknown, readonly number[]])[1] ?? []).map((item) => getLabel(item)).join(", ");
        return f === "put"
          ? { asks: `adds ${getLabel(input)}`, told: `${getLabel(input)} is added`, marks: [getLabel(input), "✓"] }
          : { asks: "reads", told: `sees ${items || "nothing"}`, marks: ["?", ""] };
      },
    };
  },
});
