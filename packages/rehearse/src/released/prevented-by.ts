import { getPreventingStepId } from "../grade.ts";
import type { Incident } from "../incident.ts";

/** Sets an incident's deprecated `preventedBy` from its lessons, and returns the same object. */
export function addPreventedBy(incident: Incident): Incident {
  const checks = ["service", ...Object.keys(incident.lessons)];
  const preventedBy = Object.fromEntries(checks.map((check) => [check, getPreventingStepId(incident, check)]));
  // It isn't enumerable, or `{ ...incident, lessons }` would copy it, and it would override the new lessons.
  return Object.defineProperty(incident, "preventedBy", { value: preventedBy, writable: true, configurable: true });
}
