import { call, crash, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { milliseconds as ms } from "@fieldbook/kernel";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { phiAccrualBugs } from "./phi-accrual-bugs.ts";
import type { PhiState } from "./phi-accrual.ts";

const getServerNumber = (name: string): string => name.slice(1);
const formatSuspects = (names: unknown): string =>
  `suspected: ${(names as readonly string[]).map((name) => getServerNumber(name)).join(", ") || "nobody"}`;

export const phiAccrualLesson = defineLesson<PhiState, Body>({
  system: "phi-accrual",
  intro:
    "How long can a server be silent before you suspect it has crashed? That depends on how regular its heartbeats were.",
  legend: "A purple box is a server that's suspected to be down.",
  scene: scene(
    { nodes: 3, shown: [200, 1_360] },
    call(1_320, "c1 suspects n1"),
    crash([300, 420], "n3"),
    { kind: "delay", at: ms(440), until: ms(1_100), from: ["n3"], by: { kind: "uniform", min: 0, max: ms(60) } },
    crash([1_100, 1_500], "n3"),
  ),
  steps: [
    {
      at: 200,
      title: "Regular heartbeats",
      description:
        "Each server sends periodic heartbeats. The others measure the intervals between them to learn what's normal.",
    },
    {
      at: 292,
      title: "Silence",
      description:
        "Server 3 is down. Its heartbeats were always on time, so missing three is enough to make it a suspect.",
    },
    {
      at: 412,
      title: "Network jitter",
      description:
        "Server 3 is back, but some of its heartbeats are now delayed. The others adapt to the longer intervals.",
    },
    {
      at: 1090,
      title: "A longer timeout",
      description:
        "Server 3 is down again. The same silence is now weaker evidence, so the others wait more than twice as long to suspect it.",
    },
  ],
  mistakes: toLessonCards(phiAccrualBugs),
  notes({ run }) {
    const suspects = run.history[0]!.output as readonly string[];
    const misjudged = run.nodes.findIndex(({ name, up }) => up === suspects.includes(name));
    return [
      { description: `is ${run.nodes[misjudged]!.up ? "up" : "down"}`, node: misjudged, who: "server" },
      { description: formatSuspects(suspects), answer: 0 },
    ];
  },
  looks: () => ({
    node: ({ monitored }) => ({
      tone: 2,
      items: [...monitored]
        .filter(([, { suspected }]) => suspected)
        .map(([name]) => ({ text: getServerNumber(name), tone: 3 })),
    }),
    message: () => undefined,
    call: ({ output, outcome }) => ({
      asks: "who's down?",
      told: outcome === "ok" ? formatSuspects(output) : "no reply",
      marks: ["?", ""],
    }),
  }),
});
