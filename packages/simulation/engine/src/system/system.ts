import type { History, Value } from "@fieldbook/check";
import type { Distribution, Microseconds } from "@fieldbook/kernel";
import type { FaultKind } from "../faults/fault.ts";
import type { Body } from "../network/message.ts";
import type { NetworkModel } from "../network/network.ts";
import type { NodeDefinition } from "../nodes/node.ts";
import type { Observed, Watcher } from "../simulation/observed.ts";
import type { ExternalNodes } from "../nodes/external-nodes.ts";
import type { Scene } from "../plans/scene.ts";
import type { TimedOperation } from "../simulation/run.ts";
import type { NodeMeasures, SystemSetting, Promptness } from "./system-parts.ts";
import type { OperationDraws, Workload, WorkloadSize } from "../clients/workload.ts";
import type { FormerWording } from "../properties/former-wording.ts";
import type { ViolationValues } from "../properties/violation.ts";

/** A finished run, as passed to a property. */
export interface FinishedRun<State> {
  readonly history: readonly TimedOperation[] & History;
  readonly nodes: readonly Observed<State>[];
  readonly endedAt: Microseconds;
}

/** A property's result for one run. */
export type PropertyResult =
  | { readonly verdict: "holds" | "unknown"; readonly message: string }
  | {
      readonly verdict: "violated";
      /** A one-sentence explanation that includes the conflicting values. */
      readonly message: string;
      /** The violation's identity, from `createViolation`. Default: the property's ID, with no values. */
      readonly code?: string;
      readonly values?: ViolationValues;
      /** The anomaly type, if the property distinguishes several. Shrinking preserves it. */
      readonly kind?: string;
      /** History indexes of the conflicting operations. */
      readonly operations?: readonly number[];
    };

/**
 * An `outcome` property is a guarantee from the paper, or one that clients or operators would notice: one leader per
 * term, no lost writes, no stale reads. A `step` property is a protocol rule, and breaking it may or may not violate an
 * outcome.
 */
export type PropertyKind = "outcome" | "step";

/** An invariant, or a condition on the finished run. */
export type Property<State> = {
  /** Kebab-case: "one-leader-per-term". */
  readonly id: string;
  /** Previous IDs, including those of merged properties, which saved counterexamples may refer to. */
  readonly formerly?: readonly string[];
  /** Default: "outcome". A violated outcome ends the run. A violated step is recorded, and the run continues. */
  readonly kind?: PropertyKind;
  /** The property in one sentence. */
  readonly description: string;
} & (
  | {
      /**
       * Creates a watcher for one run. It may keep private state but must not mutate nodes. It runs after every event,
       * so it should only inspect the node that changed. `message` is the received message, if any. For an operator
       * command, `src` is "operator" and the body is `{ type: command, data }`.
       */
      watch(): Watcher<State>;
      /** Templates for messages that were reworded, so that saved counterexamples keep their trace hashes. */
      readonly formerWording?: FormerWording;
    }
  | {
      /**
       * Checks the finished run, usually its history.
       *
       * @param explain Whether to spend time minimizing the set of conflicting operations.
       */
      judge(outcome: FinishedRun<State>, explain: boolean): PropertyResult;
    }
);

/** The system with one known bug injected. */
export interface Mutant<State extends object, Requests extends Body, Replies extends Body, Config> {
  /** Kebab-case: "vote-not-durable". */
  readonly id: string;
  /** The bug, in one sentence. */
  readonly description: string;
  /** Where this bug has been seen, such as a section of a paper or an issue in a real system. */
  readonly seen: string;
  /** Config overrides that introduce the bug. */
  readonly config?: Partial<Config>;
  /** A modified node that introduces the bug. */
  readonly node?: (
    correct: NodeDefinition<State, Requests, Replies, Config>,
  ) => NodeDefinition<State, Requests, Replies, Config>;
}

/** The supported cluster sizes. */
export interface NodeCounts {
  readonly default: number;
  readonly min: number;
  readonly max: number;
  /** The increment from `min`. Use 2 if the protocol needs an odd number. Default: 1. */
  readonly step?: number;
  /** The minimum size in a scenario, if it's lower than `min`. */
  readonly fewest?: number;
  /** Help text for choosing the size, such as "The last is a spare." */
  readonly description?: string;
}

/** An operator action that can be injected at random, as a fault of kind "operator". */
export interface OperatorAction {
  /** The name of a handler in the node's `operator`. */
  readonly command: string;
  /** Returns the target nodes and data, or undefined to skip the action. */
  draw(draws: OperationDraws, nodes: readonly string[]): { nodes: readonly string[]; data: Value } | undefined;
}

/**
 * Everything needed to test a system: its workload, the faults it must survive, its properties, and the mutants that a
 * campaign must catch.
 */
export interface SystemDefinition<State extends object, Requests extends Body, Replies extends Body, Config> {
  /** Kebab-case: "raft". */
  readonly id: string;
  readonly title: string;
  /** The system in one sentence. Default: its title. */
  readonly description?: string;
  readonly leavesOut: string;
  /** The paper that it implements. */
  readonly source: string;
  readonly node: NodeDefinition<State, Requests, Replies, Config>;
  /** The correct configuration. */
  readonly config: Config;
  /** The shrinker can reduce the cluster to `min`. */
  readonly nodes: NodeCounts;
  readonly clients: number;
  /** The number of operations per client. */
  readonly operations: number;
  workload(size: WorkloadSize): Workload<Requests, Replies>;
  /**
   * Latency between nodes. Default: 5 ms when fault-free, and otherwise exponential with minimum 1 ms and mean 5 ms.
   */
  readonly latency?: {
    readonly calm: Microseconds;
    readonly drawn: Distribution;
    /** Between clients and nodes. Default: the same as between nodes. */
    readonly clients?: Distribution;
  };
  /** Whether links are FIFO, like a single connection. Default: false. */
  readonly fifo?: boolean;
  /** A network model that replaces `latency` and `fifo`, for per-link settings or constant message loss. */
  readonly network?: NetworkModel;
  /** How long faults are injected for. Default: 1 s. */
  readonly faultDuration?: Microseconds;
  /** The fault kinds that the protocol should tolerate. Random faults are limited to these. */
  readonly survives: readonly FaultKind[];
  /** Limits on fault severity. */
  readonly limits?: {
    /** The maximum number of nodes that are down, paused, or wiped at once. Default: a minority. */
    readonly down?: number;
    /** The maximum clock offset, in µs. Default: 100 ms. */
    readonly offset?: Microseconds;
    /** The maximum drift, in parts per million. Default: 200. */
    readonly drift?: number;
    /** The maximum delay that the protocol assumes. Default: the upper bound of `latency`, if it has one. */
    readonly delay?: Microseconds;
  };
  readonly properties: readonly Property<NoInfer<State>>[];
  /**
   * The recovery requirement. After the fault window, a sufficient core of nodes is healed and must converge within
   * this time: every client gets a reply, including one for each operation type that has failed since, and `settled`
   * holds if it's defined.
   */
  readonly recovers?: {
    readonly within: Microseconds;
    /** How many nodes the core has. Default: all. */
    readonly core?: (nodes: number) => number;
    /**
     * The number of nodes, counting from the first, that are always in the core, such as a lock service. Default: 0.
     */
    readonly always?: number;
    readonly settled?: (core: readonly Observed<State>[], nodes: readonly Observed<State>[]) => boolean;
  };
  /** Latency bounds for fault-free runs, which make up 1 in 16 swarm runs. */
  readonly prompt?: Promptness;
  readonly operator?: readonly OperatorAction[];
  /** The next version of the node, for rolling upgrades: each node restarts with its durable state under the new code. */
  readonly next?: NodeDefinition<State, Requests, Replies, Config>;
  /** Numeric config fields that experiments can set. */
  readonly settings?: { readonly [Name in keyof Config]?: SystemSetting };
  /** Node measurements. */
  readonly measures?: NodeMeasures<State>;
  /** Labels of `ctx.mark` that a campaign should reach. Default: none. */
  readonly sometimes?: readonly string[];
  /** Known bugs. Default: none. */
  readonly mutants?: readonly Mutant<State, Requests, Replies, Config>[];
  /**
   * Scripted runs that cause a violation, keyed by mutant ID. Shrinking starts from these. Use them for bugs that need
   * a combination of events that random faults rarely produce.
   */
  readonly counterexamples?: Readonly<Record<string, Scene>>;
  /** External processes that take part in the run. See `ExternalNodes`. */
  readonly outside?: ExternalNodes;
}
