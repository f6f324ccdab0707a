import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ now, memory }) {
    const { tokens = 10, refilledAt = 0 } = memory;
    const available = tokens + (now - refilledAt) / 125;
    memory.refilledAt = now;
    memory.tokens = available < 1 ? available : available - 1;
    return available < 1 ? giveUp : 100;
  },
});
