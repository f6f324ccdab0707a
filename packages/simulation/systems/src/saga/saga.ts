/**
 * A long-lived transaction split into short ones: either T1 … Tn all complete, or compensating transactions undo the
 * completed steps.
 *
 * Garcia-Molina and Salem, "Sagas" (ACM SIGMOD 1987): either T1, T2 … Tn is executed, or T1 … Tj, Cj … C1 for some j <
 * n. Node n1 is the paper's saga execution component, and its progress is durable. Every other node is a service with
 * seats to book: Ti books seats at service i, and Ci releases them. The paper's services are one database with a log.
 * Here they're reached over a network, so a step may execute even if no reply arrives. Each service therefore records
 * every saga's outcome: a duplicate step isn't executed again, and a step that arrives after its compensation isn't
 * executed at all.
 */
import { defineNode } from "@fieldbook/engine";
import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

export interface SagaConfig {
  /** The last service's capacity. Each earlier service has one more seat than the next. Larger bookings are rejected. */
  readonly seats: number;
  /** The retry timeout, in µs. */
  readonly resend: Microseconds;
  /** The number of attempts at a step before the saga gives up and compensates. */
  readonly patience: number;
}

export type SagaResult = "completed" | "compensated";

/** The execution component's record of a saga. */
export interface Saga {
  readonly request: Message<BookRequest>;
  readonly direction: "forward" | "backward";
  /** The index of the step being executed (forward) or compensated (backward). */
  readonly step: number;
  /** Whether it's compensating because a service had too few seats. */
  readonly soldOut: boolean;
  readonly result: SagaResult | null;
}

/** The outcome of a saga step at a service. A step whose compensation arrives first also counts as undone. */
export interface Effect {
  readonly outcome: "done" | "refused" | "undone";
  readonly seats: number;
}

export type BookRequest = Body & { readonly type: "book"; readonly seats: number };
export type BookReply = Body & {
  readonly type: "booked";
  readonly result: SagaResult;
  /** True if the saga was compensated for lack of seats. Otherwise, a step timed out and the client can retry. */
  readonly soldOut: boolean;
};
/** A client asks how many seats it holds at a service. */
export type LookRequest = Body & { readonly type: "look" };
export type LookReply = Body & { readonly type: "seats"; readonly seats: number };

export type SagaRequest =
  | BookRequest
  | LookRequest
  | (Body & { readonly type: "step"; readonly saga: string; readonly seats: number })
  | (Body & { readonly type: "step-done"; readonly saga: string })
  | (Body & { readonly type: "step-refused"; readonly saga: string })
  | (Body & { readonly type: "compensate"; readonly saga: string; readonly seats: number })
  | (Body & { readonly type: "compensated"; readonly saga: string });

export interface SagaState {
  readonly config: SagaConfig;
  /** The execution component's log. */
  readonly sagas: Map<string, Saga>;
  /** The attempt count and retry timer for each saga's pending request. */
  readonly waiting: Map<string, { readonly sent: number; readonly timer: number }>;
  /** A service's data. It's a single record, because each step is a separate transaction. */
  readonly service: { left: number; readonly effects: Map<string, Effect> };
}

type State = SagaState;
type Ctx = Context<SagaRequest, BookReply | LookReply>;

export const saga = defineNode<State, SagaRequest, BookReply | LookReply, SagaConfig>({
  name: "saga",
  durable: ["sagas", "service"],
  init: (config, self, nodes) => ({
    config,
    sagas: new Map(),
    waiting: new Map(),
    service: { left: countSeats(config, self, nodes), effects: new Map() },
  }),
  start(state, ctx) {
    // The saga execution component resumes from the end of its log.
    if (listUnfinishedSagas(state).length > 0) ctx.mark("a saga was taken up again after a crash");
    for (const id of listUnfinishedSagas(state)) proceed(state, id, ctx);
  },
  on: {
    book(state, message, ctx) {
      const id = `${message.src}/${message.body.msg_id}`;
      if (state.sagas.has(id)) return;
      updateSaga(state, id, { request: message, direction: "forward", step: 0, soldOut: false, result: null }, ctx);
    },
    look(state, message, ctx) {
      let seats = 0;
      for (const [id, effect] of state.service.effects) {
        if (effect.outcome === "done" && id.startsWith(`${message.src}/`)) seats += effect.seats;
      }
      ctx.reply(message, { type: "seats", seats });
    },
    step(state, { src, body }, ctx) {
      const { outcome } = executeStep(state, body.saga, body.seats, ctx);
      if (outcome === "undone") return ctx.mark("a step came after its compensation");
      ctx.send(src, { type: outcome === "done" ? "step-done" : "step-refused", saga: body.saga });
    },
    "step-done"(state, { src, body }, ctx) {
      const record = findWaitingSaga(state, body.saga, "forward", src, ctx);
      if (record === undefined) return;
      const step = record.step + 1;
      if (step < ctx.peers.length) updateSaga(state, body.saga, { ...record, step }, ctx);
      else finish(state, body.saga, record, "completed", ctx);
    },
    "step-refused"(state, { src, body }, ctx) {
      const record = findWaitingSaga(state, body.saga, "forward", src, ctx);
      if (record !== undefined) startCompensation(state, body.saga, { ...record, soldOut: true }, record.step - 1, ctx);
    },
    compensate(state, { src, body }, ctx) {
      compensate(state, body.saga, body.seats, ctx);
      ctx.send(src, { type: "compensated", saga: body.saga });
    },
    compensated(state, { src, body }, ctx) {
      const record = findWaitingSaga(state, body.saga, "backward", src, ctx);
      if (record === undefined) return;
      startCompensation(state, body.saga, record, record.step - 1, ctx);
    },
  },
  timers: {
    resend(state, requestId, ctx) {
      const [id, record] = [...state.sagas].find(([, { request }]) => request.body.msg_id === requestId)!;
      if (record.result !== null) return;
      if (record.direction === "forward" && (state.waiting.get(id)?.sent ?? 0) >= state.config.patience) {
        ctx.mark("a saga gave up on a step that might have been done");
        startCompensation(state, id, record, record.step, ctx);
      } else {
        proceed(state, id, ctx);
      }
    },
  },
  view(state) {
    if (state.sagas.size === 0) return `${state.service.left} seats left`;
    return `${listUnfinishedSagas(state).length} in progress, ${state.sagas.size} total`;
  },
  describe(body) {
    if (body.type === "book") return `book ${body.seats}`;
    if (body.type === "seats") return `${body.seats} seats`;
    if (body.type === "booked") return body.result;
    return body.type === "look" ? "look" : `${body.type} ${body.saga}`;
  },
});

/** Returns a service's initial capacity. The execution component has no seats. */
export function countSeats(config: SagaConfig, self: string, nodes: readonly string[]): number {
  const position = nodes.indexOf(self);
  return position === 0 ? 0 : config.seats + nodes.length - 1 - position;
}

export const listUnfinishedSagas = ({ sagas }: Pick<State, "sagas">): string[] =>
  [...sagas.keys()].filter((id) => sagas.get(id)!.result === null).toSorted();

/** Logs a saga's progress, then continues from there. */
export function updateSaga(state: State, id: string, next: Saga, ctx: Ctx): void {
  state.sagas.set(id, next);
  stopWaiting(state, id, ctx);
  proceed(state, id, ctx);
}

/** Sends or retries the request that the saga is waiting on. */
function proceed(state: State, id: string, ctx: Ctx): void {
  const { direction, step, request } = state.sagas.get(id)!;
  const { seats, msg_id: requestId = 0 } = request.body;
  ctx.send(ctx.peers[step]!, { type: direction === "forward" ? "step" : "compensate", saga: id, seats });
  const sent = (state.waiting.get(id)?.sent ?? 0) + 1;
  state.waiting.set(id, { sent, timer: ctx.timer("resend", state.config.resend, requestId) });
}

function stopWaiting(state: State, id: string, ctx: Ctx): void {
  const waiting = state.waiting.get(id);
  if (waiting !== undefined) ctx.cancel(waiting.timer);
  state.waiting.delete(id);
}

/** Returns the saga if it's waiting for this response. Any other response is stale. */
export function findWaitingSaga(
  state: State,
  id: string,
  direction: Saga["direction"],
  src: string,
  ctx: Ctx,
): Saga | undefined {
  const record = state.sagas.get(id);
  if (record === undefined || record.result !== null) return undefined;
  return record.direction === direction && ctx.peers[record.step] === src ? record : undefined;
}

/** Backward recovery: compensates all steps up to `last`, in reverse order. */
function startCompensation(state: State, id: string, record: Saga, last: number, ctx: Ctx): void {
  if (last < 0) finish(state, id, record, "compensated", ctx);
  else updateSaga(state, id, { ...record, direction: "backward", step: last }, ctx);
}

export function finish(state: State, id: string, record: Saga, result: SagaResult, ctx: Ctx): void {
  state.sagas.set(id, { ...record, result });
  stopWaiting(state, id, ctx);
  replyToClient(record, result, ctx);
}

const replyToClient = ({ request, soldOut }: Saga, result: SagaResult, ctx: Ctx): void =>
  ctx.reply(request, { type: "booked", result, soldOut });

/** Ti at this service. */
function executeStep({ service }: State, id: string, seats: number, ctx: Ctx): Effect {
  const previous = service.effects.get(id);
  if (previous !== undefined) {
    ctx.mark("a step came again");
    return previous;
  }
  const effect: Effect = { outcome: service.left >= seats ? "done" : "refused", seats };
  if (effect.outcome === "done") service.left -= seats;
  service.effects.set(id, effect);
  return effect;
}

/** Ci at this service. */
function compensate({ service }: State, id: string, seats: number, ctx: Ctx): void {
  const previous = service.effects.get(id)?.outcome;
  if (previous === undefined) ctx.mark("a compensation came before its step");
  if (previous === "done") service.left += seats;
  if (previous !== "refused") service.effects.set(id, { outcome: "undone", seats });
}
