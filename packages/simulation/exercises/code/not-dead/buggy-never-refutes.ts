import { believe, exercise, isWorse } from "fieldbook/exercises";

export const membership = exercise("not-dead", {
  // A server didn't respond to a direct probe or to the indirect probes.
  silent(state, server, ctx) {
    believe(state, { ...server, status: "suspect" });
  },

  // A gossip update arrives. It may be about this server.
  heard(state, update, ctx) {
    const current = state.beliefs.get(update.member);
    if (current === undefined) return;
    const isNewer = update.incarnation > current.incarnation;
    const isSame = update.incarnation === current.incarnation;
    if (isNewer || (isSame && isWorse(update.status, current.status))) believe(state, update);
  },
});
