import type { Value } from "@fieldbook/check";
import { constant, exponential, keyedRandom, milliseconds, UserError } from "@fieldbook/kernel";
import type { Distribution, KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { ClockError } from "../nodes/clock.ts";
import type { DeliverySchedule } from "../network/delivery-schedule.ts";
import type { Fault, FaultKind } from "../faults/fault.ts";
import type { Swarm } from "../faults/swarm.ts";
import { drawSwarm } from "../faults/swarm.ts";
import type { Body } from "../network/message.ts";
import type { NetworkModel } from "../network/network.ts";
import type { PrioritySchedule } from "../simulation/priority-schedule.ts";
import { drawPriorities } from "../simulation/priority-schedule.ts";
import type { ScriptedCall } from "../simulation/run-input.ts";
import { streams } from "../determinism/random-streams.ts";
import type { SystemDefinition, NodeCounts } from "../system/system.ts";
import type { Retry } from "../clients/workload.ts";

/** Config overrides, by field name. */
export type ConfigOverrides = Readonly<Record<string, Value>>;

/** Options for a run. Anything unspecified is generated from the seed. */
export interface SystemSettings {
  /** A mutant ID. Default: the correct implementation. */
  readonly mutant?: string;
  /** Overrides for the system's `config`. A mutant's overrides take precedence. */
  readonly config?: ConfigOverrides;
  readonly nodes?: number;
  readonly clients?: number;
  readonly operations?: number;
  /** Whether clients retry after an error or timeout, on another node if one can serve the request. */
  readonly retry?: Retry;
  /** `calm` for no faults and fixed latencies, `swarm` for a random mix, or a list of faults. Default: `swarm`. */
  readonly faults?: "calm" | "swarm" | readonly Fault[];
  /** Fault kinds to include in every run instead of a random mix. Limited to those the system survives. */
  readonly kinds?: readonly FaultKind[];
  /** The percentage of generated faults to inject. Default: 100. */
  readonly strength?: number;
  /**
   * How deliveries are ordered: by random latencies, random priorities, or a given priority schedule. Default:
   * priorities for one in four swarm runs, and latencies otherwise.
   */
  readonly schedule?: "latencies" | "priorities" | PrioritySchedule;
}

/** Every decision that determines a run, except the nodes' own random choices. */
export interface Plan {
  readonly mutant?: string;
  readonly config?: ConfigOverrides;
  readonly nodes: number;
  readonly clients: number;
  readonly operations: number;
  readonly retry?: Retry;
  readonly faults: readonly Fault[];
  readonly clocks: readonly ClockError[];
  /** Whether messages have the fault-free latency by default. */
  readonly calm: boolean;
  /** Whether the run is fault-free, in which case the system must meet its latency bounds. */
  readonly undisturbed?: true;
  /** Whether every client must eventually get a reply, because there's enough time to recover. */
  readonly answersAll?: true;
  readonly deliverySchedule?: DeliverySchedule;
  readonly script?: readonly ScriptedCall[];
  readonly schedule?: PrioritySchedule;
  /** When faults end. The core must then converge within the system's recovery time. */
  readonly healedAt: Microseconds;
  /** Whether convergence is required. */
  readonly recovers: boolean;
  /** The nodes that stay healthy afterward. The others are down permanently. */
  readonly core: readonly string[];
  readonly until: Microseconds;
  /** Nodes that never start or receive messages. */
  readonly absent?: readonly string[];
  /** Whether the run continues after a protocol deviation, to show its consequences. */
  readonly pastSteps?: true;
}

/** The default length of the fault window. */
const defaultFaultWindow = milliseconds(1_000);
/** A swarm run is fault-free with probability 1 / N. */
const faultFreeOneIn = 16;
/** A run is larger with probability 1 / N, to find bugs that need an extra node, more operations, or longer faults. */
const largeOneIn = { nodes: 8, operations: 16, faultDuration: 32 } as const;
const largeSizes = Object.keys(largeOneIn);
const largeMultiplier = 4;
/** How long a run with no recovery goal may continue after the fault window. */
const gracePeriod = milliseconds(2_000);
/** The approximate number of deliveries that change points are spread over, and the maximum depth. */
const scheduledDeliveries = 400;
const maxDepth = 4;

export const nodeNames = (nodes: number): string[] => Array.from({ length: nodes }, (_, index) => `n${index + 1}`);

/** Thrown for invalid run settings. The message says how to fix them. */
export class PlanError extends UserError {
  override readonly name = "PlanError";
}

type Definition<State extends object, Requests extends Body, Replies extends Body, Config> = SystemDefinition<
  State,
  Requests,
  Replies,
  Config
>;

function requireInRange(name: string, value: number, min: number, max: number): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new PlanError(`"${name}" must be an integer from ${min} to ${max}; got ${value}.`);
}

/** @throws PlanError if a value is out of range. */
export function validateRetry(retry: Retry): Retry {
  requireInRange("retry.attempts", retry.attempts, 1, 1_000);
  requireInRange("retry.wait", retry.wait, 0, 1e12);
  return retry;
}

/**
 * Builds a plan, generating anything the settings don't specify. Deterministic.
 *
 * @throws PlanError if a setting is out of range.
 */
export function planRun<State extends object, Requests extends Body, Replies extends Body, Config>(
  system: Definition<State, Requests, Replies, Config>,
  settings: SystemSettings,
  seed: number,
): Plan {
  const { mutant, config, retry, faults = "swarm" } = settings;
  const random = keyedRandom(seed);
  const clients = requireInRange("clients", settings.clients ?? system.clients, 0, Math.max(100, system.clients));
  const isFaultFree = faults === "calm" || (faults === "swarm" && random.below(faultFreeOneIn, streams.swarm, 8) === 0);
  const isLarge = (size: keyof typeof largeOneIn): boolean =>
    faults === "swarm" &&
    !isFaultFree &&
    random.below(largeOneIn[size], streams.swarm, 9, largeSizes.indexOf(size)) === 0;
  const nodes = validateNodeCount(
    system,
    settings.nodes ?? (isLarge("nodes") ? increaseNodeCount(system.nodes) : system.nodes.default),
  );
  const operations = settings.operations ?? system.operations * (isLarge("operations") ? largeMultiplier : 1);
  const healedAt = getFaultWindow(system) * (isLarge("faultDuration") ? largeMultiplier : 1);
  const names = nodeNames(nodes);
  const swarm: Swarm =
    faults === "swarm" && !isFaultFree
      ? applyStrength(
          drawSwarm(random, buildSwarmLimits(system, nodes, settings.kinds), names, healedAt),
          random,
          settings.strength,
        )
      : { faults: typeof faults === "string" ? [] : faults, clocks: [] };
  const core = faults === "swarm" && !isFaultFree ? drawCore(system, names, seed) : names;
  const down = names.filter((name) => !core.includes(name));
  const lastEnd = Math.max(healedAt, ...swarm.faults.map(({ until }) => until));
  const until = lastEnd + (system.recovers?.within ?? gracePeriod);
  const schedule = resolveSchedule(system, isFaultFree ? { ...settings, faults: "calm" } : settings, seed, healedAt);
  const hasExtra = schedule !== undefined || retry !== undefined;
  // More clients mean more queueing, and more nodes can mean more hops.
  const isUndisturbed = isFaultFree && !hasExtra && clients <= system.clients && nodes <= system.nodes.default;
  return {
    mutant,
    config,
    nodes,
    clients,
    operations: requireInRange("operations", operations, 0, 100_000),
    retry: retry && validateRetry(retry),
    faults: [...swarm.faults, ...down.map((node): Fault => ({ kind: "crash", at: healedAt, until: until + 1, node }))],
    clocks: swarm.clocks,
    calm: isFaultFree,
    undisturbed: isUndisturbed ? true : undefined,
    schedule,
    healedAt: lastEnd,
    recovers: system.recovers !== undefined,
    core,
    until,
    pastSteps: true,
  };
}

/** Keeps the given percentage of a swarm's faults. Clock errors are unchanged. */
function applyStrength(swarm: Swarm, random: KeyedRandom, strength = 100): Swarm {
  const isIncluded = (fault: number): boolean => random.below(100, streams.strength, fault) < strength;
  return requireInRange("strength", strength, 0, 100) === 100
    ? swarm
    : { ...swarm, faults: swarm.faults.filter((_, fault) => isIncluded(fault)) };
}

const increaseNodeCount = ({ default: defaultCount, max, step = 1 }: NodeCounts): number =>
  defaultCount + step <= max ? defaultCount + step : defaultCount;

/** Validates a node count. Returns an error message, or undefined. */
export function nodesProblem({ min, max, step = 1 }: NodeCounts, count: number): string | undefined {
  if (Number.isInteger(count) && count >= min && count <= max && (count - min) % step === 0) return undefined;
  const steps = step === 1 ? "" : ` in steps of ${step}`;
  return `"nodes" must be an integer from ${min} to ${max}${steps}; got ${count}.`;
}

function validateNodeCount({ nodes }: { readonly nodes: NodeCounts }, count: number): number {
  const problem = nodesProblem(nodes, count);
  if (problem !== undefined) throw new PlanError(problem);
  return count;
}

/** Restores a truncated plan to full length, because an edit may delay the failure. */
export const untilTheEnd = (plan: Plan): Plan => ({
  ...plan,
  until: Math.max(plan.until, plan.healedAt + gracePeriod),
});

/** Returns the end of the fault window. */
export const getFaultWindow = (system: { readonly faultDuration?: Microseconds }): Microseconds =>
  system.faultDuration ?? defaultFaultWindow;

function buildSwarmLimits<State extends object, Requests extends Body, Replies extends Body, Config>(
  system: Definition<State, Requests, Replies, Config>,
  nodes: number,
  mix: readonly FaultKind[] | undefined,
): Parameters<typeof drawSwarm>[1] {
  const { limits = {} } = system;
  return {
    kinds: system.survives,
    mix: mix && system.survives.filter((kind) => mix.includes(kind)),
    down: limits.down ?? Math.floor((nodes - 1) / 2),
    offset: limits.offset ?? milliseconds(100),
    drift: limits.drift ?? 200,
    delay: limits.delay ?? Number.MAX_SAFE_INTEGER,
    operator: system.operator ?? [],
    upgrades: system.next !== undefined,
  };
}

/** Chooses the surviving nodes. In half of runs, only the minimum core survives. */
function drawCore<State extends object, Requests extends Body, Replies extends Body, Config>(
  system: Definition<State, Requests, Replies, Config>,
  names: readonly string[],
  seed: number,
): readonly string[] {
  const size = system.recovers?.core?.(names.length) ?? names.length;
  const always = system.recovers?.always ?? 0;
  const random = keyedRandom(seed);
  if (size >= names.length || random.below(2, streams.swarm, 4) === 0) return names;
  const order = names
    .map((name, index) => ({ name, rank: index < always ? -1 : random.unit(streams.swarm, 5, index) }))
    .toSorted((a, b) => a.rank - b.rank);
  const survivors = new Set(order.slice(0, size).map(({ name }) => name));
  return names.filter((name) => survivors.has(name));
}

function resolveSchedule<State extends object, Requests extends Body, Replies extends Body, Config>(
  system: Definition<State, Requests, Replies, Config>,
  { schedule, faults = "swarm" }: SystemSettings,
  seed: number,
  until: Microseconds,
): PrioritySchedule | undefined {
  if (typeof schedule === "object") return schedule;
  const random = keyedRandom(seed);
  const within = getDelayBound(system);
  const usePriorities = faults === "swarm" && within === undefined && random.below(4, streams.swarm, 6) === 0;
  if (schedule === "latencies" || (schedule === undefined && !usePriorities)) return undefined;
  const depth = 1 + random.below(maxDepth, streams.swarm, 7);
  const step = Math.max(1, Math.floor(getFaultFreeLatency(system) / 8));
  return drawPriorities(random, { depth, deliveries: scheduledDeliveries, step, within, until });
}

/** Returns the maximum delay that the system assumes, if any. */
export function getDelayBound(system: {
  readonly limits?: { readonly delay?: Microseconds };
  readonly latency?: { readonly drawn: Distribution };
}): Microseconds | undefined {
  if (system.limits?.delay !== undefined) return system.limits.delay;
  const distribution = system.latency?.drawn;
  if (distribution?.kind === "uniform") return distribution.max;
  return distribution?.kind === "constant" ? distribution.value : undefined;
}

/** Returns the fault-free message latency. */
export const getFaultFreeLatency = (system: { readonly latency?: { readonly calm: Microseconds } }): Microseconds =>
  system.latency?.calm ?? milliseconds(5);

/** Returns the network model for a system and plan. */
export function buildNetwork<State extends object, Requests extends Body, Replies extends Body, Config>(
  system: Definition<State, Requests, Replies, Config>,
  plan: Plan,
): NetworkModel {
  if (system.network !== undefined) return system.network;
  const faultFreeLatency = getFaultFreeLatency(system);
  const distribution = system.latency?.drawn ?? exponential(milliseconds(5), milliseconds(1));
  return {
    latency: plan.calm ? constant(faultFreeLatency) : distribution,
    loss: 0,
    duplicate: 0,
    ordered: system.fifo ?? false,
    reorder: 0,
    reorderDelay: constant(0),
    clients: system.latency?.clients,
  };
}
