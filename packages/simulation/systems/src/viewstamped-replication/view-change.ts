/** Section 4.2: a new primary takes over with every operation that may have been committed. */
import type { Message } from "@fieldbook/engine";
import { acknowledge, awaitPrimary, commitUpTo, enterView, countToleratedFailures, getPrimary } from "./replica.ts";
import type { Ctx, DoViewChange, CrashVector, Requests, State } from "./viewstamped-replication-state.ts";

/** Step 1: a replica that suspects the primary advances its view-number and notifies the others. */
export function startViewChange(state: State, view: number, ctx: Ctx): void {
  state.status = "view-change";
  state.view = view;
  state.viewChanges.clear();
  state.logs.clear();
  ctx.broadcast({ type: "start-view-change", view, lives: buildCrashVector(state, ctx) });
  awaitPrimary(state, ctx);
}

/** Whether a view change message is valid for this view or a later one. */
function joinsViewChange(state: State, src: string, view: number, lives: CrashVector, ctx: Ctx): boolean {
  if (!isCurrentIncarnation(state, src, lives, ctx)) return false;
  if (state.status === "recovering") return false;
  if (view > state.view) startViewChange(state, view, ctx);
  return view === state.view && state.status === "view-change";
}

/** Step 2: once f others want this view, the replica sends its log to the new primary and can't return to the old view. */
export function onStartViewChange(
  state: State,
  { src, body }: Message<Extract<Requests, { type: "start-view-change" }>>,
  ctx: Ctx,
): void {
  if (!joinsViewChange(state, src, body.view, body.lives, ctx)) return;
  const previousSize = state.viewChanges.size;
  state.viewChanges.add(src);
  if (state.viewChanges.size === previousSize || state.viewChanges.size !== countToleratedFailures(ctx)) return;
  const viewChange: DoViewChange = {
    type: "do-view-change",
    view: state.view,
    log: [...state.log],
    lastNormal: state.lastNormal,
    commit: state.commit,
    lives: buildCrashVector(state, ctx),
  };
  if (getPrimary(state.view, ctx) === ctx.self) addLog(state, ctx.self, viewChange, ctx);
  else ctx.send(getPrimary(state.view, ctx), viewChange);
}

export function onDoViewChange(state: State, { src, body }: Message<DoViewChange>, ctx: Ctx): void {
  if (joinsViewChange(state, src, body.view, body.lives, ctx)) addLog(state, src, body, ctx);
}

/** Step 3: the new view starts once its primary has f + 1 logs. */
function addLog(state: State, src: string, viewChange: DoViewChange, ctx: Ctx): void {
  state.logs.set(src, viewChange);
  if (state.logs.size > countToleratedFailures(ctx)) beginView(state, ctx);
}

/** Picks the log from the latest normal view, breaking ties by length. */
export function beginView(state: State, ctx: Ctx): void {
  const computeRank = ({ lastNormal, log }: DoViewChange): number => lastNormal * 1e6 + log.length;
  const viewChanges = ctx.nodes.flatMap((name) => state.logs.get(name) ?? []);
  const best = viewChanges.reduce((a, b) => (computeRank(b) > computeRank(a) ? b : a));
  if (viewChanges.some(({ log }) => log.length > best.log.length))
    ctx.mark("a shorter log of a later view was selected");
  if (best.log.length > Math.max(...viewChanges.map(({ commit }) => commit)))
    ctx.mark("a new view began with operations not known to be committed");
  const commit = Math.max(...viewChanges.map((item) => item.commit));
  enterView(state, state.view, best.log, ctx);
  ctx.broadcast({ type: "start-view", view: state.view, log: best.log, commit });
  // Step 4: execute any committed operations it hasn't run yet.
  commitUpTo(state, commit, ctx);
}

/** Step 5: adopts the new primary's log, and acknowledges the operations not known to be committed. */
export function onStartView(
  state: State,
  { body }: Message<Extract<Requests, { type: "start-view" }>>,
  ctx: Ctx,
): void {
  if (state.status === "recovering" || body.view < state.view) return;
  if (body.view === state.view && state.status === "normal") return;
  enterView(state, body.view, body.log, ctx);
  commitUpTo(state, body.commit, ctx);
  if (state.log.length > state.commit) acknowledge(state, ctx);
}

/** Whether a message is from the latest known incarnation of its sender, which may be this replica. */
export function isCurrentIncarnation(state: State, src: string, lives: CrashVector, ctx: Ctx): boolean {
  mergeCrashVector(state, lives);
  const incarnation = lives.find(([replica]) => replica === src)?.[1];
  if (incarnation === state.lives.get(src)) return true;
  ctx.mark("a message from before a crash was void");
  return false;
}

export const buildCrashVector = ({ lives }: State, ctx: Ctx): CrashVector =>
  ctx.nodes.map((name) => [name, lives.get(name)!]);

/**
 * Messages that a replica sent before restarting no longer count, because it has forgotten them.
 *
 * Section 4.3 of the paper omits this, which is a bug. See Michael, Ports, Sharma, Szekeres, "Recovering Shared
 * Objects Without Stable Storage" (DISC 2017), whose crash vectors `lives` implements.
 */
export function mergeCrashVector(state: State, lives: CrashVector): void {
  for (const [replica, incarnation] of lives) {
    if (incarnation <= state.lives.get(replica)!) continue;
    state.lives.set(replica, incarnation);
    for (const votes of [state.viewChanges, state.logs, state.responses]) votes.delete(replica);
  }
}
