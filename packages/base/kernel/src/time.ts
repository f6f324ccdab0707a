/**
 * Virtual time, in integer microseconds since the start of a run. It's exact up to 2^53 µs, which is about
 * 285 years.
 */
export type Microseconds = number;

export const microsecondsPerMillisecond = 1_000;
export const microsecondsPerSecond = 1_000_000;

/** Converts milliseconds to integer microseconds. */
export const milliseconds = (count: number): Microseconds => Math.round(count * microsecondsPerMillisecond);

/** Converts seconds to integer microseconds. */
export const seconds = (count: number): Microseconds => Math.round(count * microsecondsPerSecond);

/** Formats a time, such as "119.4 ms". */
export const inMs = (time: Microseconds): string => `${(time / microsecondsPerMillisecond).toFixed(1)} ms`;
