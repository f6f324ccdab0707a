import type { Body } from "../network/message.ts";

/** Kinds of pending events. */
export const EventKind = {
  deliver: 0,
  timer: 1,
  fault: 2,
  call: 3,
  timeout: 4,
  disk: 5,
  step: 6,
  drain: 7,
  wake: 8,
} as const;

export type EventKind = (typeof EventKind)[keyof typeof EventKind];

/** The details that only shrinking, schedule search, and timelines need. Other runs don't allocate them. */
export interface Origin {
  /** A message's delivery key, copy number, and send time. */
  readonly key: number;
  readonly copy: number;
  readonly sentAt: number;
  /** The event that caused this one, or −1. */
  readonly cause: number;
}

export const untracked: Origin = { key: -1, copy: 0, sentAt: 0, cause: -1 };

/** A pending event. All kinds share one object shape, which keeps the event loop fast. */
export interface PendingEvent {
  readonly kind: EventKind;
  /** deliver: sender; fault: its index; call, timeout: client; timer, disk, wake: node. */
  readonly a: number;
  /** deliver: receiver; fault: step; timeout: operation; timer, disk: its ID. */
  readonly b: number;
  /** deliver: the message ID. */
  readonly id: number;
  readonly body: Body | undefined;
  /** deliver: the message type ID; 0 for other events. */
  readonly messageType: number;
  readonly origin: Origin;
}

/** Creates an event that isn't a message. */
export const createLocalEvent = (kind: EventKind, a: number, b: number, origin: Origin): PendingEvent => ({
  kind,
  a,
  b,
  id: 0,
  body: undefined,
  messageType: 0,
  origin,
});
