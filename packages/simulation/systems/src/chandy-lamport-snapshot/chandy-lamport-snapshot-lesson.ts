import { call, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { chandyLamportSnapshotBugs, largeTransfer, slowLink } from "./chandy-lamport-snapshot-bugs.ts";
import type { SnapshotState } from "./snapshot-state.ts";

type Message = Body & {
  readonly payload?: { readonly kind: "money" | "marker" | "part"; readonly amount?: number };
};

/** Each bank's opening balance. */
const openingBalance = 100;

export const chandyLamportSnapshotLesson = defineLesson<SnapshotState, Message>({
  system: "chandy-lamport-snapshot",
  intro: "Count all the money in three banks while it moves between them, without stopping any of them.",
  legend: "The box shows what a bank has recorded for the snapshot: its balance and any money in transit.",
  scene: scene(
    { nodes: 3, shown: [0, 130] },
    largeTransfer(10, "c1 transfer n2", "n3"),
    call(22, "c2 snapshot n1"),
    slowLink,
  ),
  steps: [
    {
      at: 0,
      title: "Money in transit",
      description: "Bank 2 sends money to bank 3, and the message is slow. For a while, no bank has the money.",
    },
    {
      at: 30,
      title: "Take a snapshot",
      description:
        "Bank 1 records its balance and sends a marker, which tells the others to do the same. Transfers continue meanwhile.",
    },
    {
      at: 42,
      title: "Record the channel",
      description:
        "Bank 3 has recorded its balance and is waiting for bank 2's marker. Money that arrives before the marker was in transit, so bank 3 records it too. Otherwise the total would come up short.",
    },
  ],
  mistakes: toLessonCards(chandyLamportSnapshotBugs),
  notes({ run }) {
    const snapshotIndex = run.history.findIndex(({ f }) => f === "snapshot");
    if (snapshotIndex < 0) {
      const [, sent] = run.history[0]!.input as readonly [string, number];
      const { balance } = (run.nodes[1]!.state as SnapshotState).process;
      return [
        { description: `send ${sent}`, answer: 0 },
        { description: `${openingBalance - balance} debited`, node: 1 },
      ];
    }
    const [balances, inTransit] = run.history[snapshotIndex]!.output as readonly [number, number];
    const totalBalance = run.nodes.reduce((sum, { state }) => sum + (state as SnapshotState).process.balance, 0);
    return [
      { description: `actual total: ${totalBalance}`, effect: snapshotIndex },
      { description: `snapshot: ${balances + inTransit}`, answer: snapshotIndex },
    ];
  },
  looks: () => ({
    node({ process }) {
      const [recording] = process.recordings.values();
      return {
        description: `holds ${process.balance}`,
        ...(recording === undefined
          ? {}
          : {
              tone: 1,
              items: [
                { text: String(recording.balance), tone: 1, ...(recording.open.length > 0 ? { open: true } : {}) },
                ...(recording.inTransit > 0 ? [{ text: `+${recording.inTransit}`, tone: 2 }] : []),
              ],
            }),
      };
    },
    message({ payload }) {
      if (payload?.kind === "money") return { text: String(payload.amount), tone: 2, item: true };
      return payload?.kind === "marker" ? { text: "marker", tone: 1 } : undefined;
    },
    call({ f, input, output, outcome }) {
      const [to, amount] = (input ?? ["n0", 0]) as readonly [string, number];
      if (f === "transfer")
        return { asks: `send ${amount} to ${to.slice(1)}`, told: "sent", marks: [String(amount), ""] };
      const [balances, inTransit] = (output ?? [0, 0]) as readonly [number, number];
      return {
        asks: "what's the total?",
        told: outcome === "ok" ? `${balances} + ${inTransit} in transit` : "no reply",
        marks: ["?", ""],
      };
    },
  }),
});
