import { exercise } from "fieldbook/exercises";

// If two timestamps have the same `time`, the one with the higher `count` is later.
export const steadyClock = exercise("steady-clock", {
  // A local event happens, or this server sends a message.
  happens(last, clock) {
    if (clock > last.time) return { time: clock, count: 0 };
    return { time: last.time, count: last.count + 1 };
  },

  // A message with the timestamp `sent` arrives.
  arrives(last, sent, clock) {
    const time = Math.max(last.time, sent.time, clock);
    return { time, count: time === last.time ? last.count + 1 : 0 };
  },
});
