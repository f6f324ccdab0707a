import { exercise, hasEntry, lastIndex, termAt } from "fieldbook/exercises";

export const leader = exercise("figure-8", {
  // This server is the leader, and a follower has reported which entries it has.
  append_entries_reply(state, message, ctx) {
    const { ballot, log, members } = state;
    for (let index = state.commitIndex + 1; index <= lastIndex(log); index += 1) {
      if (termAt(log, index) !== ballot.term) break;
      const count = members.filter((server) => hasEntry(state, server, index, ctx)).length;
      if (2 * count > members.length) state.commitIndex = index;
    }
  },
});
