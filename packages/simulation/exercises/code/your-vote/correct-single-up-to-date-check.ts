import { exercise, lastIndex, lastTerm } from "fieldbook/exercises";

// `ballot.vote` is who this server voted for in this term, or null.
export const voter = exercise("your-vote", {
  // A candidate asks for this server's vote.
  request_vote(state, { src, body }, ctx) {
    const { ballot, log } = state;
    if (body.term < ballot.term) return;
    if (ballot.vote !== null && ballot.vote !== src) return;
    const isUpToDate =
      body.lastTerm > lastTerm(log) || (body.lastTerm === lastTerm(log) && body.lastIndex >= lastIndex(log));
    if (!isUpToDate) return;
    ballot.vote = src;
    ctx.send(src, { type: "request_vote_reply", term: ballot.term, granted: true });
  },
});
