import { exercise } from "fieldbook/exercises";

export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    if (canary.errors > 2 * baseline.errors) return "rollback";
    return minute >= 50 ? "promote" : "wait";
  },
});
