import { keyedRandom, UserError } from "@fieldbook/kernel";
import { findRenamedField } from "@fieldbook/kernel/internal";
import type { Body } from "../network/message.ts";
import { createLiveNode } from "../nodes/live-node.ts";
import type { LiveNode, Machine } from "../nodes/live-node.ts";
import type { NodeDefinition } from "../nodes/node.ts";
import type { Plan, SystemSettings } from "../plans/plan.ts";
import { getFaultFreeLatency, getDelayBound, buildNetwork, planRun, PlanError } from "../plans/plan.ts";
import type { Run } from "../simulation/run.ts";
import type { Scene } from "../plans/scene.ts";
import { promptProperty } from "../properties/timeliness.ts";
import { protocolProperty } from "../properties/protocol-conformance.ts";
import type { RunInput } from "../simulation/run-input.ts";
import { simulateResumable } from "../simulation/simulate.ts";
import type { FaultKind } from "../faults/fault.ts";
import { SimulationError } from "../simulation/simulation-error.ts";
import { StandstillError } from "../simulation/livelock.ts";
import { checkAfterDrain } from "../properties/check-property.ts";
import type { CheckedProperty } from "../properties/check-property.ts";
import type { Verdict } from "../properties/check-run.ts";
import { checkRun } from "../properties/check-run.ts";
import {
  errorProperty,
  checkEachProperty,
  recordViolations,
  toWatcher,
  recoveryProperty,
  listWatchedProperties,
  pickWorstVerdict,
} from "../properties/check-properties.ts";
import type { SystemRunOptions } from "../properties/check-properties.ts";
import type { NodeCounts, OperatorAction, PropertyKind, SystemDefinition } from "./system.ts";
import { applyChanges, resolveSettings } from "./system-changes.ts";
import type { SystemChanges } from "./system-changes.ts";
import type { NodeMeasures, SystemSetting } from "./system-parts.ts";
import { findSystemProblem } from "./system-problem.ts";
import { WatcherError } from "../simulation/watcher-error.ts";
import { createOperationDraws } from "../clients/workload.ts";
import type { Invocation } from "../clients/workload.ts";
import type { Violation } from "../properties/violation.ts";

export { errorProperty, recoveryProperty };

/** Whether a violation concerns recovery, which means the run must continue past the faults. */
export const isAboutRecovery = ({ property, kind }: Pick<SystemRun, "property" | "kind">): boolean =>
  property === recoveryProperty || (property === promptProperty && kind === "settles");

/** A system run and its property results. */
export interface SystemRun extends Verdict {
  readonly plan: Plan;
  readonly seed: number;
  readonly run: Run;
  /** The result for each property in `options.judge`. Empty if that option isn't set. */
  readonly verdicts: Readonly<Record<string, CheckedProperty>>;
}

/** A system with its type parameters erased, as used by campaigns, the shrinker, and pages. */
export interface System {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly leavesOut: string;
  readonly source: string;
  readonly nodes: NodeCounts;
  readonly clients: number;
  readonly operations: number;
  /** The fault-free message latency, in µs. */
  readonly calmLatency: number;
  readonly survives: readonly FaultKind[];
  /** Returns how many nodes must survive the faults, for a given cluster size. */
  readonly core: (nodes: number) => number;
  /** Whether the system's assumptions allow lost or indefinitely delayed messages. */
  readonly mayMissMessages: boolean;
  readonly properties: readonly {
    readonly id: string;
    readonly formerly?: readonly string[];
    readonly description: string;
    readonly kind: PropertyKind;
  }[];
  readonly mutants: readonly { readonly id: string; readonly description: string; readonly seen: string }[];
  /** Scripted runs that cause a violation, keyed by mutant. */
  readonly counterexamples: Readonly<Record<string, Scene>>;
  readonly sometimes: readonly string[];
  /** The operator commands that its nodes handle. */
  readonly commands: readonly string[];
  /** Operator actions for random fault generation. */
  readonly operator: readonly OperatorAction[];
  /** Config fields that experiments can set, with their values in the correct system. */
  readonly settings: Readonly<Record<string, SystemSetting & { readonly default: number }>>;
  /** Node measurements. */
  readonly measures: NodeMeasures<unknown>;
  /** Returns a variant of the system. @throws SystemError for an unknown config field. */
  with(changes: SystemChanges): System;
  /** @throws PlanError for an out-of-range setting or an unknown mutant. */
  plan(settings: SystemSettings, seed: number): Plan;
  /** Returns a client's k-th operation for a plan and seed, if there is one. */
  invocation(plan: Plan, seed: number, client: number, k: number): Invocation | undefined;
  /** Runs one node, or a mutant of it, outside a simulation. */
  live(machine: Machine, mutant?: string): LiveNode;
  /** Runs a plan. Deterministic. */
  run(plan: Plan, seed: number, options?: SystemRunOptions): SystemRun;
}

/** Thrown for an invalid system definition, such as a missing field or duplicate ID. */
class SystemError extends UserError {
  override readonly name = "SystemError";
}

const toProperty = (property: string, description: string): System["properties"][number] => ({
  id: property,
  description,
  kind: "outcome",
});

const toMutantSummary = ({ id, description, seen }: System["mutants"][number]) => ({ id, description, seen });

/**
 * Defines a system.
 *
 * @throws SystemError if a field is missing, duplicated, or inconsistent.
 */
export function defineSystem<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
): System {
  const problem = findSystemProblem(definition);
  if (problem !== undefined) throw new SystemError(`System "${definition.id}": ${problem}`);
  const { id, title, description = title, leavesOut, source, nodes, clients, operations, survives } = definition;
  const recovery = toProperty(
    recoveryProperty,
    "After the faults end, clients get replies again within the time limit.",
  );
  const promptness = toProperty(promptProperty, "In fault-free runs, clients get replies without delay.");
  return {
    id,
    title,
    description,
    leavesOut,
    source,
    nodes,
    clients,
    operations,
    calmLatency: getFaultFreeLatency(definition),
    survives,
    core: definition.recovers?.core ?? ((all) => all),
    mayMissMessages: survives.includes("loss") || getDelayBound(definition) === undefined,
    sometimes: definition.sometimes ?? [],
    properties: [
      toProperty(errorProperty, "No handler throws or fails an assertion."),
      ...definition.properties.map((property) => ({
        ...toProperty(property.id, property.description),
        ...(property.kind && { kind: property.kind }),
        ...(property.formerly && { formerly: property.formerly }),
      })),
      ...(definition.recovers === undefined ? [] : [recovery]),
      ...(definition.prompt === undefined ? [] : [promptness]),
    ],
    mutants: (definition.mutants ?? []).map(toMutantSummary),
    counterexamples: definition.counterexamples ?? {},
    commands: Object.keys(definition.node.operator ?? {}),
    operator: definition.operator ?? [],
    settings: resolveSettings(definition),
    // The run used this definition's nodes, so their states have this type.
    measures: (definition.measures ?? {}) as NodeMeasures<unknown>,
    with: (changes) => defineSystem(applyChanges(definition, changes)),
    plan(settings, seed) {
      applyMutant(definition, settings);
      return planRun(definition, settings, seed);
    },
    invocation({ nodes: count, clients: clientCount }, seed, client, k) {
      const workload = definition.workload({ nodes: count, clients: clientCount, operations: unlimitedOperations });
      return workload.next(client, k, createOperationDraws(keyedRandom(seed), client, k));
    },
    live: (machine, mutant) => startLiveNode(definition, machine, mutant),
    run(plan, seed, options) {
      try {
        return runPlan(definition, plan, seed, options ?? {});
      } catch (error) {
        if (error instanceof PlanError) throw error;
        if (error instanceof WatcherError) {
          const reason = `the check for property "${listWatchedProperties(definition, options)[error.watcher]!.id}" threw an error: ${error.message}`;
          throw new SimulationError(`Seed ${seed}: ${reason}`, { cause: error.cause });
        }
        // Exceptions from properties and workloads are user errors too, and the seed reproduces them.
        const reason = error instanceof Error ? error.message : String(error);
        const Kind = error instanceof StandstillError ? StandstillError : SimulationError;
        throw new Kind(`Seed ${seed}: ${reason}`, { cause: error });
      }
    },
  };
}

interface NodeVariant<State extends object, Requests extends Body, Replies extends Body, Config> {
  readonly node: NodeDefinition<State, Requests, Replies, Config>;
  readonly next: NodeDefinition<State, Requests, Replies, Config> | undefined;
  readonly config: Config;
}

/** Returns the node versions and config for a plan. */
function applyMutant<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  { mutant: id, config: overrides }: Pick<Plan, "mutant" | "config">,
): NodeVariant<State, Requests, Replies, Config> {
  const {
    node,
    next,
    config,
    mutants = [],
  } = overrides === undefined ? definition : applyChanges(definition, { config: overrides });
  if (id === undefined) return { node, next, config };
  const mutant = mutants.find((candidate) => candidate.id === id);
  if (mutant === undefined) {
    const validIds = mutants.map((candidate) => candidate.id).join(", ") || "none";
    throw new PlanError(`System "${definition.id}" has no mutant "${id}"; it has ${validIds}.`);
  }
  return {
    node: mutant.node?.(node) ?? node,
    // Apply the mutation to both versions.
    next: next === undefined ? undefined : (mutant.node?.(next) ?? next),
    config: { ...config, ...mutant.config },
  };
}

function startLiveNode<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  machine: Machine,
  mutant: string | undefined,
): LiveNode {
  const { node, config } = applyMutant(definition, { mutant });
  return createLiveNode(node, config, machine);
}

/** Returns the correct implementation to compare a mutant with. Undefined if the plan has no mutant. */
function buildCorrectVariant<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  { mutant, ...plan }: Plan,
  mutantVariant: NodeVariant<State, Requests, Replies, Config>,
): RunInput<State, Requests, Replies, Config>["correct"] {
  if (mutant === undefined) return undefined;
  const { node, next, config } = applyMutant(definition, plan);
  const nodes = new Map([[mutantVariant.node, node]]);
  if (mutantVariant.next !== undefined) nodes.set(mutantVariant.next, next!);
  return { nodes, config };
}

/** Effectively unlimited, because clients keep probing until the system recovers. */
const unlimitedOperations = 100_000;

function buildWorkload<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  plan: Plan,
) {
  const operations = plan.recovers || plan.script !== undefined ? unlimitedOperations : plan.operations;
  return {
    ...definition.workload({ nodes: plan.nodes, clients: plan.clients, operations }),
    ...(plan.retry && { retry: plan.retry }),
  };
}

/** Runs a plan and checks it. A scripted plan runs to its end, because the violation may come after the last reply. */
function runPlan<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  plan: Plan,
  seed: number,
  options: SystemRunOptions,
): SystemRun {
  // Without its schedule, a failing plan could pass.
  for (const input of [plan, options]) {
    const problem = findRenamedField(input, { fates: "deliverySchedule" });
    if (problem !== undefined) throw new PlanError(`The run ${problem}.`);
  }
  const variant = applyMutant(definition, plan);
  const watched = listWatchedProperties(definition, options);
  const correct = watched.some(({ id }) => id === protocolProperty)
    ? buildCorrectVariant(definition, plan, variant)
    : undefined;
  const alarms = new Map<string, Violation | string>();
  const watchers = watched.map((property) =>
    options.judge === undefined ? property.watch() : recordViolations(property, alarms),
  );
  const continuesPastDeviation = plan.pastSteps === true && options.judge === undefined;
  const settled = definition.recovers?.settled;
  const resumable = simulateResumable(
    {
      ...variant,
      correct,
      outside: definition.outside,
      nodes: plan.nodes,
      absent: plan.absent,
      network: buildNetwork(definition, plan),
      deliverySchedule: plan.deliverySchedule,
      route: options.route,
      schedule: plan.schedule,
      faults: plan.faults,
      leads: definition.measures?.leads,
      clocks: plan.clocks,
      workload: buildWorkload(definition, plan),
      operations: plan.operations,
      script: plan.script,
      until: plan.until,
      outliveClients: plan.script !== undefined,
      recovery: plan.recovers ? { from: plan.healedAt, core: plan.core, settled } : undefined,
      errorsAreAlarms: true,
      formerWording: watched.map(({ formerWording }) => formerWording),
      watchers: [...watchers, ...(options.observe === undefined ? [] : [toWatcher(options.observe)])],
      lenient: continuesPastDeviation
        ? new Set(watchers.filter((_, index) => watched[index]!.kind === "step"))
        : undefined,
      maxEvents: options.maxEvents ?? 200_000,
    },
    seed,
    options,
  );
  const explain = options.causes === true || options.record === true;
  return checkAfterDrain<State, SystemRun>(resumable, (run, checkedRun) => {
    if (options.judge === undefined) {
      const verdict = checkRun(definition, {
        plan,
        run,
        checkedRun,
        watched: watched.map(({ id }) => id),
        explain,
      });
      return { plan, seed, run, verdicts: {}, ...verdict };
    }
    const verdicts = checkEachProperty(definition, { plan, run, checkedRun, alarms, judge: options.judge });
    return { plan, seed, run, verdicts, ...pickWorstVerdict(verdicts) };
  });
}
