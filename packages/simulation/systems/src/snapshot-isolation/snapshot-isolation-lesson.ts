import { scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { snapshotIsolationBugs, transact } from "./snapshot-isolation-bugs.ts";
import type { SnapshotReply, SnapshotRequest, SnapshotState } from "./snapshot-state.ts";

export const snapshotIsolationLesson = defineLesson<SnapshotState, (SnapshotRequest | SnapshotReply) & Body>({
  system: "snapshot-isolation",
  intro: "Each transaction reads a consistent snapshot of the database while others keep writing.",
  legend: "A filled letter is committed, and a dashed one is locked and undecided.",
  scene: scene(
    { nodes: 3, shown: [0, 300] },
    transact(20, "c1", [0, 1], [0, 1]),
    transact(100, "c1", [0, 1], [0, 1]),
    transact(118, "c2", [0, 1], [2]),
    transact(230, "c2", [0, 1], [0, 1]),
    transact(234, "c3", [0, 1], [0, 1]),
  ),
  steps: [
    {
      at: 0,
      title: "Lock, then commit",
      description:
        "A writes two rows on two servers. It locks both and gets a commit timestamp from server 1. Only then do the rows become visible.",
    },
    {
      at: 92,
      title: "A concurrent read",
      description:
        "B overwrites both rows while C reads them. C started before B committed, so it sees the old A in both, never a mix.",
    },
    {
      at: 222,
      title: "A write conflict",
      description:
        "D and E have both read B and try to overwrite it. D commits first, so E aborts. Otherwise D's update would be lost.",
    },
  ],
  mistakes: toLessonCards(snapshotIsolationBugs),
  notes({ run }) {
    const { history } = run;
    const getLabel = createValueLabeler(history, ({ input }) => (input as readonly unknown[])[2]);
    const getValueLabel = (operation: number): string => getLabel((history[operation]!.input as readonly unknown[])[2]);
    // Every write in these runs sets both rows, so a read with two different values saw half a transaction.
    for (const [answer, { outcome, output }] of history.entries()) {
      const values = outcome === "ok" ? (output as readonly [number, number, readonly number[]])[2].map(getLabel) : [];
      if (new Set(values).size > 1) {
        const newest = values.toSorted().at(-1)!;
        return [
          {
            description: `both rows: ${newest}`,
            effect: history.findIndex((_, index) => getValueLabel(index) === newest),
          },
          { description: `sees ${values.join(" and ")}`, answer },
        ];
      }
    }
    const getCommitTimestamp = (operation: number): number =>
      (history[operation]!.output as readonly [number, number])[1];
    const [first, second] = [...history.keys()]
      .toSorted((a, b) => getCommitTimestamp(a) - getCommitTimestamp(b))
      .slice(-2);
    return [
      { description: `${getValueLabel(first!)} is committed`, answer: first! },
      { description: `${getValueLabel(second!)} overwrites it`, answer: second! },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ input }) => (input as readonly unknown[])[2]);
    return {
      node: ({ clock, rows }, node) =>
        node === 0
          ? { waits: true, description: `time ${clock}` }
          : {
              items: [...rows]
                .toSorted(([a], [b]) => a - b)
                .map(([key, { versions, lock }]) => ({
                  text: `${key}${getLabel(lock?.value ?? versions.at(-1)?.value)}`,
                  tone: key + 1,
                  ...(lock === null ? {} : { open: true }),
                })),
            },
      message(body) {
        if (body.type === "prewrite") return { text: `lock ${body.key}`, tone: body.key + 1 };
        if (body.type === "commit") return { text: `commit ${body.key}`, tone: body.key + 1 };
        return body.type === "get" ? { text: `${body.key}?` } : undefined;
      },
      call({ input, output, outcome }) {
        const [reads, writes, value] = input as readonly [readonly number[], readonly number[], unknown];
        const name = getLabel(value);
        // In these runs, a client that reads and writes different rows is shown as a reader.
        const isReader = !writes.some((row) => reads.includes(row));
        const request = isReader ? `${name} reads` : `writes ${name}`;
        if (outcome !== "ok")
          return { asks: request, told: outcome === "fail" ? `${name} is aborted` : "no reply", marks: [name, "✗"] };
        const [, , values] = output as readonly [number, number, readonly number[]];
        const response = isReader
          ? `${name} sees ${values.map((item) => getLabel(item)).join(" and ")}`
          : `${name} is committed`;
        return { asks: request, told: response, marks: [name, "✓"] };
      },
    };
  },
});
