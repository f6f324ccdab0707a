/** A strict partial order on a few hundred items, numbered from 0. Each item has a bitset of its predecessors. */
export class PartialOrder {
  readonly #rows: readonly Uint32Array[];

  constructor(size: number, rows?: readonly Uint32Array[]) {
    this.#rows = rows ?? Array.from({ length: size }, () => new Uint32Array(Math.ceil(size / 32)));
  }

  copy(): PartialOrder {
    return new PartialOrder(
      this.#rows.length,
      this.#rows.map((row) => row.slice()),
    );
  }

  precedes(a: number, b: number): boolean {
    return ((this.#rows[b]![a >> 5]! >>> (a & 31)) & 1) === 1;
  }

  /** Orders `a` before `b` and updates the transitive closure. The new edge must not create a cycle. */
  add(a: number, b: number): void {
    if (this.precedes(a, b)) return;
    const before = this.#rows[a]!.slice();
    before[a >> 5]! |= 1 << (a & 31);
    for (const [index, row] of this.#rows.entries()) {
      if (index !== b && !this.precedes(b, index)) continue;
      for (let word = 0; word < row.length; word += 1) row[word]! |= before[word]!;
    }
  }

  /** Returns a topological order. Sorting by the number of predecessors gives one. */
  topologicalOrder(): readonly number[] {
    const counts = this.#rows.map((_, a) => this.#rows.filter((__, b) => this.precedes(b, a)).length);
    return [...this.#rows.keys()].sort((a, b) => counts[a]! - counts[b]! || a - b);
  }
}
