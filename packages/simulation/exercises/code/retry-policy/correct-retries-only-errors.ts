import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, error }) {
    // An error response means that the shop isn't overloaded.
    if (error !== "error" || attempt > 1) return giveUp;
    return 50;
  },
});
