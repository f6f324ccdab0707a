import { exponential, uniform } from "@fieldbook/kernel";
import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { ClockError } from "../nodes/clock.ts";
import { streams } from "../determinism/random-streams.ts";
import type { OperatorAction } from "../system/system.ts";
import type { Fault, FaultKind } from "./fault.ts";

/** The fault kinds and limits for swarm testing. */
export interface SwarmLimits {
  readonly kinds: readonly FaultKind[];
  /** The kinds to include in the mix. Default: a random subset. */
  readonly mix?: readonly FaultKind[];
  /** The maximum number of nodes that can be unavailable at once. */
  readonly down: number;
  readonly offset: Microseconds;
  readonly drift: number;
  readonly delay: Microseconds;
  readonly operator: readonly OperatorAction[];
  readonly upgrades: boolean;
}

export interface Swarm {
  readonly faults: readonly Fault[];
  readonly clocks: readonly ClockError[];
}

const maxEpisodes = 3;

/** Fault kinds that make a node unavailable. */
export const outageKinds = new Set<FaultKind>([
  "crash",
  "wipe",
  "pause",
  "pause-before-send",
  "torn-write",
  "full-disk",
]);

/**
 * Generates a mix of faults from a seed, following Groce et al., "Swarm Testing" (ISSTA 2012): a run that omits some
 * fault kinds explores the others more deeply. Each kind is included with probability 1/2 and gets one to three
 * episodes. Short episodes are more likely than long ones, and all end by `until`.
 */
export function drawSwarm(
  random: KeyedRandom,
  limits: SwarmLimits,
  nodes: readonly string[],
  until: Microseconds,
): Swarm {
  const mix = limits.mix ?? limits.kinds.filter((_, kind) => random.below(2, streams.swarm, 0, kind) === 1);
  const faults = mix.flatMap((kind) => {
    const order = limits.kinds.indexOf(kind);
    const episodes = 1 + random.below(maxEpisodes, streams.swarm, 1, order);
    return Array.from({ length: episodes }, (_, episode) => {
      const draws = new EpisodeDraws(random, order * maxEpisodes + episode, nodes, until);
      return drawFault(kind, draws, limits);
    }).flat();
  });
  const clocks = nodes.map((_, node) => ({
    offset: mix.includes("clock-step") ? drawSigned(random, limits.offset, 2, node) : 0,
    drift: mix.includes("clock-drift") ? drawSigned(random, limits.drift, 3, node) : 0,
  }));
  return { faults: limitOutages(faults, limits.down), clocks };
}

const drawSigned = (random: KeyedRandom, max: number, part: number, node: number): number =>
  random.below(2 * max + 1, streams.swarm, part, node) - max;

/** Generates one episode's times, nodes, and parameters. */
class EpisodeDraws {
  readonly at: Microseconds;
  readonly until: Microseconds;
  readonly nodes: readonly string[];
  /** The full duration of the fault window. */
  readonly window: Microseconds;
  readonly #random: KeyedRandom;
  readonly #episode: number;

  constructor(random: KeyedRandom, episode: number, nodes: readonly string[], until: Microseconds) {
    this.#random = random;
    this.#episode = episode;
    this.nodes = nodes;
    this.window = until;
    this.at = Math.floor(this.unit(0) * until * 0.9);
    // Most episodes are short, but one in four may cover most of the window.
    const maxDuration = this.below(4, 1) === 0 ? until : until / 5;
    this.until = Math.min(until, this.at + 1 + Math.floor(this.unit(2) * maxDuration));
  }

  below(bound: number, part: number): number {
    return this.#random.below(bound, streams.swarmEpisode, this.#episode, part);
  }

  unit(part: number): number {
    return this.#random.unit(streams.swarmEpisode, this.#episode, part);
  }

  get span(): { readonly at: Microseconds; readonly until: Microseconds } {
    return { at: this.at, until: this.until };
  }

  get node(): string {
    return this.nodes[this.below(this.nodes.length, 3)]!;
  }

  /** Returns two nonempty sides. */
  sides(nodes: readonly string[] = this.nodes): readonly [readonly string[], readonly string[]] {
    const first = this.below(nodes.length, 4);
    const second = (first + 1 + this.below(nodes.length - 1, 5)) % nodes.length;
    const left = nodes.filter((_, index) => index === first || (index !== second && this.below(2, 10 + index) === 0));
    return [left, nodes.filter((name) => !left.includes(name))];
  }

  /** Selects all links, one node's inbound or outbound links, or a single link. */
  links(): { readonly from?: readonly string[]; readonly to?: readonly string[] } {
    const node = this.node;
    switch (this.below(4, 6)) {
      case 0:
        return { from: [node] };
      case 1:
        return { to: [node] };
      case 2:
        return { from: [node], to: [this.nodes[this.below(this.nodes.length, 7)]!] };
      default:
        return {};
    }
  }
}

function drawFault(kind: FaultKind, draws: EpisodeDraws, limits: SwarmLimits): Fault[] {
  const { span, nodes } = draws;
  switch (kind) {
    case "partition":
    case "one-way-partition":
    case "bridge":
    case "isolation":
    case "flapping":
      return nodes.length < 2 ? [] : drawPartition(kind, draws);
    case "loss":
      return [{ kind, ...span, ...draws.links(), rate: 10_000 * (1 + draws.below(50, 8)) }];
    case "duplication": {
      // In half of the episodes, duplicates outlive restarts and elections, so they arrive stale.
      const maxDelay = draws.below(2, 20) === 0 ? 200_000 : draws.window;
      const by = uniform(1, 1 + draws.below(Math.min(limits.delay, maxDelay), 9));
      return [{ kind, ...span, ...draws.links(), rate: 10_000 * (1 + draws.below(50, 8)), by }];
    }
    case "delay":
      return [{ kind, ...span, ...draws.links(), by: uniform(0, 1 + draws.below(Math.min(limits.delay, 100_000), 8)) }];
    case "reordering": {
      const by = exponential(1 + draws.below(Math.min(limits.delay, 60_000), 9));
      return [{ kind, ...span, ...draws.links(), rate: 10_000 * (1 + draws.below(60, 8)), by }];
    }
    case "clogging":
      return [{ kind, ...span, ...draws.links() }];
    case "bandwidth":
      return [{ kind, ...span, ...draws.links(), bytesPerSecond: 1_000 * (1 + draws.below(100, 8)) }];
    case "leap-second":
      return [{ kind, ...span }];
    case "poison-message":
      return [];
    case "operator":
      return drawOperator(draws, limits.operator);
    case "upgrade":
      return limits.upgrades ? [{ kind, ...span, nodes, downtime: 1 + draws.below(50_000, 8) }] : [];
    default:
      return [drawNodeFault(kind, draws, limits)];
  }
}

function drawPartition(
  kind: "partition" | "one-way-partition" | "bridge" | "isolation" | "flapping",
  draws: EpisodeDraws,
): Fault[] {
  const { span, nodes, node } = draws;
  switch (kind) {
    case "partition":
      return [{ kind, ...span, sides: draws.sides() }];
    case "one-way-partition": {
      const [from, to] = draws.sides();
      return [{ kind, ...span, from, to }];
    }
    case "isolation":
      return [{ kind, ...span, node }];
    case "flapping":
      return [
        { kind, ...span, sides: draws.sides(), cut: 1 + draws.below(60_000, 8), open: 1 + draws.below(60_000, 9) },
      ];
    case "bridge": {
      const others = nodes.filter((name) => name !== node);
      return others.length < 2 ? [] : [{ kind, ...span, bridge: node, sides: draws.sides(others) }];
    }
  }
}

function drawOperator(draws: EpisodeDraws, actions: readonly OperatorAction[]): Fault[] {
  const action = actions[draws.below(Math.max(1, actions.length), 8)];
  const target = action?.draw(
    { below: (bound, part) => draws.below(bound, 30 + part), unit: (part) => draws.unit(30 + part) },
    draws.nodes,
  );
  if (action === undefined || target === undefined) return [];
  return [
    {
      kind: "operator",
      at: draws.at,
      until: draws.at,
      command: action.command,
      nodes: target.nodes,
      data: target.data,
    },
  ];
}

type NodeFaultKind = Exclude<Extract<Fault, { node: string }>["kind"], "isolation">;

function drawNodeFault(kind: NodeFaultKind, draws: EpisodeDraws, limits: SwarmLimits): Fault {
  const { span, node } = draws;
  switch (kind) {
    case "crash":
    case "wipe":
    case "pause":
    case "pause-before-send":
    case "lost-fsync":
    case "full-disk":
      return { kind, ...span, node };
    case "slow-node":
      return { kind, ...span, node, by: 1 + draws.below(Math.min(limits.delay, 5_000), 8) };
    case "torn-write":
    case "bit-rot":
    case "misdirected-write":
      return { kind, ...span, node, pick: draws.below(1_000_000, 8) };
    case "slow-disk":
      return { kind, ...span, node, by: 1 + draws.below(Math.min(limits.delay, 30_000), 8) };
    case "clock-step":
      return { kind, ...span, node, by: draws.below(2 * limits.offset + 1, 8) - limits.offset };
    case "clock-drift":
    case "sync-failure":
      return { kind, ...span, node, drift: draws.below(2 * limits.drift + 1, 8) - limits.drift };
  }
}

/** Drops faults that would take down more nodes than the system tolerates and allows at most one wipe per run. */
function limitOutages(faults: readonly Fault[], down: number): Fault[] {
  const accepted: Fault[] = [];
  let wiped = false;
  for (const fault of faults) {
    if (outageKinds.has(fault.kind) && "node" in fault) {
      if (fault.kind === "wipe" && (wiped || down === 0)) continue;
      const others = accepted.filter(
        (other) => outageKinds.has(other.kind) && other.at < fault.until && fault.at < other.until,
      );
      const names = new Set([fault.node, ...others.flatMap((other) => ("node" in other ? [other.node] : []))]);
      if (names.size > down) continue;
      wiped ||= fault.kind === "wipe";
    }
    accepted.push(fault);
  }
  return accepted;
}
