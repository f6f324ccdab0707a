import { naturalExponential, naturalLogarithm } from "@fieldbook/kernel";

/** @throws RangeError unless the value is finite and positive. */
export function checkPositive(name: string, value: number): void {
  if (!(value > 0 && value < Infinity)) throw new RangeError(`${name} must be positive; got ${value}.`);
}

/** @throws RangeError unless the value is finite and non-negative. */
export function checkNotNegative(name: string, value: number): void {
  if (!(value >= 0 && value < Infinity)) throw new RangeError(`${name} can't be negative; got ${value}.`);
}

/** @throws RangeError unless the value is an integer from `min` to 2^53 − 1. */
export function checkCount(name: string, value: number, min = 0): void {
  if (!(Number.isSafeInteger(value) && value >= min)) {
    throw new RangeError(`${name} must be an integer of at least ${min}; got ${value}.`);
  }
}

/** @throws RangeError if the offered load is at or above capacity, so the queue grows without bound. */
export function checkSteady(utilization: number): void {
  if (!(utilization < 1)) {
    const percent = Math.round(utilization * 1_000) / 10;
    throw new RangeError(
      `There's no steady state: the load is ${percent}% of capacity. Lower the load, add capacity, or limit the queue.`,
    );
  }
}

/** Returns e^x for x ≤ 0, or 0 on underflow. */
export const decay = (x: number): number => (x < -700 ? 0 : naturalExponential(Math.min(0, x)));

/** Returns base^exponent for a base from 0 to 1 and a non-negative exponent, or 0 on underflow. */
export function fractionPower(base: number, exponent: number): number {
  if (exponent === 0 || base === 1) return 1;
  // The logarithm doesn't accept subnormal numbers, and any relevant power of one is 0.
  return base < 1e-300 ? (exponent === 1 ? base : 0) : decay(exponent * naturalLogarithm(base));
}
