import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, lately, memory }) {
    if (lately.failures > 0.1 * lately.requests + 10) memory.isOpen = 1;
    return memory.isOpen === 1 || attempt > 3 ? giveUp : 100;
  },
});
