import { milliseconds, seconds } from "@fieldbook/kernel";
import { causalBroadcastSystem } from "@fieldbook/lab";
import type { CausalBroadcastRequest, CausalBroadcastState } from "@fieldbook/lab/internal";
import type { Call, Cast, Rules } from "../puzzle.ts";

/** The chat's messages, by value. Ann sends the first two, and Ben the third. */
const texts = ["Sell at $44?", "Or at $36?", "No, too low"];
const reply = 2;

const read = ({ delivered, waiting }: CausalBroadcastState) => ({
  shown: delivered.map(({ value }) => value),
  waiting: waiting.length,
});

const cast: Cast<CausalBroadcastState, CausalBroadcastRequest, ReturnType<typeof read>> = {
  // No game lasts long enough for the members to compare logs and resend.
  system: causalBroadcastSystem.with({ config: { compare: seconds(5) } }),
  nodes: 3,
  lanes: { n1: "Ann", n2: "Ben", n3: "Cal" },
  horizon: milliseconds(1),
  read,
  panel: ({ shown, waiting }) => ({
    ...(waiting > 0 ? { status: `${waiting} held back`, tone: "retry" } : { status: "On screen", tone: "gone" }),
    fields: Object.fromEntries(texts.map((_, line) => [`${line + 1}.`, texts[shown[line] ?? -1] ?? []])),
  }),
  note({ before, after, body }) {
    if (body?.type === "broadcast") return ["replies", "ok"];
    if (body?.type !== "item") return undefined;
    const count = after.shown.length - before.shown.length;
    if (count > 0) return [count === 1 ? "sees it" : `sees ${count} messages in order`];
    return body.item.value === reply ? ["waits for Ann’s second", "fix"] : ["waits for Ann’s first", "retry"];
  },
  label: (body) => (body.type === "item" ? texts[body.item.value] : undefined),
  holds: () => true,
};

const post = (node: number, value: number): Call => ({
  client: node,
  node,
  f: "broadcast",
  input: value,
  body: { type: "broadcast", value },
});

export const answerFirst: Rules = {
  cast,
  calls: [post(0, 0), post(0, 1), { ...post(1, reply), when: ({ fields }) => fields!["2."] === texts[1] }],
  faults: [],
  property: "causal-order",
  broken: { mutant: "order-of-each-sender-only" },
  solution: ["deliver.n1.n2.item.1", "deliver.n1.n3.item.1", "deliver.n1.n2.item.2", "deliver.n2.n3.item.1"],
};
