import { exercise } from "fieldbook/exercises";

// Called once a minute with the totals so far. The baseline runs the old version.
export const gate = exercise("canary-gate", {
  decide(state, canary, baseline, minute) {
    const extraErrors = canary.errors - baseline.errors;
    // Two equally good versions differ by about this much.
    const noise = Math.sqrt(canary.errors + baseline.errors);
    if (extraErrors > 3 * noise) return "rollback";
    return minute >= 15 && canary.requests >= 1_000 ? "promote" : "wait";
  },
});
