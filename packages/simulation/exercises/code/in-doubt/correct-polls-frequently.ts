import { available, exercise, inDoubt } from "fieldbook/exercises";

export const account = exercise("in-doubt", {
  // The coordinator asks whether this account can commit a change.
  prepare(state, { src, body }, ctx) {
    const { transaction, change } = body;
    if (state.prepared.has(transaction) || state.outcomes.has(transaction)) return;
    if (available(state) + Math.min(0, change) < 0) {
      state.outcomes.set(transaction, "abort");
      ctx.send(src, { type: "vote", transaction, vote: "no" });
      return;
    }
    state.prepared.set(transaction, change);
    ctx.send(src, { type: "vote", transaction, vote: "yes" });
    ctx.timer("ask", 10_000);
  },

  // The coordinator has decided.
  decision(state, { body }, ctx) {
    if (!state.outcomes.has(body.transaction)) state.outcomes.set(body.transaction, body.outcome);
  },

  // The timer fired while waiting for a decision. This version polls far more often than it needs to.
  ask(state, data, ctx) {
    for (const transaction of inDoubt(state)) {
      ctx.send(ctx.nodes[0]!, { type: "inquire", transaction });
    }
    if (inDoubt(state).length > 0) ctx.timer("ask", 10_000);
  },
});
