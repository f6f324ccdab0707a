import { exercise } from "fieldbook/exercises";

export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    const extraErrors = canary.errors - baseline.errors;
    const noise = Math.sqrt(canary.errors + baseline.errors);
    if (extraErrors > 3 * noise) return "rollback";
    return minute >= 15 && canary.requests >= 5_000 ? "promote" : "wait";
  },
});
