import type { Microseconds } from "./time.ts";

/** An event in an `EventQueue`. */
export interface QueueEntry<Item> {
  readonly time: Microseconds;
  /** The insertion order, which breaks ties between equal times. */
  readonly sequence: number;
  readonly item: Item;
  /** The next entry in the same bucket of a timing wheel. */
  next: QueueEntry<Item> | undefined;
}

export const isBefore = (a: QueueEntry<unknown>, b: QueueEntry<unknown>): boolean =>
  a.time < b.time || (a.time === b.time && a.sequence < b.sequence);
