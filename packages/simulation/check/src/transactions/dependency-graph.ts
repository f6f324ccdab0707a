import type { History } from "../history.ts";

/** The kinds of dependencies, as bit flags. */
export const edgeKinds = {
  /** The source wrote a version of a key, and the target wrote a later one. */
  ww: 1,
  /** The target read a version that the source wrote. */
  wr: 2,
  /** The source read a version of a key, and the target wrote a later one. */
  rw: 4,
  /** The same process ran the source first. */
  process: 8,
  /** The source finished before the target began. */
  time: 16,
  /** Continues an `rw` edge from a helper node. */
  rwContinuation: 32,
} as const;

/**
 * A dependency graph in compressed sparse row form. The first nodes are the transactions. The rest are helpers that
 * compress many edges: each path through them represents one edge between two transactions.
 */
export class DependencyGraph {
  readonly transactions: number;
  readonly size: number;
  /** The edges of node `n` are those from `starts[n]` to `starts[n + 1]`. */
  readonly starts: Int32Array;
  readonly targets: Int32Array;
  readonly kinds: Uint8Array;
  /** Each edge's key number, or -1. */
  readonly keys: Int32Array;

  constructor(transactions: number, size: number, blocks: readonly Edges[]) {
    this.transactions = transactions;
    this.size = size;
    const starts = new Int32Array(size + 1);
    for (const { from } of blocks) for (let edge = 0; edge < from.length; edge += 1) starts[from[edge]! + 1]! += 1;
    for (let node = 0; node < size; node += 1) starts[node + 1]! += starts[node]!;
    this.starts = starts;
    const next = starts.slice();
    const length = starts[size]!;
    this.targets = new Int32Array(length);
    this.kinds = new Uint8Array(length);
    this.keys = new Int32Array(length);
    for (const { from, to, kind, key } of blocks) {
      for (let edge = 0; edge < from.length; edge += 1) {
        const at = next[from[edge]!]!++;
        this.targets[at] = to[edge]!;
        this.kinds[at] = kind[edge]!;
        this.keys[at] = key[edge]!;
      }
    }
  }

  /** Lists a node's successors, following only the allowed edge kinds. */
  listTargets(node: number, allowed: number): readonly number[] {
    const targets: number[] = [];
    for (let edge = this.starts[node]!; edge < this.starts[node + 1]!; edge += 1) {
      if ((this.kinds[edge]! & allowed) !== 0) targets.push(this.targets[edge]!);
    }
    return targets;
  }

  /** Returns the graph with every edge reversed. */
  toReversed(): DependencyGraph {
    const from = new Int32Array(this.targets.length);
    for (let node = 0; node < this.size; node += 1) from.fill(node, this.starts[node], this.starts[node + 1]);
    const edges = { from: this.targets, to: from, kind: this.kinds, key: this.keys };
    return new DependencyGraph(this.transactions, this.size, [edges]);
  }
}

/** Edges in columns. The other columns may be longer than `from`. */
interface Edges {
  readonly from: ArrayLike<number>;
  readonly to: ArrayLike<number>;
  readonly kind: ArrayLike<number>;
  readonly key: ArrayLike<number>;
}

const maxBlockSize = 1 << 16;

const allocateBlock = (size: number) => ({
  from: new Int32Array(size),
  to: new Int32Array(size),
  kind: new Uint8Array(size),
  key: new Int32Array(size),
});

/** Collects dependencies. They're stored in blocks, because growing one array would briefly triple its memory. */
export class GraphBuilder {
  readonly #transactions: number;
  #size: number;
  #length = 0;
  #block = allocateBlock(64);
  readonly #fullBlocks: Edges[] = [];

  constructor(transactions: number) {
    this.#transactions = transactions;
    this.#size = transactions;
  }

  /** Adds an edge, unless it's a self-loop. */
  add(from: number, to: number, kind: number, key = -1): void {
    if (from === to) return;
    if (this.#length === this.#block.from.length) {
      this.#fullBlocks.push(this.#block);
      this.#block = allocateBlock(Math.min(2 * this.#length, maxBlockSize));
      this.#length = 0;
    }
    const at = this.#length++;
    this.#block.from[at] = from;
    this.#block.to[at] = to;
    this.#block.kind[at] = kind;
    this.#block.key[at] = key;
  }

  addHelperNode(): number {
    this.#size += 1;
    return this.#size - 1;
  }

  /**
   * Orders each reader before every writer except itself, using O(readers + writers) edges. The helpers form a backward
   * and a forward chain over the writers. A reader that's also a writer enters each chain next to its own position.
   */
  addAntiDependencies(readers: readonly number[], writers: readonly number[], key: number): void {
    if (readers.length * writers.length <= 2 * (readers.length + writers.length)) {
      for (const reader of readers) for (const writer of writers) this.add(reader, writer, edgeKinds.rw, key);
      return;
    }
    const positions = new Map(writers.map((writer, position) => [writer, position]));
    const backward = writers.map(() => this.addHelperNode());
    const forward = writers.map(() => this.addHelperNode());
    writers.forEach((writer, position) => {
      this.add(backward[position]!, writer, edgeKinds.rwContinuation, key);
      this.add(forward[position]!, writer, edgeKinds.rwContinuation, key);
      if (position > 0) this.add(backward[position]!, backward[position - 1]!, edgeKinds.rwContinuation, key);
      if (position + 1 < writers.length)
        this.add(forward[position]!, forward[position + 1]!, edgeKinds.rwContinuation, key);
    });
    for (const reader of readers) {
      const position = positions.get(reader);
      if (position === undefined) this.add(reader, forward[0]!, edgeKinds.rw, key);
      else {
        if (position > 0) this.add(reader, backward[position - 1]!, edgeKinds.rw, key);
        if (position + 1 < writers.length) this.add(reader, forward[position + 1]!, edgeKinds.rw, key);
      }
    }
  }

  /**
   * Adds process-order and real-time edges.
   *
   * @param committed Selects the transactions to include.
   */
  addProcessAndRealTimeOrder(history: History, committed: (index: number) => boolean): void {
    const latest = new Map<number, number>();
    const calls = [...history.keys()].filter(committed);
    for (const index of calls) {
      const { process, outcome } = history[index]!;
      const previous = latest.get(process);
      if (previous !== undefined) this.add(previous, index, edgeKinds.process);
      // An open transaction may take effect after its process's later ones.
      if (outcome === "ok") latest.set(process, index);
    }
    this.addRealTimeOrder(history, calls);
  }

  /** Adds real-time order with O(n) edges, using a chain of helpers with one for each run of consecutive calls. */
  addRealTimeOrder(history: History, calls: readonly number[]): void {
    const ends = calls.filter((index) => history[index]!.outcome === "ok");
    if (!isAscending(ends, history)) ends.sort((a, b) => history[a]!.returned - history[b]!.returned);
    let ended = 0;
    let point = -1;
    for (const index of calls) {
      const { called } = history[index]!;
      if (ended < ends.length && history[ends[ended]!]!.returned < called) {
        const next = this.addHelperNode();
        if (point >= 0) this.add(point, next, edgeKinds.time);
        point = next;
        for (; ended < ends.length && history[ends[ended]!]!.returned < called; ended += 1) {
          this.add(ends[ended]!, point, edgeKinds.time);
        }
      }
      if (point >= 0) this.add(point, index, edgeKinds.time);
    }
  }

  build(): DependencyGraph {
    const last = { ...this.#block, from: this.#block.from.subarray(0, this.#length) };
    return new DependencyGraph(this.#transactions, this.#size, [...this.#fullBlocks, last]);
  }
}

const isAscending = (indexes: readonly number[], history: History): boolean =>
  indexes.every(
    (index, position) => position === 0 || history[indexes[position - 1]!]!.returned <= history[index]!.returned,
  );
