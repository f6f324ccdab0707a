import { crash, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { book, sagaBugs } from "./saga-bugs.ts";
import { countSeats } from "./saga.ts";
import type { Effect, SagaState } from "./saga.ts";

type Message = Body & { readonly saga?: string; readonly seats?: number };

/** Bookings are labeled A, B, C in request order. */
const getLabel = (saga: string): string =>
  String.fromCharCode("A".charCodeAt(0) + Number(saga.slice(saga.indexOf("/") + 1)));

const colors: Readonly<Record<Effect["outcome"], number>> = { done: 2, undone: 0, refused: 3 };

export const sagaLesson = defineLesson<SagaState, Message>({
  system: "saga",
  intro: "A trip needs three bookings at three companies. If one fails, the others are canceled.",
  legend: "Green is booked, purple is rejected, and gray is canceled.",
  scene: scene(
    { nodes: 4, shown: [0, 700] },
    book(10, "c1", "one seat"),
    book(110, "c2", "too many"),
    book(230, "c3", "one seat"),
    crash([255, 520], "n4"),
  ),
  steps: [
    {
      at: 0,
      title: "One step at a time",
      description:
        "The agent books A at company 2, then 3, then 4. Each booking commits immediately, so no locks are held during the other steps.",
    },
    {
      at: 102,
      title: "One company is full",
      description:
        "B needs nine seats, and company 3 has only eight. The agent compensates by canceling its booking at company 2.",
    },
    {
      at: 222,
      title: "A step times out",
      description:
        "Company 4 is down, and nobody knows whether it booked C. The agent can't hold the other seats forever, so it cancels them.",
    },
    {
      at: 510,
      title: "Compensation completes",
      description:
        "Company 4 comes back and is told to cancel a booking it has never seen. It records the cancellation in case the booking arrives late.",
    },
  ],
  mistakes: toLessonCards(sagaBugs),
  notes({ run, operations: [index = 0] }) {
    const names = run.nodes.map(({ name }) => name);
    for (const [node, { name, state }] of run.nodes.entries()) {
      if (node === 0) continue;
      const { config, service } = state as SagaState;
      const seats = countSeats(config, name, names);
      const booked = [...service.effects.values()].reduce(
        (sum, effect) => (effect.outcome === "done" ? sum + effect.seats : sum),
        0,
      );
      if (service.left > seats)
        return [
          { description: `has ${seats} seats`, node, who: "company" },
          { description: `offers ${service.left}`, node },
        ];
      if (service.left + booked < seats)
        return [
          { description: `you book ${booked}`, answer: 0 },
          { description: `${seats - service.left} taken`, node },
        ];
    }
    const operation = run.history[index]!;
    if (operation.f === "look")
      return [
        { description: "not booked", answer: index - 1 },
        { description: `${String(operation.output)} seats are taken`, answer: index },
      ];
    const id = `c${operation.client + 1}/${index}`;
    const bookedNode = run.nodes.findIndex(
      ({ state }) => (state as SagaState).service.effects.get(id)?.outcome === "done",
    );
    return [
      { description: operation.output === "completed" ? "booked" : "not booked", answer: index },
      { description: "keeps the booking", node: bookedNode, who: "company" },
    ];
  },
  looks: () => ({
    node({ sagas, service }, node) {
      if (node === 0) {
        const last = [...sagas.entries()].at(-1);
        const isCompensating = last?.[1].direction === "backward" && last[1].result === null;
        return {
          leads: true,
          description: isCompensating ? "canceling" : "travel agent",
          items: [...sagas].map(([id, { result }]) => ({
            text: getLabel(id),
            ...(result === null
              ? { tone: 1, open: true }
              : { tone: result === "completed" ? colors.done : colors.undone }),
          })),
        };
      }
      return {
        description: `${service.left} seats left`,
        items: [...service.effects].map(([id, { outcome }]) => ({ text: getLabel(id), tone: colors[outcome] })),
      };
    },
    message({ type, saga = "" }) {
      const labels: Readonly<Record<string, readonly [string, number]>> = {
        step: [`book ${getLabel(saga)}`, 1],
        "step-done": ["done", colors.done],
        "step-refused": ["full", colors.refused],
        compensate: ["cancel", colors.undone],
        compensated: ["ok", colors.undone],
      };
      const label = labels[type];
      return label === undefined ? undefined : { text: label[0], tone: label[1] };
    },
    call({ f, input, output, outcome }) {
      const request = f === "look" ? "what do I have?" : `book ${String(input)}`;
      if (outcome === "open") return { asks: request, told: "no reply", marks: ["", ""] };
      const response = f === "look" ? `${String(output)} seats` : output === "completed" ? "booked" : "not booked";
      return { asks: request, told: response, marks: ["", output === "compensated" ? "✗" : "✓"] };
    },
  }),
});
