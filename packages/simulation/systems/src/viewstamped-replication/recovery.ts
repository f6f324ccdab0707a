/** Section 4.3: a replica that has lost its state recovers it from the others, without using a disk. */
import type { Message } from "@fieldbook/engine";
import { acknowledge, commitUpTo, enterView, countToleratedFailures, isPrimary, getPrimary } from "./replica.ts";
import { isCurrentIncarnation, mergeCrashVector, buildCrashVector } from "./view-change.ts";
import type { Ctx, RecoveryResponse, Requests, State } from "./viewstamped-replication-state.ts";

/**
 * Step 1: broadcast RECOVERY until recovery completes. The nonce is the replica's monotonic clock, which survives
 * crashes, so it also orders the replica's incarnations.
 */
export function recover(state: State, ctx: Ctx): void {
  ctx.broadcast({ type: "recovery", life: state.lives.get(ctx.self)! });
  ctx.timer("recovery", state.config.heartbeat);
}

/** Step 2: only replicas with status normal respond. The primary includes its log. */
export function onRecovery(
  state: State,
  { src, body }: Message<Extract<Requests, { type: "recovery" }>>,
  ctx: Ctx,
): void {
  const { life } = body;
  mergeCrashVector(state, [[src, life]]);
  if (state.status === "recovering") state.alsoRecovering.add(src);
  if (state.status !== "normal" || life !== state.lives.get(src)) return;
  const { view, commit } = state;
  const log = isPrimary(state, ctx) ? [...state.log] : null;
  ctx.send(src, { type: "recovery-response", view, life, log, commit, lives: buildCrashVector(state, ctx) });
}

/** Step 3: wait for f + 1 responses with this nonce, including one from the primary of the latest view among them. */
export function onRecoveryResponse(state: State, { src, body }: Message<RecoveryResponse>, ctx: Ctx): void {
  if (state.status !== "recovering" || body.life !== state.lives.get(ctx.self)) return;
  if (!isCurrentIncarnation(state, src, body.lives, ctx)) return;
  state.alsoRecovering.delete(src);
  if (body.view >= (state.responses.get(src)?.view ?? 0)) state.responses.set(src, body);
  if (state.responses.size <= countToleratedFailures(ctx)) return;
  const view = Math.max(...[...state.responses.values()].map((response) => response.view));
  const response = state.responses.get(getPrimary(view, ctx));
  if (response?.view !== view || response.log === null) return;
  ctx.mark("a replica recovered without a disk");
  enterView(state, view, response.log, ctx);
  commitUpTo(state, response.commit, ctx);
  if (state.log.length > state.commit) acknowledge(state, ctx);
}

/**
 * More than f replicas have lost their state at once, so none can recover and data may be lost. The paper
 * guarantees nothing in this case. An operator has to step in, and clients get an error saying so.
 */
export const isGroupLost = (state: State, ctx: Ctx): boolean =>
  state.status === "recovering" && state.alsoRecovering.size + 1 > countToleratedFailures(ctx);
