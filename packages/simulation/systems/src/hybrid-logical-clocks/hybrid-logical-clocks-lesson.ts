import { call, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { hybridLogicalClocksBugs, slowClock } from "./hybrid-logical-clocks-bugs.ts";
import type { HybridLogicalClocksState, Timestamp } from "./hybrid-logical-clock.ts";

type Message = Body & { readonly stamp?: Timestamp };

/** Formats a timestamp in ms, with the counter after a plus sign: "112+1". */
const format = (l: number, c: number): string => `${Math.floor(l / 1_000)}${c === 0 ? "" : `+${c}`}`;

export const hybridLogicalClocksLesson = defineLesson<HybridLogicalClocksState, Message>({
  system: "hybrid-logical-clocks",
  intro: "Clocks on different machines never agree. With hybrid timestamps, a reply still sorts after its question.",
  legend: "Each box is a server's latest timestamp: a physical time in ms, plus a logical counter that breaks ties.",
  scene: scene(
    { nodes: 3, shown: [110, 320] },
    call(120, "c1 announce n1"),
    call(160, "c2 announce n2"),
    call(260, "c2 announce n2"),
    slowClock,
  ),
  steps: [
    {
      at: 110,
      title: "A question",
      description:
        "Server 1 timestamps its question 124 and sends it to the others. Server 2's clock is slow and reads 50.",
    },
    {
      at: 152,
      title: "A reply",
      description:
        "Server 2 replies when its clock reads 83. It has seen 124, so it continues from there, and the reply gets a later timestamp than the question.",
    },
    {
      at: 252,
      title: "Time catches up",
      description:
        "Server 2's physical clock has now passed 124, so its timestamps follow that clock again. This keeps the counter small.",
    },
  ],
  mistakes: toLessonCards(hybridLogicalClocksBugs),
  notes({ run }) {
    const labels = run.history.length > 2 ? ["", "first", "then"] : ["question", "answer"];
    return run.history.flatMap(({ output }, answer) => {
      const [l, c] = output as readonly [number, number];
      return labels[answer] === "" ? [] : [{ description: `${labels[answer]!}: ${format(l, c)}`, answer }];
    });
  },
  looks: () => ({
    node: ({ last }) =>
      last.stamp.l === 0
        ? {}
        : {
            description: `clock read ${format(last.pt, 0)}`,
            items: [{ text: format(last.stamp.l, last.stamp.c), tone: last.cause === null ? 2 : 1 }],
          },
    message: ({ type, stamp }) => (type === "tell" ? { text: format(stamp!.l, stamp!.c), tone: 1 } : undefined),
    call({ output, outcome }) {
      if (outcome !== "ok") return { asks: "what time is it?", told: "no reply", marks: ["", ""] };
      const [l, c] = output as readonly [number, number];
      return { asks: "stamp this", told: `stamped ${format(l, c)}`, marks: ["", format(l, c)] };
    },
  }),
});
