import { exercise, lastIndex, termAt } from "fieldbook/exercises";

export const leader = exercise("figure-8", {
  // This server is the leader, and a follower has reported which entries it has.
  append_entries_reply(state, message, ctx) {
    const { ballot, log, members, progress } = state;
    const matchIndexes = members.map((server) =>
      server === ctx.self ? lastIndex(log) : (progress.get(server)?.matchIndex ?? 0),
    );
    matchIndexes.sort((a, b) => b - a);
    const index = matchIndexes[Math.floor(members.length / 2)]!;
    if (index > state.commitIndex && termAt(log, index) === ballot.term) state.commitIndex = index;
  },
});
