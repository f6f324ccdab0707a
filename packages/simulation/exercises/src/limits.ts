/** The number of fault-free runs that look for diagnostics before grading. */
export const faultFreeRuns = 3;
/**
 * The event limit for instrumented runs, which are up to 50 times slower. Most correct runs finish within it, and code
 * that never settles only repeats itself.
 */
export const instrumentedEventLimit = 1_500;
/**
 * The event limit for any run, which takes about a second. Code that retries constantly uses 12,000 events, and a
 * server that polls every half millisecond uses 108,000.
 */
export const maxEvents = 120_000;
