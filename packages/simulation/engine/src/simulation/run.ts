import type { Operation } from "@fieldbook/check";
import type { Microseconds, TraceEntry } from "@fieldbook/kernel";
import type { DeliverySchedule } from "../network/delivery-schedule.ts";
import type { Fault } from "../faults/fault.ts";
import type { Body } from "../network/message.ts";
import type { HandledEvent, Observed } from "./observed.ts";
import type { Violation } from "../properties/violation.ts";

export interface TimedOperation extends Operation {
  readonly client: number;
  /** The operation's zero-based index in the client's workload. */
  readonly k: number;
  readonly calledAt: Microseconds;
  /** Infinity if there's no reply. */
  readonly returnedAt: Microseconds;
}

/** A node's `view`, starting at time `at`. */
export interface ViewedState {
  readonly node: number;
  readonly at: Microseconds;
  readonly text: string;
  /** The index of the event that produced this state, or −1 if causes aren't tracked. */
  readonly event: number;
}

/** A coverage point: how often the run reached it, or how close it came. */
export interface Mark {
  readonly times: number;
  /** The nearest miss that a node reported: `reached` out of `of`. */
  readonly reached: number;
  readonly of: number;
}

export type { HandledEvent };

/** The first protocol deviation in a run that continued past it. */
export interface BrokenStep {
  /** The watcher's index. */
  readonly watcher: number;
  readonly message: string;
  readonly violation?: Violation;
  readonly node: number;
  readonly at: Microseconds;
}

export interface Run {
  readonly history: readonly TimedOperation[];
  /** A hash of the whole trace and the final states, as 16 hex digits. */
  readonly traceHash: string;
  readonly events: number;
  readonly endedAt: Microseconds;
  /** `events` means the run hit its event limit, so no property can be reported as holding. */
  readonly ended: "clients-done" | "quiescent" | "until" | "events" | "alarm" | "settled";
  /** The violation that stopped the run, and the watcher that reported it. */
  readonly alarm?: {
    readonly watcher: number;
    readonly message: string;
    readonly violation?: Violation;
    readonly node: number;
    /** The handler's exception, if one stopped the run. */
    readonly error?: unknown;
  };
  readonly brokenStep?: BrokenStep;
  /** When the system recovered, or why it didn't. Undefined if there was no recovery goal. */
  readonly recovered?: {
    readonly reached: boolean;
    readonly at: Microseconds;
    readonly missing: string;
    readonly violation?: Violation;
  };
  /** Messages still in flight after the run waited for them, such as “charge” from n1 to n2. */
  readonly underWay: readonly string[];
  readonly marks: ReadonlyMap<string, Mark>;
  /** Node names followed by client names. The trace refers to them by index. */
  readonly endpoints: readonly string[];
  readonly faults: readonly Fault[];
  /** The nodes' final states. */
  readonly nodes: readonly Observed<unknown>[];
  /** Empty unless recorded. Built on first access. */
  readonly trace: readonly TraceEntry[];
  readonly states: readonly ViewedState[];
  /** The delivery schedule. Empty unless requested. */
  readonly deliverySchedule: DeliverySchedule;
  /** Empty unless requested. */
  readonly handled: readonly HandledEvent[];
  /** Coverage hashes of each node's index and `view`. Empty unless requested. */
  readonly situations: ReadonlySet<number>;
}

/** Pure functions that format nodes and messages. */
export interface Formatters {
  /** @param node The node's index. */
  readonly state: (state: unknown, node: number) => string;
  readonly message: (body: Body) => string;
}

export interface RunOptions {
  /** Records the trace and states for diagrams. This doesn't change the run. */
  readonly record?: boolean;
  /** Overrides the nodes' `view` and `describe` in the recording. */
  readonly look?: Formatters;
  /** Records the delivery schedule. */
  readonly deliverySchedule?: boolean;
  /** Records each event's cause. */
  readonly causes?: boolean;
  /**
   * With `causes`, stops tracking state changes after this time, in µs. Tracking costs one state hash per event. Later
   * events count as changing nothing. Default: the end of the run.
   */
  readonly changesUntil?: Microseconds;
  /** Records coverage. */
  readonly situations?: boolean;
  /** Detects nondeterminism by rerunning each handler on copies of its state. About three times slower. */
  readonly checked?: boolean;
}
