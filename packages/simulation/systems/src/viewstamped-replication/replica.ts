/** Helpers shared by the Viewstamped Replication subprotocols: views, the log, and execution. */
import type { Ctx, Entry, State } from "./viewstamped-replication-state.ts";

/** Returns f, the number of simultaneous failures that 2f + 1 replicas tolerate. */
export const countToleratedFailures = (ctx: Ctx): number => Math.floor((ctx.nodes.length - 1) / 2);

/** Section 2.4: the view-number determines the primary, round robin. */
export const getPrimary = (view: number, ctx: Ctx): string => ctx.nodes[view % ctx.nodes.length]!;

export const isPrimary = (state: State, ctx: Ctx): boolean =>
  state.status === "normal" && getPrimary(state.view, ctx) === ctx.self;

/** Sets the status to normal. */
export function enterView(state: State, view: number, log: readonly Entry[], ctx: Ctx): void {
  state.status = "normal";
  state.view = view;
  state.lastNormal = view;
  state.log = [...log];
  for (const votes of [state.viewChanges, state.logs, state.prepared, state.responses]) votes.clear();
  ctx.cancel(state.waiting);
  if (isPrimary(state, ctx)) ctx.timer("heartbeat", state.config.heartbeat, view);
  else awaitPrimary(state, ctx);
}

/** Starts the view change timeout. */
export function awaitPrimary(state: State, ctx: Ctx): void {
  const { viewTimeout } = state.config;
  ctx.cancel(state.waiting);
  state.waiting = ctx.timer("view", viewTimeout + ctx.random(viewTimeout, "view"));
}

/** Executes the committed operations that are in the log (section 4.1, steps 5 and 7). */
export function commitUpTo(state: State, commit: number, ctx: Ctx): void {
  const end = Math.min(commit, state.log.length);
  while (state.commit < end) {
    execute(state, state.log[state.commit]!, ctx);
    state.commit += 1;
  }
}

/** Executes an operation. The primary also replies to the client. */
function execute(state: State, request: Entry, ctx: Ctx): void {
  const { body } = request;
  const value = state.store.get(body.key) ?? null;
  const matches = body.type !== "cas" || body.from === value;
  if (body.type === "write") state.store.set(body.key, body.value);
  if (body.type === "cas" && matches) state.store.set(body.key, body.to);
  if (!isPrimary(state, ctx)) return;
  if (!matches) {
    const text = `expected ${body.from}, found ${value}`;
    return ctx.reply(request, { type: "error", code: 22, text });
  }
  if (body.type === "read") ctx.reply(request, { type: "read_ok", value });
  else ctx.reply(request, { type: body.type === "write" ? "write_ok" : "cas_ok" });
}

/** Sends a backup's latest op-number to the primary. */
export function acknowledge(state: State, ctx: Ctx): void {
  ctx.send(getPrimary(state.view, ctx), { type: "prepare-ok", view: state.view, op: state.log.length });
}
