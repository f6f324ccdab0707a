import { call, crash, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import type { MessageView } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import type { LogState } from "./log-state.ts";
import type { Replies, Requests } from "./log-types.ts";
import { partitionedLogBugs } from "./partitioned-log-bugs.ts";

/** The partition that the lesson follows. */
const lessonPartition = 0;

export const partitionedLogLesson = defineLesson<LogState, Requests | Replies>({
  system: "partitioned-log",
  intro: "Records are appended to a log replicated on three servers, then consumed in order, at least once each.",
  legend:
    "Server 1 is the controller, 2 to 4 are brokers, and 5 and 6 produce and consume. A dashed record isn't committed yet.",
  scene: scene(
    { nodes: 6, shown: [140, 860] },
    call(150, "c1 publish n5 k0"),
    call(400, "c1 publish n5 k0"),
    call(700, "c1 publish n5 k0"),
    crash([470, 1200], "n2"),
  ),
  steps: [
    {
      at: 140,
      title: "Written once",
      description:
        "Server 5 sends A to the partition's leader. The followers fetch it, and the producer gets an acknowledgment once all in-sync replicas have it.",
    },
    {
      at: 250,
      title: "Consumed in order",
      description:
        "Consumers only get committed records, so nothing they've read can disappear. Each consumer tracks its offset.",
    },
    {
      at: 390,
      title: "The leader crashes",
      description:
        "B is in the log when server 2 crashes. The controller picks a new leader from the in-sync replicas.",
    },
    {
      at: 690,
      title: "Nothing is lost",
      description:
        "C goes to the new leader. Consumers resume from their offsets and see all records in the same order.",
    },
  ],
  mistakes: toLessonCards(partitionedLogBugs),
  notes({ run }) {
    const getLabel = createValueLabeler(run.history, ({ input }) => input);
    const states = run.nodes.map(({ state }) => state as LogState);
    const stored = states.flatMap((state, node) =>
      state.role === "broker" && run.nodes[node]!.up ? state.replicas.get(lessonPartition)!.log : [],
    );
    const lost = run.history.findIndex(
      ({ input, outcome }) => outcome === "ok" && stored.every(({ value }) => value !== input),
    );
    if (lost >= 0) {
      const name = getLabel(run.history[lost]!.input);
      return [
        { description: `${name} is written`, answer: lost },
        { description: `${name} is gone`, effect: lost },
      ];
    }
    const processed = states.flatMap((state) =>
      state.role === "application" ? state.processed.map(([, , value]) => value) : [],
    );
    const skipped = run.history.findIndex(({ input }) => !processed.includes(Number(input)));
    const name = getLabel(run.history[skipped]!.input);
    return [
      { description: `${name} is written`, answer: skipped },
      {
        description: `skips ${name}`,
        node: states.findIndex((state) => state.role === "application" && state.positions.has(lessonPartition)),
        who: "server",
      },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ input }) => input);
    /** Labels records with letters. Epoch markers, which producers write when they restart, are omitted. */
    const buildRecordView = (values: readonly number[], tone?: number): MessageView | undefined => {
      const text = values.map((value) => getLabel(value)).join("");
      return text === "" ? undefined : { text, item: true, tone };
    };
    return {
      node(state, node) {
        if (state.role === "controller") {
          const { leader, epoch } = state.cluster.partitions.get(lessonPartition)!;
          return { waits: true, description: `${leader.slice(1)} leads`, tone: epoch };
        }
        if (state.role === "application") {
          return {
            description: state.positions.has(lessonPartition) ? "producer, consumer" : "producer",
            items: state.processed
              .filter(([partition, , value]) => partition === lessonPartition && getLabel(value) !== "")
              .map(([, , value]) => ({ text: getLabel(value), tone: 2 })),
          };
        }
        const replica = state.replicas.get(lessonPartition)!;
        const leadership = state.known.get(lessonPartition);
        const isLeader = leadership?.leader === `n${node + 1}`;
        return {
          tone: leadership?.epoch ?? 0,
          leads: isLeader,
          ...(isLeader ? { description: "leader" } : {}),
          items: replica.log
            .map(({ value, leaderEpoch }, offset) => ({
              text: getLabel(value),
              tone: leaderEpoch,
              ...(offset < replica.highWatermark ? {} : { open: true }),
            }))
            .filter(({ text }) => text !== ""),
        };
      },
      message(body) {
        if (!("partition" in body) || body.partition !== lessonPartition) return undefined;
        if (body.type === "produce") return buildRecordView([body.value]);
        if (body.type === "consume_ok") return buildRecordView(body.values, 2);
        return body.type === "fetch_ok"
          ? buildRecordView(
              body.entries.map(({ value }) => value),
              body.epoch,
            )
          : undefined;
      },
      call: ({ input, outcome }) => ({
        asks: `writes ${getLabel(input)}`,
        told: outcome === "ok" ? `${getLabel(input)} is written` : "no reply",
        marks: [getLabel(input), outcome === "ok" ? "✓" : ""],
      }),
    };
  },
});
