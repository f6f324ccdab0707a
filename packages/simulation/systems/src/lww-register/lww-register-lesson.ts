import { call, cut, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { lwwRegisterBugs } from "./lww-register-bugs.ts";
import type { LwwState } from "./lww-register.ts";

export const lwwRegisterLesson = defineLesson<LwwState, Body>({
  system: "lww-register",
  intro: "Two people edit the same field on two phones. The last write wins on both.",
  legend: "Next to each phone is the timestamp of the edit it shows.",
  scene: scene(
    { nodes: 3, shown: [0, 400] },
    call(20, "c1 write - k0"),
    call(110, "c1 write - k0"),
    call(130, "c2 write - k0"),
    call(270, "c3 write - k0"),
    cut([100, 200], "n1 | n2 | n3"),
  ),
  steps: [
    {
      at: 0,
      title: "One edit",
      description:
        "Phone 1 stores A with a timestamp and syncs with the others when it can. It doesn't coordinate, so it never has to wait.",
    },
    {
      at: 92,
      title: "Concurrent edits",
      description:
        "Phone 1 writes B, and a little later phone 2 writes C. They're offline, so each sees only its own edit.",
    },
    {
      at: 192,
      title: "The last write wins",
      description:
        "The phones reconnect and compare timestamps. C is later, so it wins everywhere. The trade-off is that B is lost.",
    },
    {
      at: 262,
      title: "The next edit",
      description: "Phone 3 writes D with a timestamp later than any it has seen. D replaces C wherever it arrives.",
    },
  ],
  mistakes: toLessonCards(lwwRegisterBugs),
  notes({ run }) {
    const getLabel = createValueLabeler(run.history, ({ f, input }) => (f === "write" ? input : undefined));
    const write = run.history.findLastIndex(({ f }) => f === "write");
    const read = run.history.findLastIndex(({ f }) => f === "read");
    const [value] = run.history[read]!.output as readonly [number];
    return [
      { description: `${getLabel(run.history[write]!.input)} is acked`, answer: write },
      { description: `gets ${getLabel(value) || "nothing"}`, answer: read },
    ];
  },
  looks(history) {
    const getLabel = createValueLabeler(history, ({ f, input }) => (f === "write" ? input : undefined));
    return {
      node({ config, record }) {
        const register = record.registers.get(0);
        if (register === undefined) return {};
        const { value, stamp: timestamp } = register;
        return {
          items: [{ text: getLabel(value), tone: Number(timestamp[2].slice(1)) }],
          description: `at ${(timestamp[0] * config.resolution) / 1_000} ms`,
        };
      },
      message: ({ type }) => (type === "merge" ? { text: "sync" } : undefined),
      call({ f, input, output, outcome }) {
        if (f === "write")
          return {
            asks: `writes ${getLabel(input)}`,
            told: outcome === "ok" ? `${getLabel(input)} is acked locally` : "no reply",
            marks: [getLabel(input), outcome === "ok" ? "✓" : ""],
          };
        const [value] = (output ?? [null]) as readonly [number | null];
        return { asks: "reads", told: `gets ${getLabel(value) || "nothing"}`, marks: ["?", getLabel(value)] };
      },
    };
  },
});
