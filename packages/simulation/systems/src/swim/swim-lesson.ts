import { call, crash, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import type { Status, Update } from "./membership.ts";
import { swimBugs } from "./swim-bugs.ts";
import type { SwimState } from "./swim.ts";

type Message = Body & { readonly updates?: readonly Update[]; readonly target?: string };

const colors: Readonly<Record<Status, number>> = { alive: 2, suspect: 1, faulty: 3 };
const getServerNumber = (name: string): string => name.slice(1);
const formatMembers = (names: unknown): string =>
  `list: ${(names as readonly string[]).map((name) => getServerNumber(name)).join(", ")}`;

export const swimLesson = defineLesson<SwimState, Message>({
  system: "swim",
  intro:
    "Each server pings one peer at a time to check that it's alive, and membership updates piggyback on the pings.",
  legend: "The boxes are servers that may have failed: dashed brown is suspected, and purple is declared dead.",
  scene: scene({ nodes: 4, seed: 1, shown: [110, 700] }, call(620, "c1 members"), crash([200, 2_000], "n3")),
  steps: [
    {
      at: 110,
      title: "One ping per round",
      description:
        "In each round, every server pings just one peer. With all-to-all heartbeats, each server's load would grow with the cluster.",
    },
    {
      at: 190,
      title: "An indirect probe",
      description:
        "Server 3 crashes and misses a ping. The sender asks two other servers to ping it, in case only its own link is bad.",
    },
    {
      at: 280,
      title: "Suspected, not dead",
      description:
        "Server 3 is now a suspect, and that update spreads with the next pings and acks. If it were alive, it could refute the suspicion.",
    },
    {
      at: 520,
      title: "Declared dead",
      description:
        "Three rounds pass with no refutation, so server 3 is removed. All servers agree on this without a central membership list.",
    },
  ],
  mistakes: toLessonCards(swimBugs),
  notes({ run }) {
    const answer = run.history.findLastIndex(({ outcome }) => outcome === "ok");
    const members = run.history[answer]!.output as readonly string[];
    const misjudged = run.nodes.findIndex(({ name, up }) => up !== members.includes(name));
    return [
      { description: `is ${run.nodes[misjudged]!.up ? "up" : "down"}`, node: misjudged, who: "server" },
      { description: formatMembers(members), answer },
    ];
  },
  looks: () => ({
    node({ beliefs }) {
      const unhealthy = [...beliefs.values()].filter(({ status }) => status !== "alive");
      return {
        tone: colors.alive,
        items: unhealthy.map(({ member, status }) => ({
          text: getServerNumber(member),
          tone: colors[status],
          ...(status === "suspect" ? { open: true } : {}),
        })),
      };
    },
    message({ type, updates = [], target }) {
      const update = updates.find(({ status }) => status !== "alive");
      const labels = { ping: "there?", ack: "yes", ping_req: `ask ${getServerNumber(target ?? "n")}` } as Readonly<
        Record<string, string>
      >;
      const text = labels[type];
      if (text === undefined) return undefined;
      return update === undefined
        ? { text }
        : {
            text: `${text} ${getServerNumber(update.member)}${update.status === "faulty" ? "†" : "?"}`,
            tone: colors[update.status],
          };
    },
    call: ({ output, outcome }) => ({
      asks: "list members",
      told: outcome === "ok" ? formatMembers(output) : "no reply",
      marks: ["?", outcome === "ok" ? "✓" : ""],
    }),
  }),
});
