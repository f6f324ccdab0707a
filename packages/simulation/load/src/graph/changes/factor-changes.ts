import type { Microseconds } from "@fieldbook/kernel";
import type { CapacityStep } from "../../capacity.ts";

/** A period during which a source's traffic or a service's speed is multiplied. */
export interface FactorChange {
  readonly at: Microseconds;
  readonly until: Microseconds;
  readonly factor: number;
}

/** Returns the factor at a time. Overlapping changes multiply. */
export const computeFactorAt = (changes: readonly FactorChange[], time: Microseconds): number =>
  changes.reduce((product, { at, until, factor }) => (time >= at && time < until ? product * factor : product), 1);

/** Returns the speed after each change. */
export function toSpeedSteps(changes: readonly FactorChange[]): readonly CapacityStep[] {
  const scheduled = new Set(changes.flatMap(({ at, until }) => [at, until]));
  return [...scheduled].toSorted((a, b) => a - b).map((from) => ({ from, share: computeFactorAt(changes, from) }));
}
