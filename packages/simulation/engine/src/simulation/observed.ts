import type { Microseconds } from "@fieldbook/kernel";
import type { Body, Message } from "../network/message.ts";
import type { Violation } from "../properties/violation.ts";

/** A node as a property sees it. */
export interface Observed<State> {
  readonly name: string;
  readonly up: boolean;
  readonly state: Readonly<State>;
}

/** A handled event, with its cause. */
export interface HandledEvent {
  /** Index of the node or client; nodes first. */
  readonly endpoint: number;
  readonly time: Microseconds;
  readonly kind:
    | "start"
    | "message"
    | "answer"
    | "timer"
    | "disk"
    | "operator"
    | "call"
    | "return"
    | "timeout"
    | "crash";
  /** The event's name. */
  readonly label: string;
  /** The message body, if the event was a delivery. */
  readonly body: Body | undefined;
  /** Whether the node sent this message to itself. */
  readonly inner: boolean;
  /** The index of the event that sent the message, set the timer, or started the disk operation, or −1. */
  readonly cause: number;
  /** Whether the event changed the state of its endpoint. */
  readonly changed: boolean;
  /** The delivered message's key and copy number, or −1 for other events. */
  readonly deliveryKey: number;
  readonly copy: number;
  /** Any lines that the node logged during the event. */
  readonly logged?: readonly string[];
}

/** Event details passed to a watcher. Only valid during the call. */
export interface WatchedEvent {
  /** The timer's name, if a timer fired. */
  readonly timer: string | undefined;
  /** The messages that the node sent during this event, including replies, in order. */
  readonly sent: readonly Message[];
  /** The node's wall clock time, including any error, in µs since the run's epoch. */
  readonly clock: Microseconds;
  /** For a mutant, a sentence describing what the correct node would have done instead. */
  readonly deviation?: string;
  /** The event's entry in `run.handled`, if the run records causes. */
  readonly handled?: HandledEvent;
}

/** Called after a node handles an event. Returns a violation or just its message, or undefined if all is well. */
export type Watcher<State> = (
  node: Observed<State>,
  nodes: readonly Observed<State>[],
  time: Microseconds,
  message?: Message,
  event?: WatchedEvent,
) => Violation | string | undefined;
