import type { PartitionFault } from "./fault.ts";

type Pair = readonly [from: readonly string[], to: readonly string[]];

/** The senders and receivers that a fault disconnects. */
function listPartitionedPairs(fault: PartitionFault, nodes: readonly string[]): readonly Pair[] {
  switch (fault.kind) {
    case "one-way-partition":
      return [[fault.from, fault.to]];
    case "isolation": {
      const others = nodes.filter((name) => name !== fault.node);
      return [
        [[fault.node], others],
        [others, [fault.node]],
      ];
    }
    case "partition":
    case "bridge":
    case "flapping":
      return fault.sides.flatMap((side) =>
        fault.sides.filter((other) => side !== other).map((other): Pair => [side, other]),
      );
  }
}

/** Counts the active partitions for each directed link, so that overlapping faults can heal independently. */
export class Partitions {
  readonly #nodes: readonly string[];
  readonly #endpoints: readonly string[];
  readonly #counts: Int32Array;
  #active = 0;

  constructor(nodes: readonly string[], endpoints: readonly string[]) {
    this.#nodes = nodes;
    this.#endpoints = endpoints;
    this.#counts = new Int32Array(endpoints.length * endpoints.length);
  }

  isPartitioned(from: number, to: number): boolean {
    return this.#active > 0 && this.#counts[from * this.#endpoints.length + to]! > 0;
  }

  /** @param change 1 when the partition starts, −1 when it heals. */
  apply(fault: PartitionFault, change: 1 | -1): void {
    this.#active += change;
    for (const [from, to] of listPartitionedPairs(fault, this.#nodes)) {
      for (const sender of from) {
        for (const receiver of to) {
          // The leader may also be listed by name on one side.
          if (sender === receiver) continue;
          const link = this.#endpoints.indexOf(sender) * this.#endpoints.length + this.#endpoints.indexOf(receiver);
          this.#counts[link] = this.#counts[link]! + change;
        }
      }
    }
  }
}
