import type { Microseconds } from "@fieldbook/kernel";
import type { ClockError } from "../nodes/clock.ts";
import type { DeliverySchedule, Router } from "../network/delivery-schedule.ts";
import type { Fault } from "../faults/fault.ts";
import type { Body } from "../network/message.ts";
import type { NetworkModel } from "../network/network.ts";
import type { NodeDefinition } from "../nodes/node.ts";
import type { ReferenceImplementation } from "../properties/oracle.ts";
import type { PrioritySchedule } from "./priority-schedule.ts";
import type { Observed, Watcher } from "./observed.ts";
import type { ExternalNodes } from "../nodes/external-nodes.ts";
import type { Workload } from "../clients/workload.ts";
import type { FormerWording } from "../properties/former-wording.ts";

/** A scripted operation and its earliest start time. */
export interface ScriptedCall {
  readonly client: number;
  /** The operation's index in the client's workload. */
  readonly k: number;
  readonly at: Microseconds;
}

/** The recovery requirement for the healthy core, and its time window. */
export interface RecoveryGoal<State> {
  /** When faults end. */
  readonly from: Microseconds;
  /** Names of the nodes that must converge. */
  readonly core: readonly string[];
  /** Whether the core has converged. It's checked once every client has received a reply after `from`. */
  readonly settled?: (core: readonly Observed<State>[], nodes: readonly Observed<State>[]) => boolean;
}

/** Everything that, with a seed, determines a run. */
export interface RunInput<State extends object, Requests extends Body, Replies extends Body, Config> {
  readonly node: NodeDefinition<State, Requests, Replies, Config>;
  /** The node version that an upgrade installs. */
  readonly next?: NodeDefinition<State, Requests, Replies, Config>;
  readonly config: Config;
  readonly nodes: number;
  /** Names of nodes that never start or receive messages. */
  readonly absent?: readonly string[];
  readonly network: NetworkModel;
  /**
   * A scripted delivery schedule, which replaces random message decisions. Messages without an entry have the network's
   * latency and aren't lost. Messages sent after faults end (see `recovery`) are never late or lost.
   */
  readonly deliverySchedule?: DeliverySchedule;
  /** Decides the messages that `deliverySchedule` doesn't list. */
  readonly route?: Router;
  /** Orders deliveries by priority instead of latency. See `PrioritySchedule`. */
  readonly schedule?: PrioritySchedule;
  readonly faults: readonly Fault[];
  /** Returns the term in which a node is leader, or 0. Used by faults that target the leader. */
  readonly leads?: (state: Readonly<State>, name: string) => number;
  /** One per node. Default: perfect clocks. */
  readonly clocks?: readonly ClockError[];
  readonly workload: Workload<Requests, Replies>;
  /** Restricts the workload to these operations, at these times. */
  readonly script?: readonly ScriptedCall[];
  /** The number of operations per client, if the workload is unbounded. */
  readonly operations?: number;
  /** The time limit. The run ends sooner if nothing is pending or all clients are done. */
  readonly until: Microseconds;
  /** The run ends as soon as this goal is reached. */
  readonly recovery?: RecoveryGoal<State>;
  /** For a mutant, the correct implementation. Deviations from it are reported to the watchers. */
  readonly correct?: ReferenceImplementation<NodeDefinition<State, Requests, Replies, Config>, Config>;
  /** Called after each event that a node handles. The first violation stops the run. */
  readonly watchers?: readonly Watcher<State>[];
  /** The original wording of each watcher's messages, in watcher order. */
  readonly formerWording?: readonly (FormerWording | undefined)[];
  /** Watchers that don't stop the run. Their first violation is stored in `run.brokenStep`. */
  readonly lenient?: ReadonlySet<Watcher<State>>;
  /**
   * Whether an exception or failed assertion in a handler is reported as a violation, with watcher index −1, instead of
   * being thrown. Nondeterminism always throws.
   */
  readonly errorsAreAlarms?: boolean;
  /** Whether the run continues after the last client finishes. Default: false. */
  readonly outliveClients?: boolean;
  /** External processes that take part in the run. See `ExternalNodes`. */
  readonly outside?: ExternalNodes;
  /** The event limit, which stops systems that never go quiet. Default: 1,000,000. */
  readonly maxEvents?: number;
  /** Disk latency for a sync or read. Default: 100 µs. */
  readonly diskLatency?: Microseconds;
}
