import { decimal, flag, integer } from "../parameters.ts";
import type { ParameterSpecs, ValuesOf } from "../parameters.ts";

export const dependencyAvailabilityParameters = {
  dependencies: integer(
    "dependencies",
    { min: 1, max: 100, default: 20 },
    "Number of systems the service calls. The first one is the store.",
  ),
  availability: decimal(
    "availability per dependency",
    { unit: "%", min: 90, max: 99.999, step: 0.1, default: 99.9 },
    "Percentage of time that one replica of a dependency is up.",
  ),
  perfectStore: flag("the store never fails", false, "On: the first dependency is always up."),
  soft: integer(
    "soft dependencies",
    { min: 0, max: 100, default: 0 },
    "Number of dependencies, counted from the last, that have a fallback. When they're down, the service is degraded but up.",
  ),
  copies: integer(
    "replicas per dependency",
    { min: 1, max: 3, default: 1 },
    "Number of replicas of each dependency. One working replica is enough.",
  ),
  commonCause: decimal(
    "common-cause failures",
    { unit: "%", min: 0, max: 100, step: 5, default: 0 },
    "Percentage of a replica's downtime caused by something that takes down all replicas of that dependency.",
  ),
  repairHours: decimal(
    "mean time to repair",
    { unit: "h", min: 0.1, max: 24, step: 0.5, default: 1 },
    "Mean length of one replica's outage. Longer outages are rarer, so availability stays the same.",
  ),
  years: integer(
    "simulated time",
    { unit: "years", min: 1, max: 20, default: 10 },
    "A longer run measures availability more precisely.",
  ),
} as const satisfies ParameterSpecs;

export type DependencyAvailabilityValues = ValuesOf<typeof dependencyAvailabilityParameters>;
