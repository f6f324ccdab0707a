import { exercise } from "fieldbook/exercises";

// If two timestamps have the same `time`, the one with the higher `count` is later.
export const steadyClock = exercise("steady-clock", {
  // A local event happens, or this server sends a message.
  happens(last, clock) {
    return { time: Math.max(last.time + 1_000, clock), count: 0 };
  },

  // A message with the timestamp `sent` arrives.
  arrives(last, sent, clock) {
    return { time: Math.max(last.time + 1_000, sent.time + 1_000, clock), count: 0 };
  },
});
