import { exercise } from "fieldbook/exercises";

export const server = exercise("one-value", {
  // A proposer asks for a promise before it proposes a value with this number.
  prepare(state, { src, body }, ctx) {
    const { number } = body;
    if (number <= state.promised) return;
    state.promised = number;
    ctx.send(src, { type: "promise", number, accepted: state.accepted });
  },

  // A proposer asks this server to accept a value.
  accept(state, { src, body }, ctx) {
    const { proposal } = body;
    if (proposal.number < state.promised) return;
    state.promised = proposal.number;
    state.accepted = proposal;
    ctx.send(src, { type: "accepted", number: proposal.number });
  },

  // A majority has promised. Which value do you propose? `accepted` lists the proposals they reported.
  choose(preferred, accepted) {
    return accepted.reduce((best, proposal) => (proposal.number > best.number ? proposal : best), {
      number: -1,
      value: preferred,
    }).value;
  },
});
