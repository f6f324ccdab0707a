import { exercise } from "fieldbook/exercises";

export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    if (canary.errors > 10 && canary.errors / canary.requests > 0.025) return "rollback";
    return minute >= 50 ? "promote" : "wait";
  },
});
