import type { KeyedRandom } from "@fieldbook/kernel";
import { fleetStreams } from "./fleet-streams.ts";

/**
 * A permutation of the devices for a rollout, which keeps neighbors far apart without storing a list. Position p holds
 * device (p · a + b) mod n, where a is random and coprime with n.
 */
export class WaveOrder {
  readonly #count: number;
  readonly #factor: number;
  readonly #offset: number;

  constructor(count: number, random: KeyedRandom) {
    this.#count = count;
    this.#offset = random.below(count, fleetStreams.waveOrder, 0);
    let factor = 1 + random.below(count, fleetStreams.waveOrder, 1);
    while (greatestCommonDivisor(factor, count) !== 1) factor += 1;
    this.#factor = factor;
  }

  /** Returns the device at a zero-based position. */
  deviceAt(position: number): number {
    return (position * this.#factor + this.#offset) % this.#count;
  }
}

function greatestCommonDivisor(a: number, b: number): number {
  let larger = a;
  let smaller = b;
  while (smaller !== 0) [larger, smaller] = [smaller, larger % smaller];
  return larger;
}
