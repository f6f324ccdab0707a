import { exercise } from "fieldbook/exercises";

// Called once a minute with the totals so far. The baseline runs the old version.
export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    if (canary.errors / canary.requests > 0.03) return "rollback";
    return minute >= 5 ? "promote" : "wait";
  },
});
