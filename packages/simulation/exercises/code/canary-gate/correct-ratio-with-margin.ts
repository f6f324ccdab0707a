import { exercise } from "fieldbook/exercises";

export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    if (canary.errors > 1.5 * baseline.errors + 10) return "rollback";
    return minute >= 45 ? "promote" : "wait";
  },
});
