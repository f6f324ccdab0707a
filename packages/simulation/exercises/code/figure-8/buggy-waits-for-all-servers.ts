import { exercise, hasEntry, lastIndex, termAt } from "fieldbook/exercises";

export const leader = exercise("figure-8", {
  // This server is the leader, and a follower has reported which entries it has.
  append_entries_reply(state, message, ctx) {
    const { ballot, log, members } = state;
    for (let index = lastIndex(log); index > state.commitIndex; index -= 1) {
      const count = members.filter((server) => hasEntry(state, server, index, ctx)).length;
      if (count === members.length && termAt(log, index) === ballot.term) state.commitIndex = index;
    }
  },
});
