import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, now, lately, memory }) {
    if (lately.failures > 0.1 * lately.requests + 10) memory.openUntil = now + 60_000;
    return now < (memory.openUntil ?? 0) || attempt > 3 ? giveUp : 100;
  },
});
