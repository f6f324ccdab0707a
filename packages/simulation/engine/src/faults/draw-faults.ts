import { sample } from "@fieldbook/kernel";
import type { Distribution, KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { streams } from "../determinism/random-streams.ts";
import type { Fault } from "./fault.ts";

/** Options for random faults. Each episode starts at a uniformly random time in the window. */
export interface FaultEpisodes {
  readonly window: { readonly from: Microseconds; readonly until: Microseconds };
  readonly partitions: {
    readonly count: number;
    readonly duration: Distribution;
    /** The fraction of partitions that are one-way, in parts per million. */
    readonly oneWay: number;
  };
  readonly crashes: { readonly count: number; readonly downtime: Distribution };
}

/**
 * Generates random faults from a seed. Each episode has its own random keys, so removing one doesn't change the others.
 * Every episode ends within the window.
 */
export function drawFaults(random: KeyedRandom, episodes: FaultEpisodes, nodes: readonly string[]): Fault[] {
  if (nodes.length > 30) throw new RangeError(`Random faults support at most 30 nodes; got ${nodes.length}.`);
  const { from, until } = episodes.window;
  const span = until - from;
  const faults: Fault[] = [];
  for (let episode = 0; episode < episodes.partitions.count; episode += 1) {
    const draw = (part: number): number => random.unit(streams.partition, episode, part);
    const at = from + Math.floor(draw(0) * span);
    const end = Math.min(until, at + Math.max(1, sample(episodes.partitions.duration, draw(1))));
    // A bitmask from 1 to 2^n − 2 puts at least one node on each side.
    const subset = 1 + Math.floor(draw(2) * (2 ** nodes.length - 2));
    const left = nodes.filter((_, index) => (subset >> index) & 1);
    const right = nodes.filter((_, index) => !((subset >> index) & 1));
    if (left.length === 0 || right.length === 0) continue;
    faults.push(
      random.chance(episodes.partitions.oneWay, streams.partition, episode, 3)
        ? { kind: "one-way-partition", at, until: end, from: left, to: right }
        : { kind: "partition", at, until: end, sides: [left, right] },
    );
  }
  for (let episode = 0; episode < episodes.crashes.count; episode += 1) {
    const draw = (part: number): number => random.unit(streams.crash, episode, part);
    const at = from + Math.floor(draw(0) * span);
    const end = Math.min(until, at + Math.max(1, sample(episodes.crashes.downtime, draw(1))));
    faults.push({ kind: "crash", at, until: end, node: nodes[Math.floor(draw(2) * nodes.length)]! });
  }
  return faults;
}
