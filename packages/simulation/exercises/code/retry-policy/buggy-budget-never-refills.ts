import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, memory }) {
    memory.used = (memory.used ?? 0) + 1;
    return attempt > 3 || memory.used > 500 ? giveUp : 100;
  },
});
