/** Wrappers that inject a bug into a correct handler. */
import type { Message } from "@fieldbook/engine";
import { countToleratedFailures, isPrimary } from "./replica.ts";
import { beginView, buildCrashVector } from "./view-change.ts";
import type { Ctx, Entry, CrashVector, Requests, State } from "./viewstamped-replication-state.ts";
import { prepare } from "./viewstamped-replication.ts";

type Handle<Received extends Message> = (state: State, message: Received, ctx: Ctx) => void;

/** Wraps a view change handler so that a recovering replica takes part. */
export const ignoringRecovery =
  <Received extends Message<Requests & { readonly view: number }>>(handle: Handle<Received>): Handle<Received> =>
  (state, message, ctx) => {
    const { status, view } = state;
    if (status === "recovering" && message.body.view > view) state.status = "view-change";
    handle(state, message, ctx);
    if (state.view === view) state.status = status;
  };

/** Wraps a handler to ignore whether the sender has restarted. */
export const ignoringRestarts =
  <Received extends Message<Requests & { readonly lives: CrashVector }>>(handle: Handle<Received>): Handle<Received> =>
  (state, message, ctx) =>
    handle(state, { ...message, body: { ...message.body, lives: buildCrashVector(state, ctx) } }, ctx);

/** Wraps a handler so that a new primary starts its view with only f logs, including its own. */
export const withTooFewLogs =
  <Received extends Message>(handle: Handle<Received>): Handle<Received> =>
  (state, message, ctx) => {
    handle(state, message, ctx);
    if (state.status === "view-change" && state.logs.size === countToleratedFailures(ctx)) beginView(state, ctx);
  };

/** Wraps a handler so that a request is always appended to the primary's log, even if it's a duplicate. */
export const withoutDeduplication =
  <Received extends Message>(handle: Handle<Received>, getRequest: (message: Received) => Entry): Handle<Received> =>
  (state, message, ctx) => {
    const { length } = state.log;
    handle(state, message, ctx);
    if (isPrimary(state, ctx) && state.log.length === length) prepare(state, getRequest(message), ctx);
  };
