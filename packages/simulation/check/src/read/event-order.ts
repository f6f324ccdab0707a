import { formatLocation, HistoryError } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { HistoryEvent } from "./event.ts";
import { isInvocation } from "./fields.ts";
import { compareTimestamps } from "./timestamp.ts";
import type { Timestamp, Timestamps } from "./timestamp.ts";

/** A client's event, with its index and timestamp. */
export interface ClientEvent {
  readonly process: number;
  readonly event: HistoryEvent;
  readonly location: TextLocation;
  readonly index: number | undefined;
  readonly timestamp: Timestamp | undefined;
}

/** Returns an event's index. As in Knossos, -1 means there's none. */
function parseIndex({ index }: HistoryEvent): number | undefined {
  const number = typeof index === "string" && /^\d+$/.test(index) ? Number(index) : index;
  return typeof number === "number" && Number.isSafeInteger(number) && number >= 0 ? number : undefined;
}

/**
 * Checks, without storing events, whether a file is in chronological order. It goes by index if every event has one,
 * and otherwise by time.
 */
export class FileOrder {
  readonly #timestamps: Timestamps;
  #events = 0;
  #indexed = 0;
  #timed = 0;
  /** Includes times that couldn't be parsed. */
  #withTimeField = 0;
  #latestIndex = -1;
  #latest: { readonly timestamp: Timestamp; readonly process: number; readonly isReturn: boolean } | undefined;
  #indexAscends = true;
  /** The first event that has no index, and the first that has no valid time. */
  #firstUnindexed: TextLocation | undefined;
  #firstUntimed: TextLocation | undefined;
  #timeAscends = true;
  /** The first location where time goes backward. */
  #firstBackwardStep: TextLocation | undefined;
  /** The latest time of any call so far, and of any return. */
  #latestCall: Timestamp = -Infinity;
  #latestReturn: Timestamp = -Infinity;
  /** The first call that's timed before an earlier line's return, or return that's timed before an earlier line's call. */
  #firstInversion: TextLocation | undefined;
  #timeAdvances = false;
  /** True if a return and another process's next call have the same time. */
  #hasEqualTimes = false;

  constructor(timestamps: Timestamps) {
    this.#timestamps = timestamps;
  }

  record(process: number, event: HistoryEvent, location: TextLocation): ClientEvent {
    const index = parseIndex(event);
    const timestamp = this.#timestamps.find(event.time, location);
    this.#events += 1;
    if ((event.time ?? -1) !== -1) this.#withTimeField += 1;
    if (index === undefined) this.#firstUnindexed ??= location;
    if (timestamp === undefined) this.#firstUntimed ??= location;
    if (index !== undefined) {
      this.#indexed += 1;
      if (index <= this.#latestIndex) this.#indexAscends = false;
      this.#latestIndex = index;
    }
    if (timestamp !== undefined) this.#recordTime(timestamp, process, event, location);
    return { process, event, location, index, timestamp };
  }

  #recordTime(timestamp: Timestamp, process: number, event: HistoryEvent, location: TextLocation): void {
    this.#timed += 1;
    const before = this.#latest;
    const isReturn = !isInvocation(event);
    this.#latest = { timestamp, process, isReturn };
    if (timestamp < (isReturn ? this.#latestCall : this.#latestReturn)) this.#firstInversion ??= location;
    if (isReturn && timestamp > this.#latestReturn) this.#latestReturn = timestamp;
    if (!isReturn && timestamp > this.#latestCall) this.#latestCall = timestamp;
    if (before === undefined) return;
    const order = compareTimestamps(before.timestamp, timestamp);
    if (order !== 0) this.#timeAdvances = true;
    if (order === 0 && before.isReturn && !isReturn && before.process !== process) this.#hasEqualTimes = true;
    if (order <= 0) return;
    this.#timeAscends = false;
    this.#firstBackwardStep ??= location;
  }

  get isIndexed(): boolean {
    return this.#events > 0 && this.#indexed === this.#events;
  }

  get isTimed(): boolean {
    return this.#events > 0 && this.#timed === this.#events;
  }

  /** True unless indexes or timestamps contradict the file order. */
  get isChronological(): boolean {
    if (this.isIndexed) return this.#indexAscends;
    return this.#timeAscends && (this.isTimed || this.#indexAscends);
  }

  /** True if only the file order separates some events with equal times, so that the verdict may depend on it. */
  get hasEqualTimes(): boolean {
    return this.#hasEqualTimes && this.#timeAdvances && !this.isIndexed && this.isTimed;
  }

  /**
   * The first event whose time contradicts the index in a way that could change a verdict. Swapping two calls or two
   * returns can't, and that accounts for most of the backward steps in Jepsen's histories.
   */
  get timeConflict(): TextLocation | undefined {
    if (!this.isIndexed) return undefined;
    return this.isTimed ? this.#firstInversion : this.#firstBackwardStep;
  }

  /** @throws HistoryError if some events' times or indexes contradict the file order, and the rest can't be sorted. */
  assertSortable(): void {
    if (this.isIndexed || this.isTimed || this.isChronological) return;
    const [field, location] = this.#timeAscends ? ["index", this.#firstUnindexed] : ["time", this.#firstUntimed];
    throw new HistoryError(
      `this event has no valid ${field}, so the events can't be sorted, and the others are out of order. ` +
        `Add its ${field}, or remove that field from every event if the lines are in order`,
      location,
    );
  }

  get warnings(): readonly string[] {
    if (!this.isIndexed && !this.isTimed && this.#indexed + this.#withTimeField > 0) {
      return ["Not every event has a valid index or time, so both were ignored and events were read in file order."];
    }
    return [];
  }
}

/** Explains why a history whose index and time disagree has no verdict. */
export const describeTimeConflict = (location: TextLocation, consequence: string): string =>
  `In index order, time goes backward on ${formatLocation(location).toLowerCase()}, and ${consequence}. Remove whichever field is wrong from every ` +
  'event: "index" if the lines were numbered after concatenating logs, or "time" if the clocks are unreliable.';

/** Events in chronological order. */
export interface OrderedEvents {
  readonly events: readonly ClientEvent[];
  /** Events with the same position may have happened in any order. Undefined if there are no ties. */
  readonly positions: readonly number[] | undefined;
  /** The sort key. */
  readonly by: "index" | "time";
  readonly warnings: readonly string[];
}

/**
 * Sorts events by index, or by time if indexes are missing or repeated. Returns undefined if there's no reason to
 * prefer another order to the file's.
 *
 * @param pairsUp Whether invocations and completions pair up in file order.
 * @throws HistoryError if indexes repeat and there are no timestamps, or if a process's clock goes backward.
 */
export function sortEvents(events: readonly ClientEvent[], pairsUp: boolean): OrderedEvents | undefined {
  const isTimed = events.every(({ timestamp }) => timestamp !== undefined);
  if (events.every(({ index }) => index !== undefined)) {
    const sorted = events.toSorted((a, b) => a.index! - b.index!);
    const duplicateIndex = sorted.findIndex((event, i) => i > 0 && event.index === sorted[i - 1]!.index);
    if (duplicateIndex === -1) return { events: sorted, positions: undefined, by: "index", warnings: [] };
    if (!isTimed) {
      const { location, index } = sorted[duplicateIndex]!;
      const otherLine = sorted[duplicateIndex - 1]!.location.line;
      throw new HistoryError(
        `this event has the same index (${index}) as the event on line ${otherLine}. ` +
          `Number all events in the order they happened, or give them timestamps`,
        location,
      );
    }
  }
  return isTimed ? sortByTime(events, pairsUp) : undefined;
}

/** Sorts events by time, whatever their indexes are. Returns undefined if all the times are equal. */
export function sortByTime(events: readonly ClientEvent[], pairsUp: boolean): OrderedEvents | undefined {
  const untimed = events.find(({ timestamp }) => timestamp === undefined);
  if (untimed !== undefined) throw new HistoryError("this event has no valid time", untimed.location);
  const timestamps = events.map(({ timestamp }) => timestamp!);
  if (timestamps.every((timestamp) => compareTimestamps(timestamps[0]!, timestamp) === 0)) return undefined;
  const descends = timestamps.every(
    (timestamp, index) => index === 0 || compareTimestamps(timestamps[index - 1]!, timestamp) >= 0,
  );
  const jump = pairsUp && !descends ? findClockRollback(events) : undefined;
  if (jump !== undefined) {
    // The file could be one log with a clock step, or several logs in a row, and those need different orders.
    throw new HistoryError(
      "this process's clock goes backward, so the order of events is unknown. " +
        "Record times from a monotonic clock, or remove the times if the lines are in order",
      jump,
    );
  }
  // Some tools export logs newest first.
  const oldestFirst = descends ? events.toReversed() : events;
  const sorted = oldestFirst.toSorted((a, b) => compareTimestamps(a.timestamp!, b.timestamp!));
  let position = 0;
  const positions = sorted.map(({ timestamp }, index) => {
    if (index === 0 || compareTimestamps(sorted[index - 1]!.timestamp!, timestamp!) !== 0) position += 1;
    return position;
  });
  const warning = "The events weren't in time order, as happens with concatenated logs, so they were sorted by time.";
  return { events: sorted, positions, by: "time", warnings: descends ? [] : [warning] };
}

/** Finds the first event whose time is earlier than its process's previous event. */
export function findClockRollback(events: readonly ClientEvent[]): TextLocation | undefined {
  const latest = new Map<number, Timestamp>();
  for (const { process, timestamp, location } of events) {
    if (timestamp === undefined) continue;
    const previous = latest.get(process);
    if (previous !== undefined && compareTimestamps(previous, timestamp) > 0) return location;
    latest.set(process, timestamp);
  }
  return undefined;
}
