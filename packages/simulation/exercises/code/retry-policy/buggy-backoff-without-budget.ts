import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ attempt, random }) {
    if (attempt > 3) return giveUp;
    return random * 200 * 2 ** attempt;
  },
});
