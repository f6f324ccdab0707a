import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, random, lately }) {
    const retryProbability = (0.08 * lately.requests) / Math.max(1, lately.failures);
    return attempt > 3 || random > retryProbability ? giveUp : 100;
  },
});
