import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, random, lately }) {
    if (attempt > 3 || lately.retries >= 0.1 * lately.requests) return giveUp;
    return random * 100 * 2 ** attempt;
  },
});
