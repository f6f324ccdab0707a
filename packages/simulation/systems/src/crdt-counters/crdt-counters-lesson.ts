import { call, cut, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { crdtCountersBugs, smallIncrement } from "./crdt-counters-bugs.ts";
import type { CountersState } from "./crdt-counters.ts";

const listCounts = ({ record }: CountersState): readonly (readonly [replica: string, count: number])[] =>
  [...(record.vectors.get("increments") ?? [])].toSorted(([a], [b]) => (a < b ? -1 : 1));
const sumCounts = (state: CountersState): number => listCounts(state).reduce((sum, [, count]) => sum + count, 0);

export const crdtCountersLesson = defineLesson<CountersState, Body>({
  system: "crdt-counters",
  intro: "Three shops count visitors without coordinating, and no visitor is lost or counted twice.",
  legend: "Each box is one shop's count, in that shop's color. The counter's value is the sum.",
  scene: scene(
    { nodes: 3, shown: [0, 400] },
    smallIncrement(20, "c1 increment n1"),
    smallIncrement(110, "c1 increment n1"),
    smallIncrement(115, "c2 increment n2"),
    smallIncrement(125, "c3 increment n3"),
    call(300, "c2 read n3"),
    cut([100, 200], "n1 | n2 | n3"),
  ),
  steps: [
    {
      at: 0,
      title: "Each shop counts its own visitors",
      description: "Shop 1 counts a visitor in its own entry. Later it sends the others its total, not the increment.",
    },
    {
      at: 92,
      title: "A partition",
      description:
        "The shops can't reach each other but keep counting. Each has its own current count and stale counts for the others.",
    },
    {
      at: 192,
      title: "Merge by maximum",
      description:
        "The shops exchange counts. Of two counts for the same shop, the larger is newer, so merging is idempotent: duplicates are harmless.",
    },
  ],
  mistakes: toLessonCards(crdtCountersBugs),
  notes({ run }) {
    const expected = run.history.reduce((sum, { f, input }) => (f === "increment" ? sum + Number(input) : sum), 0);
    const counted = sumCounts(run.nodes[0]!.state as CountersState);
    return [
      { description: `${expected} visited`, node: 0 },
      { description: `${counted} counted`, node: 0 },
    ];
  },
  looks: () => ({
    node: (state) => ({
      description: `${sumCounts(state)} total`,
      items: listCounts(state).map(([replica, count]) => ({ text: String(count), tone: Number(replica.slice(1)) })),
    }),
    message: ({ type }) => (type === "merge" ? { text: "my counts" } : undefined),
    call: ({ f, input, output, outcome }) => ({
      asks: f === "read" ? "how many?" : `+${String(input)}`,
      told: outcome !== "ok" ? "no reply" : f === "read" ? `${(output as readonly number[])[0]} total` : "counted",
      marks: [
        f === "read" ? "?" : `+${String(input)}`,
        f === "read" && outcome === "ok" ? String((output as readonly number[])[0]) : "",
      ],
    }),
  }),
});
