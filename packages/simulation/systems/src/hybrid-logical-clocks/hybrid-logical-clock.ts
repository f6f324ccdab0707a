/** The rules of the hybrid logical clock, as in figure 5 of Kulkarni et al. (OPODIS 2014). */
import type { Microseconds } from "@fieldbook/kernel";

/** A timestamp: compared by `l`, then by `c`. */
export interface Timestamp {
  /** The highest known physical time, in µs. */
  readonly l: Microseconds;
  /** Orders events with the same `l`. */
  readonly c: number;
}

/** A node's last event, exposed for the properties. */
export interface Event {
  /** "n2/7": the seventh event of n2. */
  readonly id: string;
  readonly stamp: Timestamp;
  /** The node's physical clock reading. */
  readonly pt: Microseconds;
  /** For a receive event, the matching send. */
  readonly cause: string | null;
}

export interface HybridLogicalClocksState {
  readonly config: object;
  /** (l.j, c.j), and the event that produced it. */
  last: Event;
  /** The node's start time on its monotonic clock. It changes with each restart. */
  began: Microseconds;
}

/** Send or local event. */
export function timestampLocalEvent(now: Timestamp, pt: Microseconds): Timestamp {
  const l = Math.max(now.l, pt);
  return { l, c: l === now.l ? now.c + 1 : 0 };
}

/** Receive event of message m. */
export function receiveEvent(now: Timestamp, m: Timestamp, pt: Microseconds): Timestamp {
  const l = Math.max(now.l, m.l, pt);
  if (l === now.l && l === m.l) return { l, c: Math.max(now.c, m.c) + 1 };
  if (l === now.l) return { l, c: now.c + 1 };
  return { l, c: l === m.l ? m.c + 1 : 0 };
}

export function isBefore(a: Timestamp, b: Timestamp): boolean {
  return a.l < b.l || (a.l === b.l && a.c < b.c);
}

/** "124.003 ms #1": the time and the counter. */
export const formatTimestamp = ({ l, c }: Timestamp): string => `${formatTime(l)} #${c}`;

export const formatTime = (time: Microseconds): string => `${(time / 1_000).toFixed(3)} ms`;
