import { exercise } from "fieldbook/exercises";

export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    const gap = (canary.errors - baseline.errors) / canary.requests;
    if (gap > 0.25) return "rollback";
    if (minute < 60) return "wait";
    return gap > 0.015 ? "rollback" : "promote";
  },
});
