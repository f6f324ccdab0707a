import type { History } from "./history.ts";
import { valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";

interface ChainWrites {
  readonly chain: number;
  /** Ascending positions in the chain, and the writes at those positions. */
  readonly positions: number[];
  readonly writes: number[];
}

/**
 * The causal order of a history: the transitive closure of process order and reads-from. It's stored as one vector
 * clock per operation and takes O(n × processes) to build.
 */
export class CausalOrder {
  readonly #history: History;
  readonly #members: readonly number[];
  readonly #source: ReadonlyMap<number, number>;
  /** Each operation's predecessor in its process. */
  readonly #previous = new Map<number, number>();
  readonly #chain = new Map<number, number>();
  readonly #position = new Map<number, number>();
  readonly #writes = new Map<ValueKey, ChainWrites[]>();
  #chains = 0;
  /** For each operation and chain, the number of the chain's operations that causally precede it. */
  readonly #clocks = new Map<number, Int32Array>();

  /**
   * @param members Ascending operation indexes. An open operation doesn't precede later ones in its process.
   * @param source The write that each read saw.
   */
  constructor(history: History, members: readonly number[], source: ReadonlyMap<number, number>) {
    this.#history = history;
    this.#members = members;
    this.#source = source;
    this.#buildChains();
    this.#setClocks();
  }

  /** Returns a causal cycle, or undefined if there's none. */
  cycle(): readonly number[] | undefined {
    const start = this.#members.find((member) => !this.#clocks.has(member));
    if (start === undefined) return undefined;
    const path: number[] = [];
    const indexOnPath = new Map<number, number>();
    let member = start;
    while (!indexOnPath.has(member)) {
      indexOnPath.set(member, path.push(member) - 1);
      member = this.#predecessors(member).find((before) => !this.#clocks.has(before))!;
    }
    return path.slice(indexOnPath.get(member)).toReversed();
  }

  precedes(a: number, b: number): boolean {
    return this.#clocks.get(b)![this.#chain.get(a)!]! > this.#position.get(a)!;
  }

  /** Returns each process's last write to the same key that causally precedes the read. */
  latestWritesBefore(read: number): readonly number[] {
    const clock = this.#clocks.get(read)!;
    const latest: number[] = [];
    for (const { chain, positions, writes } of this.#writes.get(this.#getKey(read)) ?? []) {
      const count = countBelow(positions, clock[chain]!);
      if (count > 0) latest.push(writes[count - 1]!);
    }
    return latest;
  }

  /** Finds a shortest path of process-order and reads-from edges. */
  path(from: number, to: number): readonly number[] {
    const next = new Map<number, number>();
    const queue = [to];
    for (const member of queue) {
      if (member === from) break;
      for (const before of this.#predecessors(member)) {
        if (before === to || next.has(before)) continue;
        next.set(before, member);
        queue.push(before);
      }
    }
    const path = [from];
    for (let current = from; current !== to; path.push(current)) current = next.get(current)!;
    return path;
  }

  #buildChains(): void {
    const chainOfProcess = new Map<number, number>();
    const latest = new Map<number, number>();
    const lengths: number[] = [];
    for (const member of this.#members) {
      const { process, outcome } = this.#history[member]!;
      const previous = latest.get(process);
      if (previous !== undefined) this.#previous.set(member, previous);
      let chain = outcome === "ok" ? chainOfProcess.get(process) : undefined;
      if (chain === undefined) {
        chain = lengths.push(0) - 1;
        if (outcome === "ok") chainOfProcess.set(process, chain);
      }
      if (outcome === "ok") latest.set(process, member);
      const position = lengths[chain]!;
      lengths[chain] = position + 1;
      this.#chain.set(member, chain);
      this.#position.set(member, position);
      if (this.#isWrite(member)) this.#addWrite(member, chain, position);
    }
    this.#chains = lengths.length;
  }

  #addWrite(member: number, chain: number, position: number): void {
    const key = this.#getKey(member);
    let keyWrites = this.#writes.get(key);
    if (keyWrites === undefined) this.#writes.set(key, (keyWrites = []));
    let chainWrites = keyWrites.find((entry) => entry.chain === chain);
    if (chainWrites === undefined) keyWrites.push((chainWrites = { chain, positions: [], writes: [] }));
    chainWrites.positions.push(position);
    chainWrites.writes.push(member);
  }

  /** Assigns clocks in topological order. Operations on or after a cycle don't get one. */
  #setClocks(): void {
    const inDegree = new Map<number, number>();
    const successors = new Map<number, number[]>();
    for (const member of this.#members) {
      const before = this.#predecessors(member);
      inDegree.set(member, before.length);
      for (const other of before) {
        const others = successors.get(other);
        if (others === undefined) successors.set(other, [member]);
        else others.push(member);
      }
    }
    const ready = this.#members.filter((member) => inDegree.get(member) === 0);
    for (const member of ready) {
      this.#clocks.set(member, this.#computeClock(member));
      for (const next of successors.get(member) ?? []) {
        const remaining = inDegree.get(next)! - 1;
        inDegree.set(next, remaining);
        if (remaining === 0) ready.push(next);
      }
    }
  }

  #computeClock(member: number): Int32Array {
    const clock = new Int32Array(this.#chains);
    for (const before of this.#predecessors(member)) {
      const earlier = this.#clocks.get(before)!;
      for (let chain = 0; chain < clock.length; chain += 1) clock[chain] = Math.max(clock[chain]!, earlier[chain]!);
      const chain = this.#chain.get(before)!;
      clock[chain] = Math.max(clock[chain]!, this.#position.get(before)! + 1);
    }
    return clock;
  }

  /** Returns the direct predecessors: the previous operation in the process, and the write that was read. */
  #predecessors(member: number): number[] {
    return [this.#previous.get(member), this.#source.get(member)].filter((before) => before !== undefined);
  }

  #isWrite(member: number): boolean {
    const { f } = this.#history[member]!;
    return f === "write" || f === "put";
  }

  #getKey(member: number): ValueKey {
    const { key } = this.#history[member]!;
    return key === undefined ? null : valueKey(key);
  }
}

/** Counts the ascending numbers that are below a bound. */
function countBelow(numbers: readonly number[], bound: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle]! < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
