/**
 * Deterministic building blocks: virtual time, keyed randomness, event queues, and hashing.
 *
 * @example
 * const queue = new EventQueue<string>();
 * queue.push(sample(exponential(milliseconds(5)), keyedRandom(42).unit(0, 1)), "response");
 */
export { constant, drawExponential, drawSample, exponential, meanOf, sample, uniform } from "./distribution.ts";
export type { Distribution } from "./distribution.ts";
export { editDistance } from "./edit-distance.ts";
export { EventQueue } from "./event-queue.ts";
export { naturalExponential, power, roundedExponential } from "./exponential.ts";
export { FileError } from "./file-error.ts";
export type { FileLocation } from "./file-error.ts";
export { frozen } from "./frozen.ts";
export { groupBy } from "./group-by.ts";
export { hashPlain, hashText, RunningHash } from "./hash.ts";
export { naturalLogarithm } from "./logarithm.ts";
export { PackedEventQueue } from "./packed-event-queue.ts";
export type { Prefetcher } from "./packed-event-queue.ts";
export { PendingEvents } from "./pending-events.ts";
export { copyPlain } from "./plain.ts";
export { avalanche, keyedRandom } from "./random.ts";
export type { DrawSeries, KeyedRandom } from "./random.ts";
export type { Frozen } from "./cached-hash.ts";
export { rememberedHash } from "./cached-hash.ts";
export { spreadOf } from "./spread.ts";
export { inMs, microsecondsPerMillisecond, microsecondsPerSecond, milliseconds, seconds } from "./time.ts";
export type { Microseconds } from "./time.ts";
export { Trace } from "./trace.ts";
export type { TraceEntry } from "./trace.ts";
export { isUserError, UserError } from "./user-error.ts";
