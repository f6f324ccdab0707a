import type { Microseconds } from "@fieldbook/kernel";
import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { DependenciesRun, Dependency } from "@fieldbook/load";
import { simulateDependencies, totalLength } from "@fieldbook/load";
import type { DependencyAvailabilityValues } from "./dependency-availability-parameters.ts";

const microsecondsPerHour = 3_600 * microsecondsPerSecond;
const hoursPerYear = 8_760;

/** A 30-day month. */
export const hoursPerMonth = 720;

export const hours = (count: number): Microseconds => Math.round(count * microsecondsPerHour);
export const toHours = (time: Microseconds): number => time / microsecondsPerHour;

export type DependencyRole = "store" | "hard" | "soft";

/** The first dependency is the store, and the last ones are soft. A soft store counts as soft. */
export function getRole(values: DependencyAvailabilityValues, index: number): DependencyRole {
  if (index >= values.dependencies - values.soft) return "soft";
  return index === 0 ? "store" : "hard";
}

export function findParameterError({ soft, dependencies }: DependencyAvailabilityValues): string | undefined {
  return soft > dependencies
    ? `There are ${dependencies} dependencies, so at most ${dependencies} can be soft; got ${soft}.`
    : undefined;
}

export function simulate(values: DependencyAvailabilityValues, seed: number): DependenciesRun {
  const dependencies = Array.from({ length: values.dependencies }, (_, index): Dependency => ({
    availability: index === 0 && values.perfectStore ? 1 : values.availability / 100,
    meanTimeToRepair: hours(values.repairHours),
    copies: values.copies,
    commonCause: values.commonCause / 100,
    kind: getRole(values, index) === "soft" ? "soft" : "hard",
  }));
  return simulateDependencies(dependencies, getRunDuration(values), seed);
}

export interface AvailabilityMetrics {
  /** A percentage. */
  readonly availability: number;
  readonly hoursDownPerMonth: number;
  readonly hoursDegradedPerMonth: number;
}

export function measure(values: DependencyAvailabilityValues, run: DependenciesRun): AvailabilityMetrics {
  const length = getRunDuration(values);
  const down = totalLength(run.down) / length;
  return {
    availability: 100 * (1 - down),
    hoursDownPerMonth: hoursPerMonth * down,
    hoursDegradedPerMonth: (hoursPerMonth * run.degraded) / length,
  };
}

const getRunDuration = (values: DependencyAvailabilityValues): Microseconds => hours(values.years * hoursPerYear);
