import type { Distribution, Microseconds } from "@fieldbook/kernel";
import type { Body } from "../network/message.ts";
import type { NetworkModel } from "../network/network.ts";
import type { NodeDefinition } from "../nodes/node.ts";
import { PlanError } from "../plans/plan.ts";
import type { SystemDefinition } from "./system.ts";
import type { SystemSetting } from "./system-parts.ts";
import type { Workload, WorkloadSize } from "../clients/workload.ts";

/** The parts of a system that an experiment can override. */
export interface SystemChanges {
  /** Config overrides, in the config's own units. */
  readonly config?: Readonly<Record<string, unknown>>;
  readonly latency?: { readonly calm: Microseconds; readonly drawn: Distribution };
  /** Whether links are FIFO. */
  readonly fifo?: boolean;
  /** A network model that replaces `latency` and `fifo`. */
  readonly network?: NetworkModel;
  /** Wraps or replaces the system's workload. */
  readonly workload?: (base: Workload, size: WorkloadSize) => Workload;
  /**
   * Derives a different node for the same clients and faults. It's only checked against outcome properties, because the
   * original protocol's step rules, marks, and mutants don't apply.
   */
  readonly node?: (base: AnyNode) => AnyNode;
}

/** A node with its state, message, and config types erased. */
export type AnyNode = NodeDefinition<object, Body, Body, unknown>;

/** Returns a definition's settings, with their values in the correct system. */
export function resolveSettings<State extends object, Requests extends Body, Replies extends Body, Config>({
  settings = {},
  config,
}: SystemDefinition<State, Requests, Replies, Config>): Readonly<
  Record<string, SystemSetting & { readonly default: number }>
> {
  const values = Object(config) as Readonly<Record<string, number>>;
  return Object.fromEntries(
    Object.entries<SystemSetting | undefined>(settings).flatMap(([name, setting]) =>
      setting === undefined
        ? []
        : [[name, { ...setting, default: values[name]! / (setting.unit === "ms" ? 1_000 : 1) }]],
    ),
  );
}

/**
 * Applies overrides to a definition.
 *
 * @throws PlanError for an unknown setting or a value of the wrong type.
 */
export function applyChanges<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  { config, latency, fifo, network, workload, node }: SystemChanges,
): SystemDefinition<State, Requests, Replies, Config> {
  const base = Object(definition.config) as Readonly<Record<string, unknown>>;
  for (const [name, value] of Object.entries(config ?? {})) {
    if (!(name in base)) {
      const validNames = Object.keys(base).join(", ") || "none";
      throw new PlanError(`System "${definition.id}" has no setting "${name}"; it has ${validNames}.`);
    }
    const type = typeof base[name];
    if (typeof value !== type)
      throw new PlanError(`The setting "${name}" must be a ${type}; got ${JSON.stringify(value)}.`);
  }
  return {
    ...definition,
    ...(config === undefined ? {} : { config: { ...definition.config, ...config } }),
    ...(latency === undefined ? {} : { latency }),
    ...(fifo === undefined ? {} : { fifo }),
    ...(network === undefined ? {} : { network }),
    // The workload was written for this system, so the message types match.
    ...(workload === undefined
      ? {}
      : {
          workload: (size: WorkloadSize) =>
            workload(definition.workload(size), size) as unknown as Workload<Requests, Replies>,
        }),
    ...(node === undefined ? {} : withDerivedNode(definition, node)),
  };
}

function withDerivedNode<State extends object, Requests extends Body, Replies extends Body, Config>(
  { node, next, properties }: SystemDefinition<State, Requests, Replies, Config>,
  derive: (base: AnyNode) => AnyNode,
): Partial<SystemDefinition<State, Requests, Replies, Config>> {
  type Node = typeof node;
  // The node was written for this system, so the state and message types match.
  const deriveNode = (base: Node): Node => derive(base as unknown as AnyNode) as unknown as Node;
  return {
    node: deriveNode(node),
    ...(next === undefined ? {} : { next: deriveNode(next) }),
    properties: properties.filter(({ kind }) => kind !== "step"),
    sometimes: [],
    mutants: [],
    counterexamples: {},
  };
}
