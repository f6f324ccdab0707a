import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ random, lately }) {
    if (lately.retries >= 0.3 * lately.requests) return giveUp;
    return random * 200;
  },
});
