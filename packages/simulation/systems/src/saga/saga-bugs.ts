import { call, copied, crash, pause, scene, slow } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem } from "./saga-system.ts";
import { findWaitingSaga, updateSaga, finish } from "./saga.ts";
import type { BookReply, LookReply, SagaConfig, SagaRequest, SagaState } from "./saga.ts";

/** Books one seat, or more seats than the last service has. */
export const book = (at: number, client: string, seats: "one seat" | "too many"): PlannedCall => ({
  ...call(at, `${client} book`),
  fits: (input) => (input === 1) === (seats === "one seat"),
});

export const sagaBugs: readonly KnownBug<SagaState, SagaRequest, BookReply | LookReply, SagaConfig>[] = [
  {
    id: "saga-forgotten",
    description: "The coordinator keeps its progress only in memory, so a crash leaves sagas half done.",
    seen: "This is why the paper's saga execution component has a log.",
    overrides: () => ({ durable: ["service"] }),
    // The coordinator loses the saga in a crash, and a delayed duplicate of the request starts it again.
    shows: scene(
      { nodes: 3, seed: 75, calm: true, settles: 7000, shown: [0, 900] },
      call(179, "c1 book"),
      copied([29, 279], "c1 > n1", 276),
      crash([221, 222], "n1"),
      slow([331, 581], "n2 > n1", 164),
    ),
  },
  {
    id: "step-done-twice",
    description: "A retried step is executed again.",
    seen: "A common bug: retries without an idempotency key.",
    report: {
      description: "Palantir’s conjure-java-runtime, issue 897",
      url: "https://github.com/palantir/conjure-java-runtime/issues/897",
    },
    overrides: ({ on }) => ({
      on: {
        step(state, message, ctx) {
          const { effects } = state.service;
          if (effects.get(message.body.saga)?.outcome === "done") effects.delete(message.body.saga);
          on.step(state, message, ctx);
        },
      },
    }),
    shows: scene({ nodes: 4, shown: [0, 120] }, book(10, "c1", "one seat"), slow([10, 40], "n2 > n1", 70)),
    card: {
      property: "seats-add-up",
      title: "A retry books twice",
      impact: "You book one seat, but two are taken.",
      description: "Company 2 is slow to respond, so the agent retries. Company 2 treats the retry as another booking.",
    },
  },
  {
    id: "compensated-twice",
    description: "A retried compensation releases a second seat.",
    seen: "A common bug: retries without an idempotency key. It's easier to overlook in compensations than in steps.",
    overrides: ({ on }) => ({
      on: {
        compensate(state, message, ctx) {
          const { saga: id, seats } = message.body;
          if (state.service.effects.get(id)?.outcome === "undone") state.service.left += seats;
          on.compensate(state, message, ctx);
        },
      },
    }),
  },
  {
    id: "compensates-first-step-first",
    description: "Steps are compensated in execution order instead of reverse order.",
    seen: "A common misreading of the paper, where Cj … C1 follow in reverse order.",
    overrides: ({ on }) => ({
      on: {
        "step-refused"(state, { src, body: { saga: id } }, ctx) {
          const record = findWaitingSaga(state, id, "forward", src, ctx);
          if (record !== undefined)
            updateSaga(state, id, { ...record, soldOut: true, direction: "backward", step: 0 }, ctx);
        },
        compensated(state, message, ctx) {
          const { src, body } = message;
          const record = findWaitingSaga(state, body.saga, "backward", src, ctx);
          // A saga that has given up on a step compensates correctly.
          if (record?.soldOut !== true) return on.compensated(state, message, ctx);
          const step = record.step + 1;
          if (step < ctx.peers.length) updateSaga(state, body.saga, { ...record, step }, ctx);
          else finish(state, body.saga, record, "compensated", ctx);
        },
      },
    }),
  },
  {
    id: "late-step-is-done",
    description: "A step that arrives after its compensation is executed and never undone.",
    seen: "Known as suspension in TCC transactions: Seata 1.5.1 added a fence against it (Seata blog, “Seata TCC fence”).",
    report: { description: "Seata, pull request 3545", url: "https://github.com/apache/incubator-seata/pull/3545" },
    overrides: ({ on }) => ({
      on: {
        compensate(state, message, ctx) {
          const { effects } = state.service;
          const isKnown = effects.has(message.body.saga);
          on.compensate(state, message, ctx);
          if (!isKnown) effects.delete(message.body.saga);
        },
      },
    }),
    shows: scene({ nodes: 4, shown: [222, 620] }, book(230, "c1", "one seat"), slow([240, 340], "n1 > n4", 260)),
    card: {
      property: "told-as-it-was",
      title: "A booking after its cancellation",
      impact: "You're told that nothing is booked, but one company charges you.",
      description:
        "The booking for company 4 is delayed. It arrives after the cancellation, so nobody will ever cancel it.",
    },
  },
  {
    id: "gives-back-what-was-not-taken",
    description: "A compensation that arrives before its step releases seats that were never booked.",
    seen: "Known as empty rollback in TCC transactions. The same fence in Seata 1.5.1 prevents it.",
    report: {
      description: "Seata, which describes it as empty rollback",
      url: "https://github.com/apache/incubator-seata-website/pull/471",
    },
    overrides: ({ on }) => ({
      on: {
        compensate(state, message, ctx) {
          const { saga: id, seats } = message.body;
          if (!state.service.effects.has(id)) state.service.left += seats;
          on.compensate(state, message, ctx);
        },
      },
    }),
    shows: scene({ nodes: 4, shown: [0, 180] }, book(10, "c1", "one seat"), slow([12, 100], "n1 > n4", 260)),
    card: {
      property: "seats-add-up",
      title: "Release a seat that was never booked",
      impact: "The company sells a seat it doesn't have.",
      description:
        "The booking is delayed on its way to company 4, and the cancellation arrives first. Company 4 releases a seat that nobody booked.",
    },
  },
  {
    id: "refusal-forgotten",
    description:
      "A duplicate of a rejected step is executed if a seat is free by then, even though the saga is already being compensated.",
    seen: "A common bug: only successes are recorded under the idempotency key.",
    overrides: ({ on }) => ({
      on: {
        step(state, message, ctx) {
          const { effects } = state.service;
          if (effects.get(message.body.saga)?.outcome === "refused") effects.delete(message.body.saga);
          on.step(state, message, ctx);
        },
      },
    }),
    // A service pauses and sees a rejected step again once a seat is free.
    shows: scene(
      { nodes: 3, seed: 16, settles: 4000, shown: [0, 900] },
      call(21, "c1 book n1"),
      call(65.2, "c2 book n1"),
      pause([7.2, 113.3], "n2"),
    ),
  },
  {
    id: "told-before-compensated",
    description: "The client is told “compensated” when compensation starts, while its seats are still booked.",
    seen: "A common shortcut: compensations run in the background, and the response doesn't wait for them.",
    overrides: ({ on }) => ({
      on: {
        "step-refused"(state, message, ctx) {
          const record = findWaitingSaga(state, message.body.saga, "forward", message.src, ctx);
          on["step-refused"](state, message, ctx);
          if (record !== undefined) ctx.reply(record.request, { type: "booked", result: "compensated", soldOut: true });
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [102, 220] },
      book(110, "c2", "too many"),
      call(146, "c2 look n2"),
      slow([122, 150], "n1 > n2", 60),
    ),
    card: {
      property: "told-when-it-is",
      title: "Respond before compensating",
      impact: "You're told that nothing is booked, but your seats are still taken.",
      description:
        "The agent responds “not booked” while the cancellation is still in flight. The client checks with company 2, and the seats are still booked.",
    },
  },
  {
    id: "never-gives-up",
    description: "A saga waits indefinitely for an unavailable service, holding the seats it booked at the others.",
    seen: "A common bug: retrying a step forever. Only compensations need unlimited retries.",
    config: { patience: 1_000_000 },
  },
  {
    id: "compensation-sent-once",
    description: "A compensation isn't retried if it gets no response.",
    seen: "A common bug. The paper's backward recovery continues until every compensation is done.",
    overrides: ({ timers }) => ({
      timers: {
        resend(state, requestId, ctx) {
          const record = [...state.sagas.values()].find(({ request }) => request.body.msg_id === requestId);
          if (record?.direction === "forward") timers.resend!(state, requestId, ctx);
        },
      },
    }),
  },
];

export const sagaSystem = withBugs(correctSystem, sagaBugs);
