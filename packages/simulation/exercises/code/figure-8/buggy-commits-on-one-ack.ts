import { exercise, termAt } from "fieldbook/exercises";

export const leader = exercise("figure-8", {
  // This server is the leader, and a follower has reported which entries it has.
  append_entries_reply(state, message, ctx) {
    if (termAt(state.log, message.body.matchIndex) === state.ballot.term)
      state.commitIndex = Math.max(state.commitIndex, message.body.matchIndex);
  },
});
