import type { Value } from "@fieldbook/check";
import type { Distribution, Microseconds } from "@fieldbook/kernel";

/**
 * A fault lasts from `at` to `until`, in virtual time. Endpoints are names such as "n1" and "c2". "leader" is the
 * leader when the fault starts, "others" means all other nodes, and "follower-1" is the first of those. If there's no
 * leader, the fault waits for one, up to `until`.
 */
interface Span {
  readonly at: Microseconds;
  readonly until: Microseconds;
}

interface NodeFault extends Span {
  readonly node: string;
}

/** Selects messages from any endpoint in `from` to any in `to`. An omitted list matches all endpoints. */
interface LinkSpan extends Span {
  readonly from?: readonly string[];
  readonly to?: readonly string[];
}

/** Drops messages between different sides, in both directions. Endpoints that aren't listed are unaffected. */
export interface Partition extends Span {
  readonly kind: "partition";
  readonly sides: readonly (readonly string[])[];
}

/** A network partition. Messages that are sent or would arrive during the partition are lost. */
export type PartitionFault =
  | Partition
  /** Drops messages from `from` to `to`. The reverse direction still works. */
  | (Span & { readonly kind: "one-way-partition"; readonly from: readonly string[]; readonly to: readonly string[] })
  /** Two sides that can't reach each other, and a bridge node that can reach both. */
  | (Span & { readonly kind: "bridge"; readonly bridge: string; readonly sides: readonly (readonly string[])[] })
  /** Isolates a node from all other nodes. Clients can still reach it. */
  | (NodeFault & { readonly kind: "isolation" })
  /** A partition that alternates between active for `cut` and healed for `open`. */
  | (Span & {
      readonly kind: "flapping";
      readonly sides: readonly (readonly string[])[];
      readonly cut: Microseconds;
      readonly open: Microseconds;
    });

/** Link faults. Rates are in parts per million of the messages sent during the fault. */
export type LinkFault =
  | (LinkSpan & { readonly kind: "loss"; readonly rate: number })
  /** A duplicate arrives `by` after the original. Default: up to three times the message's latency. */
  | (LinkSpan & { readonly kind: "duplication"; readonly rate: number; readonly by?: Distribution })
  /** Adds `by` to every message's latency. */
  | (LinkSpan & { readonly kind: "delay"; readonly by: Distribution })
  /** Delays messages by `by` at the given rate, so that later ones overtake them. */
  | (LinkSpan & { readonly kind: "reordering"; readonly rate: number; readonly by: Distribution })
  /** Holds messages until the fault ends. */
  | (LinkSpan & { readonly kind: "clogging" })
  /** Limits each link's bandwidth. Messages queue up, and their size is their length in JSON. */
  | (LinkSpan & { readonly kind: "bandwidth"; readonly bytesPerSecond: number });

/** Process faults. The node comes back at `until`. */
export type ProcessFault =
  /** Loses volatile state, timers, pending calls, and unsynced writes. Durable state survives. */
  | (NodeFault & { readonly kind: "crash" })
  /** A crash that also erases the disk. */
  | (NodeFault & { readonly kind: "wipe" })
  /** Suspends the node without notifying it. Messages and timers queue up. */
  | (NodeFault & { readonly kind: "pause" })
  /**
   * Pauses the node just before its first send (optionally of a given type) until the fault ends. Whatever the node
   * checked before sending may be stale by the time the message leaves.
   */
  | (NodeFault & { readonly kind: "pause-before-send"; readonly message?: string })
  /**
   * Makes each event take `by` to handle, while other events queue up. With `each`, the cost applies per entry of that
   * list in received and sent messages, which models data transfer competing with client requests.
   */
  | (NodeFault & { readonly kind: "slow-node"; readonly by: Microseconds; readonly each?: string });

/** A message that crashes every node that consumes it. */
export interface PoisonMessage extends Span {
  readonly kind: "poison-message";
  /** The message type to match. */
  readonly message: string;
  /** The field and value to match. If the field is a list, any entry can match. */
  readonly field: string;
  readonly value: string | number;
  /** How long a node stays down after consuming the message. */
  readonly downtime: Microseconds;
  /** How many crashes the message causes before it becomes harmless, as if dead-lettered. Default: unlimited. */
  readonly times?: number;
}

/** Disk faults. */
export type DiskFault =
  /**
   * Crashes the node during its first durable write. `pick` determines which records are written and which keep their
   * old value. The handler's messages aren't sent.
   */
  | (NodeFault & { readonly kind: "torn-write"; readonly pick: number })
  /** Acknowledges syncs without persisting them. A crash during the fault loses those writes. */
  | (NodeFault & { readonly kind: "lost-fsync" })
  /** Corrupts one stored record, chosen by `pick`, at time `at`. The node sees it on the next read from disk. */
  | (NodeFault & { readonly kind: "bit-rot"; readonly pick: number })
  /** Sends the first write to the wrong record, chosen by `pick`. */
  | (NodeFault & { readonly kind: "misdirected-write"; readonly pick: number })
  /** Fails all writes. A node that uses `durable` stops at its first write and restarts at `until`. */
  | (NodeFault & { readonly kind: "full-disk" })
  /** Adds `by` to each sync. Messages from a node with durable fields wait for the sync. */
  | (NodeFault & { readonly kind: "slow-disk"; readonly by: Microseconds });

/** Wall clock faults. Only drift also affects the monotonic clock. */
export type ClockFault =
  /** Moves the wall clock ahead by `by` µs, or back if negative, during the fault. */
  | (NodeFault & { readonly kind: "clock-step"; readonly by: Microseconds })
  /** Runs the clock `drift` parts per million fast. The accumulated error remains afterward. */
  | (NodeFault & { readonly kind: "clock-drift"; readonly drift: number })
  /** Like drift, but the wall clock is stepped to correct it at `until`. */
  | (NodeFault & { readonly kind: "sync-failure"; readonly drift: number })
  /** Sets each node's wall clock back one second when it reaches `at`, for the rest of the run. */
  | (Span & { readonly kind: "leap-second" });

/** Operator actions. */
export type OperatorFault =
  /** Sends a command and its data to each of `nodes` at time `at`. Nodes that are down miss it. */
  | (Span & {
      readonly kind: "operator";
      readonly command: string;
      readonly nodes: readonly string[];
      readonly data: Value;
    })
  /** A rolling upgrade. Each node is down for `downtime`, and the last one finishes by `until`. */
  | (Span & { readonly kind: "upgrade"; readonly nodes: readonly string[]; readonly downtime: Microseconds });

/** A fault or operator action to inject into a run. */
export type Fault = PartitionFault | LinkFault | ProcessFault | PoisonMessage | DiskFault | ClockFault | OperatorFault;

export type FaultKind = Fault["kind"];

/** Every kind of fault, by family. */
export const faultKinds: Readonly<Record<FaultFamily, readonly FaultKind[]>> = {
  cut: ["partition", "one-way-partition", "bridge", "isolation", "flapping"],
  // Link faults. The key is part of the public API.
  weather: ["loss", "duplication", "delay", "reordering", "clogging", "bandwidth"],
  process: ["crash", "wipe", "pause", "pause-before-send", "slow-node", "poison-message"],
  disk: ["torn-write", "lost-fsync", "bit-rot", "misdirected-write", "full-disk", "slow-disk"],
  clock: ["clock-step", "clock-drift", "sync-failure", "leap-second"],
  operator: ["operator", "upgrade"],
};

export type FaultFamily = "cut" | "weather" | "process" | "disk" | "clock" | "operator";
