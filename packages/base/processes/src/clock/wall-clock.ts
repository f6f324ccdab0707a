// Bound up front, because the engine blocks access to `performance.now` while a handler runs.
const read = performance.now.bind(performance);

/** The machine's monotonic clock, in microseconds. */
export const readWallTime = (): number => Math.floor(read() * 1_000);

const cell = new Int32Array(new SharedArrayBuffer(4));

/** Blocks the thread for `ms` milliseconds, which may be fractional. */
export const pause = (ms: number): void => void Atomics.wait(cell, 0, 0, ms);
