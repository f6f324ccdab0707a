import { exercise } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry() {
    return 0;
  },
});
