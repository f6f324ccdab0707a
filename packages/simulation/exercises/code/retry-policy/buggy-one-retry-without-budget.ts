import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, random }) {
    if (attempt > 1) return giveUp;
    return random * 1000;
  },
});
