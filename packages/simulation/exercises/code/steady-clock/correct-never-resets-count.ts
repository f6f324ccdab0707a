import { exercise } from "fieldbook/exercises";
export const steadyClock = exercise("steady-clock", {
  happens: (last, clock) => ({ time: Math.max(last.time, clock), count: last.count + 1 }),
  arrives: (last, sent, clock) => ({
    time: Math.max(last.time, sent.time, clock),
    count: Math.max(last.count, sent.count) + 1,
  }),
});
