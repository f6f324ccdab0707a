import { believe, exercise, isWorse } from "fieldbook/exercises";

export const membership = exercise("not-dead", {
  // A server didn't respond to a direct probe or to the indirect probes.
  silent(state, server, ctx) {
    believe(state, { ...server, status: "suspect" });
  },

  // A gossip update arrives. It may be about this server.
  heard(state, update, ctx) {
    if (update.member === ctx.self) {
      if (update.status === "alive" || update.incarnation < state.incarnation) return;
      state.incarnation = update.incarnation + 1;
      return;
    }
    const current = state.beliefs.get(update.member)!;
    const isNewer = update.incarnation > current.incarnation;
    const isSame = update.incarnation === current.incarnation;
    if (isNewer || (isSame && isWorse(update.status, current.status))) believe(state, update);
  },
});
